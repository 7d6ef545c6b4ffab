package weaken

import (
	"context"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// A counter on one server promises that its answers grow.
type (
	add     struct{}
	total   struct{ N byte }
	counter struct{ n byte }
)

// Corrupt makes it a sim.Corruptible.
func (total) Corrupt(uint64) sim.Message { return total{} }

func (c *counter) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot:
		if log := env.File("log").Bytes(); len(log) > 0 {
			c.n = log[len(log)-1]
		}
	case add:
		c.n++
		env.File("log").Append([]byte{c.n})
		env.File("log").Sync()
		env.SyncDir()
		env.Reply(env.ReplyTo(), total{c.n})
	}
}

// counting is the system, in which one crash strikes; wrong seeds fail whatever happens.
func counting(wrong ...uint64) *run.System {
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}},
		Model: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1},
		Script: func(uint64) []faults.Entry {
			return []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(50 * time.Millisecond), For: 10 * time.Millisecond}}
		},
		Chaos: time.Second, Quiet: time.Second,
		Build: func(s *run.Setup) {
			var err error
			s.World.AddServer(func() sim.Node { return &counter{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				last := byte(0)
				for range 30 {
					if t, ok := sim.Call[total](p, sim.Server(1), add{}, 20*time.Millisecond); ok && t.N <= last {
						err = errors.New("the count went back")
					} else if ok {
						last = t.N
					}
				}
			}))
			s.Check = func() error {
				for _, seed := range wrong {
					if s.World.Seed() == seed {
						return errors.New("this seed fails")
					}
				}
				return err
			}
		},
	}
}

func testOf(s *run.System) *Test {
	return &Test{Scenario: "counter", System: s, Weakenings: World(s), From: 1, To: 6}
}

func report(t *testing.T, test *Test) *Report {
	t.Helper()
	r, err := test.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func row(t *testing.T, r *Report, name string) Row {
	t.Helper()
	for _, x := range r.Weakenings {
		if x.Name == name {
			return x
		}
	}
	t.Fatalf("there is no row %s:\n%s", name, r.Text())
	return Row{}
}

// What the counter needs is missed, and what it does not need is not; the report says both.
func TestMissedGuarantees(t *testing.T) {
	r := report(t, testOf(counting()))
	for name, noticed := range map[string]bool{"erased-disk": true, "lying-disk": true, "altered-messages": true, "clock-jumps": false, "lost-messages": false} {
		if x := row(t, r, name); x.Runs != 6 || (x.Noticed > 0) != noticed || (x.First != nil) != noticed {
			t.Errorf("%s: noticed in %d of %d runs, want some: %t", name, x.Noticed, x.Runs, noticed)
		}
	}
	if x := row(t, r, "partitions"); x.Runs != 0 {
		t.Errorf("one server was cut off from others in %d runs", x.Runs)
	}
	if r.Exit() != 1 || r.Control.Noticed != 0 {
		t.Errorf("exit %d, and %d failures of the control", r.Exit(), r.Control.Noticed)
	}
	for _, want := range []string{"erased-disk         6 of 6    1           check", "not detected by any run: lost-messages", "not tried: partitions (there is one server)"} {
		if !strings.Contains(r.Text(), want) {
			t.Errorf("%q is missing:\n%s", want, r.Text())
		}
	}
}

// The plan of a run that noticed repeats it.
func TestPlanOfWeakened(t *testing.T) {
	test := testOf(counting())
	r := report(t, test)
	plan := row(t, r, "erased-disk").Plan
	again, err := test.System.Run(*plan, run.Options{})
	if err != nil || len(again.Findings) == 0 || again.Recorded().Expect.Hash != plan.Expect.Hash {
		t.Errorf("the plan shows another run: %v, %v", err, again.Findings)
	}
}

// A system that is said to do without a guarantee, and needs it, is found out.
func TestTolerated(t *testing.T) {
	test := testOf(counting())
	test.Weakenings, _ = Only(test.Weakenings, []string{"erased-disk", "clock-jumps"})
	for i := range test.Weakenings {
		test.Weakenings[i].Tolerated = true
	}
	r := report(t, test)
	if needed := r.Needed(); r.Exit() != 1 || len(needed) != 1 || needed[0].Name != "erased-disk" || len(r.Unnoticed()) != 0 {
		t.Errorf("exit %d:\n%s", r.Exit(), r.Text())
	}
	test.Weakenings, _ = Only(test.Weakenings, []string{"clock-jumps"})
	if r := report(t, test); r.Exit() != 0 {
		t.Errorf("exit %d:\n%s", r.Exit(), r.Text())
	}
}

// A seed that fails with every guarantee in place says nothing about weakenings.
func TestFailingControl(t *testing.T) {
	r := report(t, testOf(counting(2, 3)))
	if r.Exit() != 1 || r.Control.Noticed != 2 || *r.Control.First != 2 || row(t, r, "erased-disk").Runs != 4 {
		t.Errorf("exit %d:\n%s", r.Exit(), r.Text())
	}
	if want := "the control fails: seed 2 violates check"; !strings.Contains(r.Text(), want) {
		t.Errorf("%q is missing:\n%s", want, r.Text())
	}
}

// The report does not depend on how many worlds run at once.
func TestWorkersAgree(t *testing.T) {
	one, many := testOf(counting()), testOf(counting())
	many.Workers = 4
	if a, b := report(t, one), report(t, many); !reflect.DeepEqual(a, b) {
		t.Errorf("one worker:\n%s\nfour workers:\n%s", a.Text(), b.Text())
	}
}

// An interrupted test reports the first seeds.
func TestInterrupted(t *testing.T) {
	test := testOf(counting())
	ctx, cancel := context.WithCancel(context.Background())
	test.Progress = func(seeds uint64) {
		if seeds == 3 {
			cancel()
		}
	}
	r, err := test.Run(ctx)
	if err != nil || r.Exit() != 130 || r.Ran != 3 || row(t, r, "erased-disk").Runs != 3 {
		t.Errorf("%v, exit %d after %d seeds", err, r.Exit(), r.Ran)
	}
}

func TestOnlyKnownWeakenings(t *testing.T) {
	if _, err := Only(World(counting()), []string{"lying-dsk"}); err == nil || !strings.Contains(err.Error(), "lying-disk") {
		t.Errorf("got %v, want an error that lists lying-disk", err)
	}
}
