package story

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/faultindex"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// withSkew adds the clock faults before a violation to the chosen moments, in a run with as few other faults as
// most shrunk ones. A why-slice cannot lead to them, because a trace does not record the reads of clocks.
func (t *Teller) withSkew(told []moment) []moment {
	end := slices.IndexFunc(told, func(m moment) bool { return m.impossible })
	others := slices.DeleteFunc(slices.Clone(t.faults), (*fault).OnClock)
	if end < 0 || t.packets || len(others) > fewFaults { // guests have lastFaults
		return told
	}
	groups := t.clockFaults(told[end].seq)
	if len(groups) == 0 {
		return told
	}
	told = slices.DeleteFunc(told, t.isClockFault)
	for i := range told { // what has been chosen stays, if there is room
		told[i].weight = max(told[i].weight, nextFault)
	}
	weight := evidence + 1 // the latest is told even if there is none
	for _, group := range slices.Backward(groups) {
		m := t.skew(group)
		m.weight, weight = weight, nextFault
		told = append(told, m)
	}
	return chosen(told)
}

// clockFaults are those before a record, grouped by the instant at which they begin.
func (t *Teller) clockFaults(end uint64) (groups []faultindex.Index) {
	latest := sim.Never
	for _, f := range t.faults {
		if !f.OnClock() || f.Fault >= end {
			continue
		}
		if f.BeganAt != latest {
			groups, latest = append(groups, nil), f.BeganAt
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], f)
	}
	return groups
}

// skew is one moment for a group of clock faults. The readings of its step have the amounts.
func (t *Teller) skew(group faultindex.Index) moment {
	last := group[len(group)-1]
	if len(group) == 1 {
		return t.struck(last, "")
	}
	nodes := group.Nodes()
	slices.Sort(nodes)
	return moment{seq: last.Fault, text: fmt.Sprintf("clock skew begins on %s", phrase.AndNodes(slices.Compact(nodes))), note: fmt.Sprintf("%d faults", len(group))}
}

func (t *Teller) isClockFault(m moment) bool {
	f := t.faults.At(m.seq)
	return f != nil && f.OnClock() && !m.impossible
}

// blamesClock reports whether a moment is a clock fault that does more than fill up a story, and needs the readings of the clocks.
func (t *Teller) blamesClock(m moment) bool {
	return t.isClockFault(m) && m.weight >= nextFault && !m.rates
}

// markSkew labels the nodes of a step's map whose clocks are wrong.
func (t *Teller) markSkew(s *Step) {
	_, end := t.wall.Effects(s.Record)
	for i, id := range slices.Concat(t.servers, t.clients) {
		s.Map.Nodes[i].Skew = t.wall.Read(id, end, sim.Time(s.AtNS)).Label()
	}
}

// overlap finds in a verdict of two holders for how long both have held the lock.
var overlap = lazyregexp.New(`^two holders: .*; that is ([\d.]+s) later`)

// drift names the rates of the clocks of a server and of the old holder of a lock, if the server's has gained enough on the
// holder's to explain why two clients hold it. ops are the acquisitions of the new holder and of the old one.
func (t *Teller) drift(v sim.Violation, ops []history.Op) []moment {
	found := overlap.FindStringSubmatch(v.Detail)
	if found == nil || len(ops) < 2 || len(t.faults) <= fewFaults { // lastFaults has a few
		return nil
	}
	length, err := time.ParseDuration(found[1])
	server, holder := t.answeredBy(ops[0]), sim.Client(ops[1].ID.Client)
	asked, granted := t.trace.At(ops[1].Invoked), t.trace.At(ops[0].Returned)
	if err != nil || server == 0 || asked == nil || granted == nil {
		return nil
	}
	fast, slow := t.wall.Read(server, granted.Seq, granted.At), t.wall.Read(holder, granted.Seq, granted.At)
	gain := time.Duration(granted.At-asked.At) / 1e6 * time.Duration(fast.PPM-slow.PPM)
	if gain < length {
		return nil
	}
	for _, f := range slices.Backward(t.faults) {
		if f.Kind == "clock_drift" && f.Fault < granted.Seq {
			text := fmt.Sprintf("the clocks drift: that of %v runs %s, and that of %v %s", server, fast.Rate(), holder, slow.Rate())
			return []moment{{seq: f.Fault, text: text, rates: true, weight: decisive}}
		}
	}
	return nil
}
