package story

import (
	"fmt"
	"slices"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// withDelays tells a stall by one of its delays, and not by its beginning, which is often that of the run. The first
// moment is the end of the story.
func (t *Teller) withDelays(moments []moment) []moment {
	end := moments[0].seq
	for _, f := range slices.Backward(t.faults) {
		if f.Kind != "stall" {
			continue
		}
		if told := t.delay(f, end); told != nil {
			return append(slices.DeleteFunc(moments, func(m moment) bool { return m.seq == f.Fault }), told...)
		}
	}
	return moments
}

// withRoomForAStall lets further evidence give way if the story of a run with few faults would have none of its delays.
func (t *Teller) withRoomForAStall(moments []moment) []moment {
	isDelay := func(m moment) bool {
		r := t.trace.At(m.seq)
		if r == nil {
			return false
		}
		_, ok := guesttrace.DelayOf(r)
		return ok
	}
	if len(t.faults) > fewFaults || !slices.ContainsFunc(moments, isDelay) || slices.ContainsFunc(chosen(slices.Clone(moments)), isDelay) {
		return moments
	}
	for i, m := range moments {
		if interruption < m.weight && m.weight < decisive {
			moments[i].weight = nextFault
		}
	}
	return moments
}

// delay is a delay of a stall before a record: the last that a crash has cut short, with that crash. Otherwise it is
// the last, and the last before a crash of its node.
func (t *Teller) delay(f *fault, end uint64) (told []moment) {
	var node sim.NodeID
	var place string
	delays, first := 0, sim.Time(0) // at that place
	for seq := end; seq > f.Fault; seq-- {
		r := t.trace.At(seq)
		d, ok := guesttrace.DelayOf(r)
		if !ok || !f.InForce(seq) || !f.Hits(r.Node) {
			continue
		}
		m := moment{seq: seq, text: fmt.Sprintf("a %s of %v stalls at %s", d.Noun(), r.Node, printable(d.Place())), weight: interruption}
		if d.For > 0 {
			m.note = "for " + span(d.For)
		}
		if crash := t.nextCrash(r); crash != nil && crash.Fault < end {
			c := t.weighted(crash, interruption)
			if crash.BeganAt <= r.At+sim.Time(d.For) {
				return []moment{m, c}
			}
			if len(told) < 2 {
				m.note = join2(m.note, "before the crash") // or a later delay of equal length would stand for it
				told = append(told, m, c)
			}
		}
		if told == nil {
			told, node, place = []moment{m}, r.Node, d.Place()
		}
		if r.Node == node && d.Place() == place {
			delays, first = delays+1, r.At
		}
	}
	if len(told) == 1 && delays > 1 {
		told[0].note = join2(told[0].note, fmt.Sprintf("the last of %d there since %s", delays, phrase.Seconds(first)))
	}
	return told
}

// nextCrash is the fault that crashes the node of a record after it, or nil.
func (t *Teller) nextCrash(r *sim.Record) *fault {
	return t.faults.First(func(f *fault) bool { return f.Kind == "crash" && f.Fault > r.Seq && f.Hits(r.Node) })
}
