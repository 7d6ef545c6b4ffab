package faults

import (
	"slices"

	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// Tally counts the faults of one kind by their outcome, in one run or in many.
type Tally struct {
	Kind    Kind `json:"kind"`
	Planned int  `json:"planned"` // those that were generated, or listed in a plan
	Struck  int  `json:"struck"`  // those that were injected and had an effect
	During  int  `json:"during"`  // those of Struck that were injected while a client waited for an answer

	// NoEffect counts those that were injected and changed nothing, such as a partition that
	// dropped no message. The rest of Planned were skipped.
	NoEffect int `json:"no_effect,omitempty"`
	NoView   int `json:"no_view,omitempty"` // skipped because they aim at a role, and no server has a View
}

// Add adds the counts of another tally.
func (t *Tally) Add(other Tally) {
	t.Planned, t.Struck, t.During = t.Planned+other.Planned, t.Struck+other.Struck, t.During+other.During
	t.NoEffect, t.NoView = t.NoEffect+other.NoEffect, t.NoView+other.NoView
}

// Cuts reports whether faults of this kind disconnect nodes from each other, as a partition does.
func Cuts(k Kind) bool { return faultkind.Is(k, faultkind.Cuts) }

// isOf reports whether a fault, which may be nil, is of a class.
func isOf(f Fault, c faultkind.Class) bool { return f != nil && faultkind.Is(f.Kind(), c) }

// Tally counts the faults by kind, in the order of [All]. It includes every kind that the model could generate for this
// world, even if the run has no such fault. The function busy reports whether a client was waiting for an answer at a
// given time. It is called in the order of the result.
func (in *Installed) Tally(drawn Model, busy func(at sim.Time) bool) []Tally {
	if len(in.entries) == 0 && len(drawn.Kinds) == 0 {
		return []Tally{}
	}
	kinds := make([]Kind, len(in.entries))
	for i := range kinds {
		kinds[i] = in.entries[i].Fault.Kind()
	}
	all := slices.Concat(everyKind, []Fault{FireTimer{}})
	out := make([]Tally, 0, len(all))
	for _, f := range all {
		t := Tally{Kind: f.Kind()}
		for i, kind := range kinds {
			if kind == t.Kind && !in.isWithdrawn(i) {
				in.count(&t, i, busy)
			}
		}
		if t.Planned > 0 || drawn.generates(f, in.stage.world) {
			out = append(out, t)
		}
	}
	return out
}

// generates reports whether a planner may generate faults of a kind for a world.
func (m Model) generates(f Fault, w *sim.World) bool {
	if needsSockets(f.Kind()) && !w.Internals().Takes().Connections {
		return false
	}
	switch f.(type) {
	case Filter: // only some protocols get those of rounds
		m.Rounds.Omission = false
	case Stall:
		return len(m.stallable(w)) > 0
	case KillChild:
		return m.Allows(f.Kind()) && len(m.killable(w)) > 0
	case Terminate:
		return m.Allows(f.Kind()) && m.terminable(w)
	case Recreate:
		return len(m.recreatable(w)) > 0
	}
	return m.Allows(f.Kind()) && w.ServerCount() >= m.serversOf(f)
}

// count enters one fault.
func (in *Installed) count(t *Tally, i int, busy func(at sim.Time) bool) {
	t.Planned++
	switch {
	case in.noView[i]:
		t.NoView++
	case !in.struck[i]:
	case !in.effects[i].occurred():
		t.NoEffect++
	default:
		t.Struck++
		if busy(in.took[i]) {
			t.During++
		}
	}
}

// Spans has an episode for each fault that has had an effect.
func (in internals) Spans() (all []recovery.Episode) {
	for i, e := range in.entries {
		if !in.touched(i) || !in.effects[i].occurred() {
			continue
		}
		span := recovery.Episode{From: in.took[i], To: sim.Never, Kinds: []string{string(e.Fault.Kind())}}
		if _, forGood := e.Fault.(DropConnection); e.For > 0 && !forGood {
			span.To = span.From + sim.Time(e.For)
		}
		all = append(all, span)
	}
	return all
}

// touched reports whether a fault has struck, and what it names, if anything, has come its way.
func (in *Installed) touched(i int) bool {
	n, names := in.entries[i].Fault.(naming)
	return in.struck[i] && (!names || *in.met[i] || n.missed() == "") && in.unusedLines(i) == ""
}

// unusedLines says at which of its lines a stall that was injected has delayed nothing, or "".
func (in *Installed) unusedLines(i int) string {
	if f, ok := in.entries[i].Fault.(Stall); ok {
		return f.unused(in.effects[i].lines)
	}
	return ""
}

// Idle returns the number of faults that had no effect. [Installed.Unapplied] lists them.
func (in *Installed) Idle() int {
	idle := 0
	for i := range in.entries {
		if !in.touched(i) && !in.isWithdrawn(i) {
			idle++
		}
	}
	return idle
}
