package wallclock

import (
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/text/english"
	"distsim/sim"
)

const (
	mostListed = 4 // clocks for one event
	fewWrong   = 3 // with more wrong clocks, an event lists only those of its own nodes, and at most this many
)

// AtEvent lists the clocks of an event's nodes, and then the others that are wrong, if those are few:
// "c2 00:00:00.240, n1 00:00:00.271 (31.2ms ahead)". It is "" if all clocks are exact at that time.
func (c *Clocks) AtEvent(seq uint64, at sim.Time) string {
	event := c.trace.At(seq)
	if event == nil {
		return ""
	}
	targets, end := c.Effects(seq)
	wrong := slices.DeleteFunc(slices.Sorted(maps.Keys(c.changes)), func(id sim.NodeID) bool { return c.Read(id, end, at).Exact() })
	if len(wrong) == 0 {
		return ""
	}
	limit := mostListed
	if len(wrong) > fewWrong {
		wrong = nil
		limit = fewWrong
	}
	var list []string
	nodes := slices.Concat([]sim.NodeID{event.Node, event.Peer}, targets, wrong)
	for i, id := range nodes {
		if id == 0 || slices.Contains(nodes[:i], id) {
			continue
		}
		if len(list) == limit {
			return strings.Join(list, ", ") + " and others"
		}
		r := c.Read(id, end, at)
		if len(targets) == 0 { // rates are listed only where they may change
			r.PPM = 0
		}
		list = append(list, id.String()+" "+c.Describe(r))
	}
	return strings.Join(list, ", ")
}

// Effects returns the nodes whose clocks change at the record of a fault or of its end, and the last
// record of those changes. Without any, end is seq.
func (c *Clocks) Effects(seq uint64) (nodes []sim.NodeID, end uint64) {
	r := c.trace.At(seq)
	if r.Kind != sim.KindFault && r.Kind != sim.KindHeal {
		return nil, seq
	}
	for end = seq; ; end++ {
		next := c.trace.At(end + 1)
		if next == nil || next.Kind != sim.KindClock || next.At != r.At {
			return nodes, end
		}
		nodes = append(nodes, next.Node)
	}
}

// Jumps says which clocks the end of a fault sets: "the wall clock of c3 jumps back by 250ms"; "" if none.
func (c *Clocks) Jumps(seq uint64) string {
	_, end := c.Effects(seq)
	var nodes []string
	var by time.Duration // one fault moves all its clocks alike
	for _, r := range c.trace.Records()[seq:end] {
		if r.Due != 0 {
			nodes, by = append(nodes, r.Node.String()), time.Duration(r.Due)
		}
	}
	how := "forward by " + rounded(by)
	if by < 0 {
		how = "back by " + rounded(-by)
	}
	switch len(nodes) {
	case 0:
		return ""
	case 1:
		return "the wall clock of " + nodes[0] + " jumps " + how
	default:
		return "the wall clocks of " + english.And(nodes) + " jump " + how
	}
}

// After appends a list of AtEvent to the text of its event.
func After(text, list string) string {
	if list == "" {
		return text
	}
	return text + " [clocks: " + list + "]"
}
