package faults

import (
	"fmt"

	"distsim/sim"
)

// Crash stops nodes at once. Memory, timers and held sends are lost. The crash model
// decides which unsynced writes remain. Messages that the node sent still arrive; those to
// it are lost while it is down. BeforeEffect, with `after:`, crashes the node inside
// the step that `after:` names: the write, sync, send or timer with that number, and all
// later ones, never happen.
//
// On the disk of a guest, or of a handler in a test that names a file system,
// the model keep-sectors keeps any subset of the sectors of each
// unsynced write, and may keep the new size of a file without the appended bytes, which then
// read as zeros. On other disks it is keep-subset. Seeds generate it only in worlds with such disks.
//
// Healing starts the node again with what its disk has kept. It leaves a node alone
// that was already down, or that has terminated itself since. A client starts its Proc
// from the beginning, and may repeat its work. Its operations get new numbers, the
// interrupted one never completes, and the run does not wait for the client while it is
// down.
type Crash struct {
	Target       Target
	Model        sim.CrashModel
	BeforeEffect int64 // from 1; 0: between steps
}

// CrashAt is a crash of one node before an effect of a step; the Entry's After
// names the step.
func CrashAt(node sim.NodeID, effect int) Crash {
	return Crash{Target: On(node), BeforeEffect: int64(effect)}
}

func (Crash) Kind() Kind       { return "crash" }
func (f Crash) String() string { return spell(f) }
func (f Crash) tells() string  { return subject(f.Target, " crashes", " crash") }

func (f Crash) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	model := f.Model.String()
	if f.Model == 0 {
		model = ""
	}
	v.Word("model", &model, crashModels()...)
	f.Model, _ = sim.ParseCrashModel(model)
	v.Int("before_effect", &f.BeforeEffect)
	return f
}

func crashModels() []string {
	var names []string
	for m := sim.LoseAll; m <= sim.KeepSectors; m++ {
		names = append(names, m.String())
	}
	return names
}

func (f Crash) otherwise(field string) string {
	return map[string]string{"model": sim.LoseAll.String(), "before_effect": "between two steps"}[field]
}

func (f Crash) validate() error {
	return firstError(f.Target.required(), checkEffect(f.BeforeEffect, f.Target))
}

func (f Crash) blocked(s *arena) error { return s.allDown(f.Target.Known()) }

func (f Crash) apply(s *arena) func() {
	return onEach(s.up(f.Target.Known()), func(id sim.NodeID) func() {
		s.world.Crash(id, f.Model)
		return f.struck(s, id)
	})
}

// struck restarts the victim on healing, unless it has been up since.
func (f Crash) struck(s *arena, id sim.NodeID) (heal func()) {
	inc := s.world.Incarnation(id)
	return func() {
		if s.world.Incarnation(id) == inc {
			s.world.Restart(id)
		}
	}
}

func (f Crash) strike(on sim.Identity) (sim.Strike, bool) {
	return midStep(on, f.Target, f.BeforeEffect, sim.Strike{Model: f.Model})
}

func (f Crash) stops() Target { return f.Target }

func (f Crash) within(m Model) error {
	for _, ok := range m.crashModels() {
		if f.Model == ok {
			return nil
		}
	}
	return fmt.Errorf("model is %v, allowed are %v", f.Model, m.crashModels())
}

// weaker proposes a crash that loses nothing of the disk, and for one that loses single sectors, one that
// loses whole writes.
func (f Crash) weaker() []Fault {
	var out []Fault
	if f.Model != sim.KeepAll {
		keep := f
		keep.Model = sim.KeepAll
		out = append(out, keep)
	}
	if f.Model == sim.KeepSectors {
		f.Model = sim.LoseAll
		out = append(out, f)
	}
	return out
}

func (Crash) needs(m Model) []need {
	return []need{{"CrashModels", "one or more, or nil", m.CrashModels, len(m.crashModels()) > 0}}
}

// draw aims at machines with un-synced writes and at the leader.
func (Crash) draw(d *dice) Fault {
	models := d.model.crashModels()
	return Crash{Target: d.aim(3, 4), Model: models[d.below("model", int64(len(models)))]}
}
