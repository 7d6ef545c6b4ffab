package simtest

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/exactjson"
	"distsim/sim"
	"distsim/sim/history"

	"pgregory.net/rapid"
)

// properties are tests that TestInChild runs as they are.
var properties = map[string]func(t *testing.T){
	"drawn cluster":     drawnCluster(forgetful),
	"durable cluster":   drawnCluster(durable),
	"forgetful machine": crashingMachine(forgetful, storm.Judge),
	"durable machine":   crashingMachine(durable, nil),
	"asserting machine": crashingMachine(forgetful, nil),
	"slow machine": lateRead(func(p *sim.Proc, op ask) {
		p.Sleep(time.Minute)
		request(p, op)
	}),
	"stuck machine": lateRead(func(p *sim.Proc, _ ask) { p.Recv() }),
	"panicking machine": func(t *testing.T) {
		CheckStateMachine(t, Standard(), machineOf(durable), func(*rapid.T, *Cluster[ask]) { loseTemper() })
	},
	"protected cluster": func(t *testing.T) {
		CheckWith(t, storm.Protect(sim.Server(1)), rapid.IntRange(1, 5), func(w *sim.World, servers int) {
			for range servers {
				w.AddServer(durable)
			}
			addReader(w, 3)
			w.AddInvariant(sim.Assert("never-restarts", func(w *sim.World, id sim.NodeID) error {
				if id.IsServer() && w.Incarnation(id) > 1 {
					return errors.New("it has")
				}
				return nil
			}))
		})
	},
	"hidden input": func(t *testing.T) {
		type secret struct{ n int }
		CheckWith(t, storm, rapid.Just(secret{1}), func(*sim.World, secret) {})
	},
}

// deployment is an input with a size, a setting and operations. Only its first server has clients.
type deployment struct {
	Servers int
	Name    string
	Ops     []ask
}

var asks = rapid.SampledFrom([]ask{{Access: spec.Read}, {Access: spec.Write, Value: 1}, {Access: spec.Write, Value: 2}})

func drawnCluster(server func() sim.Node) func(t *testing.T) {
	deployments := rapid.Custom(func(t *rapid.T) deployment {
		return deployment{rapid.IntRange(1, 7).Draw(t, "servers"), rapid.String().Draw(t, "name"), rapid.SliceOf(asks).Draw(t, "ops")}
	})
	return func(t *testing.T) {
		CheckWith(t, storm, deployments, func(w *sim.World, d deployment) {
			for range d.Servers {
				w.AddServer(server)
			}
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for _, op := range d.Ops {
					request(p, op)
					p.Sleep(20 * time.Millisecond)
				}
			}))
		})
	}
}

func machineOf(server func() sim.Node) StateMachine[ask] {
	return StateMachine[ask]{Build: func(w *sim.World) { w.AddServer(server) }, Clients: 2, Perform: request}
}

// crashingMachine compares the register with a variable, unless it has a checker.
func crashingMachine(server func() sim.Node, judge Judge) func(t *testing.T) {
	return func(t *testing.T) {
		cfg := Standard()
		cfg.Judge = judge
		CheckStateMachine(t, cfg, machineOf(server), func(t *rapid.T, c *Cluster[ask]) {
			var want byte
			t.Repeat(map[string]func(*rapid.T){
				"ask": func(t *rapid.T) {
					op := asks.Draw(t, "op")
					got := c.Do(sim.Client(1), op, time.Second).Output.(answer)
					if op.Access == spec.Write {
						want = op.Value
					} else if judge == nil && got.Value != want {
						t.Fatalf("read %d, want %d", got.Value, want)
					}
				},
				"restart": func(*rapid.T) {
					c.Crash(sim.Server(1))
					c.Restart(sim.Server(1))
				},
			})
		})
	}
}

// lateRead leaves the read that shows a lost write until after the last action.
func lateRead(perform func(*sim.Proc, ask)) func(t *testing.T) {
	return func(t *testing.T) {
		cfg, m := Standard(), machineOf(forgetful)
		cfg.Judge, m.Perform = storm.Judge, perform
		CheckStateMachine(t, cfg, m, func(_ *rapid.T, c *Cluster[ask]) {
			c.Do(sim.Client(1), ask{Access: spec.Write, Value: 1}, 2*time.Minute)
			c.Crash(sim.Server(1))
			c.Start(sim.Client(1), ask{Access: spec.Read})
		})
	}
}

func TestStateMachineLosesNothing(t *testing.T) {
	newModule(t).fails(t, "slow machine", "SIM_SHRINK=0", "stale read")
	newModule(t).fails(t, "stuck machine", "SIM_SHRINK=0", "a client is still waiting at 1h")
	newModule(t).fails(t, "panicking machine", "", "three is too many", "loseTemper", "TestInChild/seed-1.yaml")
}

func TestInputsShrinkWithinTheFaultModel(t *testing.T) {
	newModule(t).fails(t, "protected cluster", "RAPID_SEED=1", "input:    2\n", "n2 crashes")
}

// replayed is the plan that a failure says to replay.
func (m module) replayed(t *testing.T, output string) (file string, plan faults.Plan) {
	t.Helper()
	file = submatch(t, output, `replay: +SIM_PLAN=(\S+)`)
	plan, err := planfile.Read(filepath.Join(m.dir, file))
	if err != nil {
		t.Fatal(err)
	}
	return file, plan
}

func TestInputAndFaultsShrinkTogether(t *testing.T) {
	m := newModule(t)
	found := m.fails(t, "drawn cluster", "RAPID_SEED=1", "(linearizable)", "input:    {")
	file, plan := m.replayed(t, found)
	text, _ := plan.Param("input")
	d, err := exactjson.Decode[deployment](text)
	if err != nil || d.Servers != 1 || d.Name != "" || len(d.Ops) != 2 || len(plan.Faults) != 1 {
		t.Errorf("shrunk to %s (error %v) and %#v, want one server, two operations and one fault", text, err, plan)
	}
	m.fails(t, "drawn cluster", "SIM_PLAN="+file, "exact replay")
	m.passes(t, "durable cluster", "RAPID_CHECKS=5", "passes now", "PASS, no violations in")

	m.flags = []string{"-test.run=TestInChild/plans", "-rapid.checks=0"} // only the fail file
	m.fails(t, "drawn cluster", "", "[rapid] failed after 0 tests")

	m.flags = nil
	if err := planfile.Write(filepath.Join(m.dir, file), withParam(plan, "input", `{"Nodes":1}`)); err != nil {
		t.Fatal(err)
	}
	m.fails(t, "drawn cluster", "SIM_PLAN="+file, `parameter input does not fit this test: json: unknown field "Nodes"`)
}

func TestAnInputThatWouldNotReplayIsRefused(t *testing.T) {
	newModule(t).fails(t, "hidden input", "", "a plan cannot store a simtest.secret as JSON", "export its fields")
}

func TestPlanFilesKeepAnyInput(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := slices.Repeat(rapid.SliceOf(rapid.String()).Draw(t, "input"), rapid.IntRange(1, 300).Draw(t, "times"))
		text, err := encode(want)
		if err != nil {
			t.Fatal(err)
		}
		plan := withParam(seedPlan(1), "input", text)
		plan.Scenario = "any"
		data, err := planfile.Encode(plan)
		if err == nil {
			plan, err = planfile.Decode("plan", data)
		}
		if got, _ := plan.Param("input"); err != nil || got != text {
			t.Fatalf("got %q and error %v, want %q", got, err, text)
		}
	})
}

func TestStateMachineFailureReplays(t *testing.T) {
	m := newModule(t)
	found := m.fails(t, "forgetful machine", "RAPID_SEED=1", "(linearizable)", "1 fault, 2 operations")
	file, _ := m.replayed(t, found)
	m.fails(t, "forgetful machine", "SIM_PLAN="+file, "exact replay")
	m.passes(t, "durable machine", "RAPID_SEED=1 RAPID_CHECKS=10", "passes now", "PASS, no violations in")
}

// No action changes what an earlier one has seen, and each does what it says.
func TestActionsKeepThePast(t *testing.T) {
	t.Chdir(t.TempDir())
	setRapid(t, "checks", fmt.Sprint(testlevel.Size(10, 100)))
	n1 := sim.Server(1)
	client := rapid.Map(rapid.IntRange(1, 2), sim.Client)
	node := rapid.OneOf(rapid.Just(n1), client)
	cfg := Standard()
	cfg.Seeds, cfg.AllowNoSuccess = rapidChecks, true
	CheckStateMachine(t, cfg, machineOf(durable), func(t *rapid.T, c *Cluster[ask]) {
		var seen []history.Op
		must := func(what string, ok bool) {
			if !ok {
				t.Fatalf("%s has not had its effect", what)
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"start":   func(t *rapid.T) { c.Start(client.Draw(t, "client"), asks.Draw(t, "op")) },
			"advance": func(t *rapid.T) { c.Advance(time.Duration(rapid.IntRange(0, 9).Draw(t, "ms")) * time.Millisecond) },
			"pause":   func(t *rapid.T) { c.Inject(faults.Pause{Target: faults.On(node.Draw(t, "node"))}) },
			"crash": func(t *rapid.T) {
				id := node.Draw(t, "node")
				c.Crash(id)
				must("Crash", !c.World().Up(id))
			},
			"partition": func(t *rapid.T) {
				id := client.Draw(t, "client")
				c.Partition([]sim.NodeID{n1}, []sim.NodeID{id})
				w := c.World()
				must("Partition", !w.Reachable(n1, id) && w.Reachable(n1, sim.Client(3-id.Ordinal())))
			},
			"skew": func(t *rapid.T) {
				id := node.Draw(t, "node")
				c.Skew(id, -100_000, time.Hour)
				must("Skew", time.Duration(c.World().Wall(id)-sim.WallEpoch).Round(time.Hour) == time.Hour)
			},
			"heal": func(t *rapid.T) {
				c.Heal()
				op := asks.Draw(t, "op")
				done := c.Do(client.Draw(t, "client"), op, time.Minute)
				must("Heal", done.Outcome == history.OK && done.Input == op)
			},
			"": func(t *rapid.T) {
				now := c.World().History()
				for i, o := range seen {
					if o.InvokedAt != now[i].InvokedAt || o.Outcome == history.OK && (o.Output != now[i].Output || o.Returned != now[i].Returned) {
						t.Fatalf("%v has become %v", o, now[i])
					}
				}
				seen = now
			},
		})
	})
}

// The bits that gave a list of faults in an earlier release still give it, in a fail file and in a corpus.
func TestStoredInputsKeepTheirPlans(t *testing.T) {
	want, err := os.ReadFile("testdata/released-plans.txt")
	if err != nil {
		t.Fatal(err)
	}
	h := newSearch(t, Standard(), bullies)
	lists, _ := h.lists(t)
	plans := h.plans(t)
	for i, line := range strings.Split(strings.TrimSpace(string(want)), "\n") {
		random := rand.New(rand.NewPCG(uint64(i), 0))
		var input []byte
		for len(fuzzedPlans(t, lists, input)) < 2 { // a fail file has no more bits than its plan needs
			input = binary.LittleEndian.AppendUint64(input, random.Uint64())
		}
		var ofFailFile faults.Plan
		rapid.MakeFuzz(func(t *rapid.T) { ofFailFile = plans.Draw(t, "plan") })(t, input)
		ofCorpus := fuzzedPlans(t, lists, append(input, make([]byte, 1000)...))[0]
		if ofFailFile.GoString() != line || ofCorpus.GoString() != line {
			t.Errorf("input %d gives\n%#v and\n%#v, want\n%s", i, ofFailFile, ofCorpus, line)
		}
	}
}

func TestGeneratedSeedsAreUniform(t *testing.T) {
	const draws, buckets = 4000, 8
	var low, high [buckets]int
	for i := range draws {
		seed := seeds().Example(i) - 1
		low[seed%buckets]++
		high[seed*buckets>>seedBits]++
	}
	if all := append(low[:], high[:]...); slices.Min(all) < 420 || slices.Max(all) > 580 {
		t.Errorf("the low bits are spread as %v and the high ones as %v, want about 500 each", low, high)
	}
}

// A failure ends as a short list of explicit faults.
func TestShrinking(t *testing.T) {
	testlevel.Costly(t)
	setRapid(t, "nofailfile", "true")
	setRapid(t, "seed", "1000")
	setRapid(t, "checks", "1000")
	for _, p := range plantedBugs() {
		h := begunSearch(t, p.cfg, p.build)
		plans := h.plans(t)
		rapid.Check(&recorder{}, func(t *rapid.T) { h.tryDrawn(t, plans.Draw(t, "plan")) })
		if h.failing == nil {
			t.Fatalf("%s is not found", p.name)
		}
		small := h.reduced(t, h.failing, defaultShrink, time.Hour).plan
		if small.Faults == nil || len(small.Faults) > p.most || h.run(t, small) == nil {
			t.Errorf("%s is shrunk to %#v, want a failure with %d faults at most", p.name, small, p.most)
		}
	}
}

// twoClocks fails if the wall clocks of its clients differ by more than a bound.
func twoClocks(bound time.Duration) func(w *sim.World) {
	return func(w *sim.World) {
		w.AddServer(durable)
		for range 2 {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 20 {
					p.Now()
					p.Sleep(10 * time.Millisecond)
				}
			}))
		}
		w.AddInvariant(sim.Assert("clocks-agree", func(w *sim.World, _ sim.NodeID) error {
			if time.Duration(w.Wall(sim.Client(1))-w.Wall(sim.Client(2))).Abs() > bound {
				return errors.New("they differ")
			}
			return nil
		}))
	}
}

func TestClockSkewReachesItsBoundsAndNoMore(t *testing.T) {
	for _, cfg := range []Config{Standard(), storm} {
		cfg = cfg.WithClockSkew(0, time.Second)
		serversOnly := cfg
		serversOnly.Faults.ClockSkew = false
		if o := Try(cfg, 3, twoClocks(2*time.Second-1)); !o.Failed() {
			t.Errorf("the clocks of seed 3 are not at opposite bounds: %#v", o.Plan)
		}
		for seed := range uint64(100) {
			o := Try(cfg, seed, twoClocks(2*time.Second))
			again, err := Replay(cfg, o.Plan, twoClocks(2*time.Second))
			if err != nil || o.Failed() || again.Hash() != o.Hash() || again.Result.OutsideModel != nil {
				t.Fatalf("%v; its plan gives %v, error %v, and outside the model: %v", o, again, err, again.Result.OutsideModel)
			}
			if o := Try(serversOnly, seed, twoClocks(0)); o.Failed() {
				t.Fatalf("an offset has reached a client without Faults.ClockSkew: %#v", o.Plan)
			}
		}
	}
}

func TestClockJumpsReachClients(t *testing.T) {
	Weaken(t, Config{Seeds: 3}, twoClocks(time.Second)).Want("clock-jumps")
}
