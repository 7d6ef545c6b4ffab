package compare

import (
	"cmp"
	"slices"

	"distsim/internal/describe/portable"
	"distsim/sim"
)

// machine is a node and what it went through.
type machine struct {
	name  string
	steps []*step
}

// step is one thing that a machine went through, and what it did then.
type step struct {
	*portable.Record
	effects []*portable.Record // writes, syncs and sends, in the order of the code
	timers  []*portable.Record // those that it set and that fired
	before  portable.Values    // the machine's view
}

// ofSteps are the kinds of records that begin one.
var ofSteps = kinds(sim.KindBoot, sim.KindTimer, sim.KindDeliver, sim.KindCrash, sim.KindPause, sim.KindResume, sim.KindHalt,
	sim.KindWipe, sim.KindUpgrade, sim.KindInvoke, sim.KindReturn)

// ofEffects are those of what a step does.
var ofEffects = kinds(sim.KindWrite, sim.KindSync, sim.KindSend, sim.KindUnsent)

func kinds(list ...sim.Kind) (names []string) {
	for _, k := range list {
		names = append(names, k.String())
	}
	return names
}

func begins(r *portable.Record) bool { return slices.Contains(ofSteps, r.Kind) }

// newSide sorts the records of a run by machine.
func newSide(run *portable.Run) *side {
	steps := map[uint64]*step{}
	s := &side{Run: run, fields: map[string]bool{}, steps: steps}
	for i := range run.Records {
		r := &run.Records[i]
		for _, f := range r.View {
			s.fields[f.Name] = true
		}
		switch {
		case r.Node == "":
		case begins(r):
			m := s.machine(r.Node)
			steps[r.Seq] = &step{Record: r}
			m.steps = append(m.steps, steps[r.Seq])
			if setter := steps[r.Cause]; setter != nil && r.Kind == sim.KindTimer.String() {
				setter.timers = append(setter.timers, r)
			}
			if r.Kind == sim.KindInvoke.String() || r.Kind == sim.KindReturn.String() { // in the midst of a step: the rest belongs to it
				steps[r.Cause] = steps[r.Seq]
			}
		case slices.Contains(ofEffects, r.Kind) && r.Copy == 0:
			cause := r.Cause
			if r.Kind == sim.KindUnsent.String() {
				cause = r.Cause2
			}
			if step := steps[cause]; step != nil {
				step.effects = append(step.effects, r)
			}
		}
	}
	for _, m := range s.machines {
		m.complete()
	}
	return s
}

// complete orders the effects of each step, and notes the view before it.
func (m *machine) complete() {
	var view portable.Values
	for _, x := range m.steps {
		slices.SortStableFunc(x.effects, func(a, b *portable.Record) int { return cmp.Compare(a.Effect, b.Effect) })
		if x.before = view; len(x.View) > 0 {
			view = slices.Clone(view)
		}
		for _, f := range x.View {
			view = set(view, f)
		}
	}
}

// machine finds one by its name, or adds it.
func (s *side) machine(name string) *machine {
	for _, m := range s.machines {
		if m.name == name {
			return m
		}
	}
	m := &machine{name: name}
	s.machines = append(s.machines, m)
	return m
}
