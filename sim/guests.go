package sim

import (
	"cmp"
	"slices"

	"distsim/internal/advice"
	"distsim/internal/guests"
	"distsim/internal/traits"
)

func (s internals) Guests() []*guests.Machine { return s.w.guests }

func (s internals) Cost() traits.Cost         { return guests.KindsOf(s.w.guests).Traits().Cost() }
func (s internals) Evidence() traits.Evidence { return guests.KindsOf(s.w.guests).Traits().Evidence() }
func (s internals) Takes() traits.Faults      { return guests.KindsOf(s.w.guests).Traits().Takes() }

func (s internals) Guest(id uint32) *guests.Machine {
	for _, m := range s.w.guests {
		if m.ID == id {
			return m
		}
	}
	return nil
}

// noteBuild lists a machine among the guests if a build function of its makes one.
func (w *World) noteBuild(id NodeID, build func() Node) {
	if guests.Marked(build) {
		w.noteGuest(id, build())
	}
}

// noteGuest lists a machine among the guests if a node of its is one.
func (w *World) noteGuest(id NodeID, node Node) {
	n, ok := node.(guests.Node)
	if !ok {
		return
	}
	m := w.Internals().Guest(uint32(id))
	if m == nil {
		m = &guests.Machine{ID: uint32(id)}
		w.guests = append(w.guests, m)
	}
	if p := n.Program(); !slices.Contains(m.Programs, p) {
		m.Programs = append(m.Programs, p)
	}
}

// clearMemory makes the next boot of a guest that of its machine too.
func (w *World) clearMemory(id NodeID) {
	if m := w.Internals().Guest(uint32(id)); m != nil {
		m.Memory = nil
	}
}

func (k hostedKernel) Machine() *guests.Machine {
	return cmp.Or(k.e.w.Internals().Guest(uint32(k.e.m.id)), &guests.Machine{})
}

// logCost is about what a line takes in a trace beside its text.
const logCost = 100

// droppedLog, with advice.LogLimit, replaces the text of an old line.
const droppedLog = "distsim: this line was dropped, as the node has printed "

// A guestLog is the output of one machine, in all its incarnations.
type guestLog struct {
	printed, kept int64 // bytes
	texts         []int // of the lines that are kept: their places among the texts of the trace
}

func (k hostedKernel) Log(line []byte, limit int64) (over bool) {
	w, m := k.e.w, k.e.m
	if k.e.dead {
		return false
	}
	if m.log == nil {
		m.log = &guestLog{}
	}
	l, cost := m.log, int64(len(line))+logCost
	l.printed += cost
	if w.note(KindLog, m, func() string { return string(line) }); w.trace.keep {
		texts := w.trace.kept.texts
		l.kept, l.texts = l.kept+cost, append(l.texts, len(texts)-1)
		for ; l.kept > limit && len(l.texts) > 1; l.texts = l.texts[1:] {
			oldest := &texts[l.texts[0]]
			l.kept, oldest.text = l.kept-int64(len(oldest.text))-logCost, droppedLog+advice.LogLimit.For(k.Account().Audience)
		}
	}
	return l.printed > limit
}
