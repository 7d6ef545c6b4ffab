package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/nodenames"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/text/words"
	"distsim/sim"
)

// This file has what the report says of a test that fails without any fault.

// lastLogLines quotes the nodes that a run's failure names and those that have had trouble, or else all of them.
func lastLogLines(r *run.Result) string {
	var nodes []sim.NodeID
	if len(r.Findings) > 0 {
		nodes = slices.Clone(r.Findings[0].Nodes)
	}
	for _, m := range r.World.Internals().Guests() {
		if id := sim.NodeID(m.ID); len(m.Exits)+len(m.Doubts) > 0 && !slices.Contains(nodes, id) {
			nodes = append(nodes, id)
		}
	}
	if len(nodes) == 0 {
		nodes = slices.Concat(r.Servers, r.Clients)
	}
	logs := map[sim.NodeID][]string{}
	for _, record := range r.Trace.Records() {
		if record.Kind == sim.KindLog {
			logs[record.Node] = append(logs[record.Node], strings.Split(record.Text, "\n")...)
		}
	}
	var blocks []string
	for _, id := range nodes {
		name := nodeLabel(r.Trace, id)
		if lines := logs[id]; len(lines) > 0 {
			blocks = append(blocks, "The log of "+name+" ends with:\n"+"  "+strings.Join(mapped(logTail(lines), printable), "\n  ")+"\n")
		} else if len(r.Findings) > 0 {
			blocks = append(blocks, name+" has printed nothing.\n")
		}
	}
	for _, id := range calledBy(r.Trace, nodes) {
		if lines := lastErrors(r.Trace, id); lines != nil {
			blocks = append(blocks, "The last errors of "+nodeLabel(r.Trace, id)+":\n  "+strings.Join(mapped(lines, printable), "\n  ")+"\n")
		}
	}
	return strings.Join(append(blocks, dateLine(r)), "\n")
}

func nodeLabel(t *sim.Trace, id sim.NodeID) string {
	return printable(cmp.Or(t.NodeNames[id], nodenames.Of(t).In(id.String())))
}

// calledBy lists the other servers to which some nodes have sent anything, directly or through each other.
func calledBy(t *sim.Trace, callers []sim.NodeID) []sim.NodeID {
	all := slices.Clone(callers)
	for _, r := range t.Records() {
		if r.Kind == sim.KindSend && r.To().IsServer() && slices.Contains(all, r.From()) && !slices.Contains(all, r.To()) {
			all = append(all, r.To())
		}
	}
	return all[len(callers):]
}

// lastErrors are the last few that a node has logged, without repetitions.
func lastErrors(t *sim.Trace, id sim.NodeID) (lines []string) {
	const most = 3
	var log []*activity.Entry
	for _, r := range t.Records() {
		if r.Node != id || !activity.Printed(&r) && !guesttrace.IsNameNote(&r) {
			continue
		}
		if len(log) == 0 || !log[len(log)-1].Takes(&r) {
			log = append(log, new(activity.Entry))
		}
		log[len(log)-1].Add(&r)
	}
	listed := map[string]bool{}
	for i := len(log) - 1; i >= 0 && len(lines) < most; i-- {
		text := log[i].String()
		if !activity.ReadsAsError(text) {
			continue
		}
		if shape := words.Shape(text, words.Of(text)); !listed[shape] {
			listed[shape] = true
			lines = slices.Insert(lines, 0, text)
		}
	}
	return lines
}

func dateLine(r *run.Result) string {
	date := cmp.Or(r.Plan.Date, time.Unix(0, sim.WallEpoch)).UTC()
	return fmt.Sprintf("The simulated date was %s UTC. If a certificate or a token is not valid then, set x-sim.date.\n", date.Format("2006-01-02 15:04"))
}

// continuation matches the lines of a stack, and others that follow the message of an error.
var continuation = lazyregexp.New(`^(\s|$|}|- /|Require stack:)`)

// logTail returns the last lines of a log. If they begin within an error, its first lines precede them.
func logTail(lines []string) []string {
	const last, first = 8, 3
	tail := max(len(lines)-last, 0)
	head := tail
	for head > 0 && continuation.MatchString(lines[head]) {
		head--
	}
	if head+first+1 >= tail {
		return lines[head:]
	}
	return slices.Concat(lines[head:head+first], []string{"…"}, lines[tail:])
}
