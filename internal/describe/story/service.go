package story

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// serviceProperties are those of package checker/service.
var serviceProperties = []string{
	"exactly-once", "at-least-once", "at-most-once", "atomic-commit", "atomic-saga", "tokens-increase", "no-stale-write", "lock-available",
	"exclusive-leases", "one-holder", "unique-ids", "ids-increase", "ids-increase-per-client", "disjoint-id-ranges",
}

// serviceAnomalies are those of package checker/service. Their sentences have a headline before the first semicolon.
var serviceAnomalies = []string{
	"duplicate effect", "unexpected effect", "missing effect", "partial effect", "lost effect",
	"disagreement", "unexpected commit", "in doubt", "missing commit", "missing compensation",
	"repeated token", "falling token", "stale write", "stuck lock", "double grant", "two holders",
	"repeated id", "id out of order", "overlapping id ranges",
}

// service is a verdict of package checker/service.
type service struct {
	anomaly, headline string
	clue              string // what messages and log lines about it mention: an ID, or "token 7"
	work              bool   // the clue is the ID of a submission or a transaction
}

var tokenOrID = lazyregexp.New(`\b(token \d+)|\bid "?([^ ";,]+)`)

func serviceOf(v sim.Violation) (s service, ok bool) {
	anomaly, sentence, _ := strings.Cut(v.Detail, ": ")
	if v.Headline != "" || !slices.Contains(serviceProperties, v.Property) || !slices.Contains(serviceAnomalies, anomaly) {
		return s, false
	}
	id, _ := strconv.QuotedPrefix(sentence)
	claim, _, _ := strings.Cut(sentence[len(id):], "; ")
	s = service{anomaly: anomaly, headline: printable(id + claim), work: id != ""}
	if m := tokenOrID.FindStringSubmatch(sentence); m != nil && !s.work {
		s.clue = m[1] + m[2]
	} else {
		s.clue, _ = strconv.Unquote(id)
	}
	return s, true
}

// retold fits the testimony of a verdict to a service, and adds what became of its work and its clocks.
func (t *Teller) retold(s service, v sim.Violation, named []history.Op, told []moment) []moment {
	for i := range told {
		if text := excerpt(named[i], s.clue); text != "" {
			told[i].text = text
		}
	}
	if s.work || s.anomaly == "stale write" || s.anomaly == "stuck lock" { // "after c1 got true" says nothing
		told[0].note = t.operation(named[0]).note
	}
	if s.anomaly == "two holders" || s.anomaly == "double grant" {
		told[0].note = join2(t.operation(named[0]).note, fmt.Sprintf("%v has not released it", sim.Client(named[1].ID.Client)))
	}
	if s.work && !t.packets {
		told = append(told, t.lastSteps(s, named, told[0].seq)...)
	}
	if s.anomaly == "overlapping id ranges" || s.anomaly == "id out of order" {
		v.Nodes = nil
		for _, op := range named {
			v.Nodes = append(v.Nodes, t.answeredBy(op))
		}
		for _, m := range t.clocks(told[0].seq, v, false) {
			m.weight = interruption
			told = append(told, m)
		}
	}
	return told
}

// excerpt is what a long read says about one ID; "" for other operations.
func excerpt(op history.Op, id string) string {
	says := fmt.Sprintf("does not list %q", id)
	switch op.Input.(type) {
	case ops.Effects:
		listed, _ := op.Output.([]string)
		if n := len(listed) - len(slices.DeleteFunc(slices.Clone(listed), func(x string) bool { return x == id })); n == 1 {
			says = fmt.Sprintf("lists %q", id)
		} else if n > 1 {
			says = fmt.Sprintf("lists %q %d times", id, n)
		}
	case ops.Decisions:
		typed, _ := op.Output.(map[string]ops.Decision)
		texts, _ := op.Output.(map[string]string)
		if d := string(typed[id]) + texts[id]; d != "" {
			says = fmt.Sprintf("lists %q as %s", id, d)
		}
	default:
		return ""
	}
	return fmt.Sprintf("%v %s %s", sim.Client(op.ID.Client), plain(op.Call()), plain(says))
}

// lastSteps are those of a piece of work. Lost messages come first, and so does a step that explains a duplicate:
// one that the server of the read has taken twice.
func (t *Teller) lastSteps(s service, named []history.Op, end uint64) []moment {
	var notable, others []moment
	first, reader := map[string]moment{}, t.answeredBy(named[0])
	for seq := uint64(1); seq < end; seq++ {
		r := t.trace.At(seq)
		if r == nil || !causalslice.Mentions(r.Text, s.clue) {
			continue
		}
		m := t.workStep(r, s.clue, named)
		switch original, again := first[m.text]; {
		case m.text == "":
		case m.lost:
			notable = append(notable, m)
		case !again:
			first[m.text], others = m, append(others, m)
		case s.anomaly == "duplicate effect" && r.Node == reader:
			m.note = join2(m.note, "again")
			notable = append(notable, original, m)
		}
	}
	all := append(others, notable...)
	all = all[max(0, len(all)-fewSteps):]
	for i := range all {
		all[i].weight = evidence
	}
	if len(all) == fewSteps { // leave room for a fault
		all[0].weight = nextFault + 1
	}
	return all
}

// workStep tells a record if it is a message that is lost or reaches a server.
func (t *Teller) workStep(r *sim.Record, id string, named []history.Op) moment {
	if r.Kind != sim.KindSend && r.Kind != sim.KindDeliver || r.Peer == r.Node || reads(r.To(), named) {
		return moment{}
	}
	if m := t.event(r.Seq, id); m.lost || r.Kind == sim.KindDeliver && r.Node.IsServer() {
		return m
	}
	return moment{}
}

// reads reports whether a verdict names a long read by a node.
func reads(node sim.NodeID, named []history.Op) bool {
	return slices.ContainsFunc(named, func(op history.Op) bool {
		return node == sim.Client(op.ID.Client) && excerpt(op, "") != ""
	})
}
