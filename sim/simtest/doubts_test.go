package simtest

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/self"
	"distsim/sim"
)

// deaf ignores every write.
type deaf struct{ memory }

func (d *deaf) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if op, ok := m.(ask); !ok || op.Access == spec.Read {
		d.memory.Step(env, from, m)
	}
}

// bricked never answers once it has restarted with data.
type bricked struct {
	memory
	dead bool
}

func (b *bricked) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if _, boots := m.(sim.Boot); boots {
		b.dead = env.File("value").Size() > 0
	}
	if !b.dead {
		b.memory.Step(env, from, m)
	}
}

// acceptingDoubts is storm with the doubts of a variable.
func acceptingDoubts() Config {
	cfg := storm
	cfg.Accept = strings.Fields(strings.ReplaceAll(os.Getenv("ACCEPT"), ",", " "))
	return cfg
}

// doubtful are worthless tests, by the name of their doubt.
var doubtful = map[string]func(*Config) func(*testing.T, *sim.World){
	"checker-cannot-fail": func(*Config) func(*testing.T, *sim.World) { return serve(func() sim.Node { return &deaf{} }) },
	"never-served-again": func(*Config) func(*testing.T, *sim.World) {
		return func(_ *testing.T, w *sim.World) {
			w.AddServer(func() sim.Node { return &bricked{memory: memory{durable: true}} })
			addReader(w, 10)
		}
	},
	"no-checker": func(cfg *Config) func(*testing.T, *sim.World) {
		cfg.Judge = nil
		return serve(forgetful)
	},
	"shared-memory": func(cfg *Config) func(*testing.T, *sim.World) {
		cfg.Faults, cfg.Chaos = Standard().Without("duplicate").Faults, 0
		cfg.Adapt = true
		return func(t *testing.T, w *sim.World) {
			same := &memory{}
			serve(func() sim.Node { return same })(t, w)
		}
	},
	"unfinished-clients": func(cfg *Config) func(*testing.T, *sim.World) {
		return func(t *testing.T, w *sim.World) {
			serve(durable)(t, w)
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(100 * time.Hour) }))
		}
	},
	"no-faults": func(cfg *Config) func(*testing.T, *sim.World) {
		cfg.Faults.Kinds = []faults.Kind{"sync_fail"}
		return serve(forgetful)
	},
	"bad-recording": func(cfg *Config) func(*testing.T, *sim.World) {
		cfg.Live = &Live{Servers: 1, Bound: time.Second, Probe: func(p *sim.Proc) { p.Invoke(p.NextOp(), ask{Access: spec.Write, Value: 9}).OK(answer{OK: true}) }}
		return serve(durable)
	},
	"skipped-runs": func(*Config) func(*testing.T, *sim.World) {
		return func(t *testing.T, _ *sim.World) { t.Skip("not today") }
	},
}

func init() {
	for name, test := range doubtful {
		properties["doubtful "+name] = func(t *testing.T) {
			cfg := acceptingDoubts()
			build := test(&cfg)
			cfg.Parallel = os.Getenv("PARALLEL") != ""
			if os.Getenv("RAPID_CHECKS") != "" {
				Check(t, cfg, func(w *sim.World) { build(t, w) })
			} else {
				Run(t, cfg, build)
			}
		}
	}
	properties["mostly idle inputs"] = func(t *testing.T) {
		CheckWith(t, storm, rapid.ByteRange(0, 3), func(w *sim.World, n byte) {
			w.AddServer(durable)
			addReader(w, n/3*3)
		})
	}
	late := bolt()
	late.Chaos, late.Script[0].At = 10*time.Second, sim.Time(5*time.Second)
	systems["late crash"] = system{cfg: late, build: func(t *testing.T, w *sim.World) {
		serve(forgetful)(t, w)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(6 * time.Second) }))
	}}
	early := bolt()
	early.Chaos, early.Script[0].At, early.Script[0].For = 10*time.Second, sim.Time(time.Second), time.Second
	systems["clients that give up"] = system{cfg: early, build: func(t *testing.T, w *sim.World) {
		serve(forgetful)(t, w)
		w.AddClient(sim.Go(func(p *sim.Proc) {
			p.Sleep(1100 * time.Millisecond)
			p.Invoke(p.NextOp(), ask{Access: spec.Read}).Unknown("timeout")
		}))
	}}
	unjudged := calm()
	unjudged.Judge = nil
	systems["unjudged when fuzzed"] = system{cfg: unjudged, build: serve(durable), fuzz: true}
	systems["lacks a field"] = system{cfg: calm(), build: func(t *testing.T, w *sim.World) {
		serve(durable)(t, w)
		w.AddInvariant(sim.OneLeaderPerTerm("term"))
	}}
	systems["wrong only in the sample"] = system{cfg: calm(), build: func(t *testing.T, w *sim.World) {
		serve(func() sim.Node { return &deaf{memory{value: 77 * byte(w.Seed()/30)}} })(t, w)
	}}
}

func TestAWorthlessTestFailsUnlessItAcceptsItsDoubt(t *testing.T) {
	for name := range doubtful {
		t.Run(name, func(t *testing.T) {
			m, system := newModule(t), "doubtful "+name
			write(t, filepath.Join(m.dir, "go.mod"), "module "+self.Prefix+"sim/simtest\n") // only the nodes of the tested package are watched
			advice := `If that is intended, add "` + name + `" to Config.Accept.`
			ways := []string{"", "SIM_SEEDS=10", "PARALLEL=1", "RAPID_CHECKS=20 RAPID_SEED=1"}
			if name == "skipped-runs" { // under rapid, its t is that of the whole test
				ways = ways[:3]
			}
			for _, env := range ways {
				m.fails(t, system, env, advice, "(see above) after ")
			}
			m.passes(t, system, "ACCEPT="+name, "accepted    "+name+": ")
		})
	}
}

func TestAFaultAfterTheLastAnswerTestsNothing(t *testing.T) {
	for _, system := range []string{"late crash", "clients that give up"} {
		newModule(t).fails(t, system, "", "no fault took effect before the last operation that got an answer", "20 crashes")
	}
}

func TestAFaultPhaseNeedsAUnit(t *testing.T) {
	cfg := Standard()
	for chaos, isWrong := range map[time.Duration]bool{500: true, 500 * time.Millisecond: false} {
		if cfg.Chaos = chaos; cfg.ignored().Has(doubt.UnusedSetting) != isWrong {
			t.Errorf("Chaos %v: got the doubts %v", chaos, cfg.ignored())
		}
	}
}

func TestADiscardedOptionIsAnError(t *testing.T) {
	m := newModule(t)
	write(t, filepath.Join(m.dir, "a_test.go"), `package a
func kept() {
	cfg = cfg.WithClockSkew(1, 1); builder.WithClockSkew(1); simtest.Run(t, cfg, build)
}
func lost() {
	cfg.WithClockSkew(1, 1); simtest.Run(t, cfg, build)
}
`)
	t.Chdir(m.dir)
	if got := discardedOptions(runtime.Frame{File: "/src/a_test.go", Line: 3}); len(got) != 0 {
		t.Errorf("an assigned result: got %v", got)
	}
	if got := discardedOptions(runtime.Frame{File: "/src/a_test.go", Line: 6}); len(got) != 1 || !strings.Contains(got[0].Text, "a_test.go:6") {
		t.Errorf("a discarded result: got %v, want a doubt about line 6", got)
	}
}

func TestOneSeedGetsNoVerdictAboutCoverage(t *testing.T) {
	for _, name := range []string{"checker-cannot-fail", "never-served-again", "unfinished-clients", "no-faults"} {
		newModule(t).passes(t, "doubtful "+name, "SIM_SEED=1")
	}
	newModule(t).fails(t, "doubtful no-checker", "SIM_SEED=1", "ERROR")
}

func TestFixedSeedsDispelADoubtOfFewRuns(t *testing.T) {
	sampled := 0
	for _, env := range []string{"SIM_SEEDS=5", "SIM_SEEDS=11-15", "SIM_SEEDS=21-25", "RAPID_CHECKS=1 RAPID_SEED=1", "RAPID_CHECKS=1 RAPID_SEED=2"} {
		sampled += strings.Count(newModule(t).passes(t, "mostly idle inputs", env), "--- PASS: TestInChild/sample ")
	}
	if sampled == 0 {
		t.Error("no hunt has needed the sample")
	}
}

func TestAViolationInTheSampleIsReported(t *testing.T) {
	newModule(t).fails(t, "wrong only in the sample", "SIM_SHRINK=0", "--- FAIL: TestInChild/sample/seed-30", "(linearizable)", "FAIL (see above)")
}

func TestAnInvariantThatCannotReadAViewIsAnError(t *testing.T) {
	out := newModule(t).fails(t, "lacks a field", "", `the invariant one-leader-per-term cannot be checked: n1 shows no text field "role"`, "ERROR (see above)")
	if strings.Contains(out, ".yaml") {
		t.Errorf("it has saved a plan:\n%s", out)
	}
}

func TestEachFuzzedInputReportsAnErrorOfTheSetUp(t *testing.T) {
	newModule(t).fails(t, "unjudged when fuzzed", "", "--- FAIL: FuzzInChild/seed#0", "no checker reads them")
}

func TestAcceptNeedsTheNameOfADoubt(t *testing.T) {
	newModule(t).fails(t, "doubtful no-checker", "ACCEPT=no-judge", `Config.Accept: no doubt has the name "no-judge"`, "no-checker")
}
