package simtest_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/sim"
	"distsim/sim/simtest"
)

// A laggard reaches the position of its leader n1 after some time, or never if that is 0. It has no other events.
type laggard struct {
	after    time.Duration
	leads    bool
	position int64
}

func (l *laggard) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	_, boots := m.(sim.Boot)
	l.leads = env.ID() == sim.Server(1)
	if l.leads || !boots {
		l.position = 1
	} else if l.after > 0 {
		env.Arm("catch up", l.after)
	}
}

func (l *laggard) View(v *sim.View) {
	v.Text("role", map[bool]string{true: "leader", false: "follower"}[l.leads])
	v.Epoch("term", 1)
	v.Int("position", l.position)
}

func TestARunGoesOnWhileAnInvariantWaits(t *testing.T) {
	const bound = time.Minute
	for name, invariant := range map[string]func() sim.Invariant{
		"replicas-converge": func() sim.Invariant { return sim.ReplicasConverge("position", bound) },
		"replicas-catch-up": func() sim.Invariant { return sim.ReplicasCatchUp("position", "term", bound) },
	} {
		run := func(plan faults.Plan, after time.Duration) *simtest.Outcome {
			o, err := simtest.Replay(simtest.Config{}, plan, func(w *sim.World) {
				for range 2 {
					w.AddServer(func() sim.Node { return &laggard{after: after} })
				}
				w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
				w.AddInvariant(invariant())
			})
			if err != nil {
				t.Fatal(err)
			}
			return o
		}
		semanticstest.Always(t, true, func(version int) bool {
			return run(faults.Plan{Seed: 1, Semantics: version}, 0).Failed()
		})
		if o := run(run(faults.Plan{Seed: 1}, 0).Plan, 0); !o.Failed() || o.Findings[0].Property != name {
			t.Errorf("the plan of a stuck replica replays with %v, want a violation of %s", o.Findings, name)
		}
		if o := run(faults.Plan{Seed: 1}, bound/2); o.Failed() || o.Result.End >= sim.Time(bound/2) {
			t.Errorf("%s: a replica that catches up in time gives %v, or a trace with the wait", name, o.Findings)
		}
	}
}
