//go:build linux && (amd64 || arm64)

package withguests

import (
	"bytes"
	"compress/flate"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/describe/transcript"
	"distsim/internal/dev/reporttest"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/simtest"
)

func config() simtest.Config {
	return simtest.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 2*time.Millisecond)}, Judge: simtest.Linearizable(spec.KV())}
}

func pair(how, value string) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(server.Node(how))
		w.AddClient(client.Node(value))
	}
}

// replay runs seed 1 with some faults, and skips the test where guests cannot run.
func replay(t *testing.T, cfg simtest.Config, build func(*sim.World), list ...faults.Entry) *simtest.Outcome {
	t.Helper()
	o, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Seed: 1, Faults: append([]faults.Entry{}, list...)}, build)
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return o
}

// check wants a text to have some parts, and to lack those that begin with !.
func check(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if absent, ok := strings.CutPrefix(part, "!"); ok && strings.Contains(text, absent) {
			t.Errorf("%q is in:\n%s", absent, text)
		} else if !ok && !strings.Contains(text, part) {
			t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}

func TestFailuresShowTheStackOfTheGuest(t *testing.T) {
	for property, headline := range map[string]string{
		"panic": "n1 panics: out of luck", "exit": "n1 exits", "deadlock": "n1 is deadlocked", "hang": "n1 is in a busy loop",
	} {
		t.Run(property, func(t *testing.T) {
			cfg := config()
			cfg.Records = true
			if property == "hang" {
				cfg.Hang = 200 * time.Millisecond
			}
			o := replay(t, cfg, pair(property, "v"))
			check(t, o.Report(), property+" violated", "withguests.misbehave", "!internal/host", "!tcp.Ack", "!guest.timer")
			var told strings.Builder
			if err := o.Result.Stories()[0].WriteText(&told, 0); err != nil {
				t.Fatal(err)
			}
			check(t, told.String(), headline+"\n")
			check(t, pageOf(t, o.Result), "withguests.misbehave")
			if story.Promise(property) == "" {
				t.Errorf("the property %s has no description", property)
			}
		})
	}
}

func pageOf(t *testing.T, r *run.Result) string {
	t.Helper()
	packed, err := page.Pack(page.Run{Result: r})
	if err != nil {
		t.Fatal(err)
	}
	data, err := io.ReadAll(flate.NewReader(bytes.NewReader(packed)))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestRunThatDoesNotRepeatShowsTheBytes(t *testing.T) {
	runs := 0
	o := replay(t, config(), func(w *sim.World) {
		runs++
		pair("exit", fmt.Sprint(strings.Repeat("x", 100), runs))(w) // beyond what a record shows
	})
	check(t, o.Findings[0].String(), "deterministic violated", "c1 sends different bytes", `x2\n" | …"x`)
}

func TestTranscriptNamesOnlyCertainAnswers(t *testing.T) {
	cfg := config()
	cfg.Records = true
	o := replay(t, cfg, func(w *sim.World) {
		w.AddServer(server.Node("well"))
		w.AddServer(server.Node("well"))
		w.AddClient(relay.Node())
	})
	var text strings.Builder
	if err := transcript.Prose(&text, o.World.Trace(), transcript.Options{}); err != nil || o.Failed() {
		t.Fatal(err, o)
	}
	check(t, text.String(), `put(b,"2") -> ok via n2`, `put(a,"1") -> ok`+"\n", "n1 logs: ", "packets without data", "!Syn", "!Ack")
}

func TestFailureIsShrunkAndExplainedWithinItsBudget(t *testing.T) {
	const budget = 700_000
	n1, ms := faults.On(sim.Server(1)), sim.Time(time.Millisecond)
	cfg, build, spent := config(), pair("well", "first"), uint64(0)
	failed := replay(t, cfg, build,
		faults.Entry{At: 20 * ms, For: 10 * time.Millisecond, Fault: faults.Pause{Target: n1}},
		faults.Entry{At: 350 * ms, For: 10 * time.Millisecond, Fault: faults.Crash{Target: n1, Model: sim.LoseAll}})
	system := run.System{World: sim.Config{Net: cfg.Net}, Chaos: 10 * time.Second, Quiet: 10 * time.Second, Build: func(s *run.Setup) {
		build(s.World)
		s.Judge = func() ([]checker.Result, error) { return cfg.Judge(s.World.History()) }
	}}
	subject := reduce.Subject{Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := system.Run(plan, o)
		if err == nil {
			spent += r.GuestWork
		}
		return r, err
	}}
	failed.Result.OutsideModel, failed.Result.Bounds = errors.New("the system has no model"), faults.Bounds{}
	f, err := analysis.Run(subject, failed.Result, analysis.Options{Property: "linearizable",
		Explain: true, Rank: true, Shrink: analysis.FewFaults, Budget: analysis.Budget{Search: budget, Later: budget}})
	if err != nil {
		t.Fatal(err)
	}
	if spent < 2*budget || spent > 4*budget {
		t.Errorf("the guests did %d of work, want about %d", spent, 3*budget)
	}
	if size := f.Search.Size(); size.Faults != 1 || f.Why.Unusual == nil {
		t.Errorf("got %v and the unusual steps %v, want 1 fault and a ranking", size, f.Why.Unusual)
	}
	if !slices.ContainsFunc(f.Why.Steps, func(s counterfactual.Step) bool { return s.Without == counterfactual.Needed }) {
		t.Error("no event is needed, want the crash")
	}
	var text strings.Builder
	if err := f.Why.WriteText(&text, 1000); err != nil {
		t.Fatal(err)
	}
	unshrunk, err := reporttest.Analyze(subject, failed.Plan, analysis.Options{Property: "linearizable", Explain: true, TextOnly: true, Budget: analysis.Budget{Later: 1}})
	if err != nil || unshrunk.Why.Runs > 4 || !strings.Contains(unshrunk.Why.Tested, "the fault (!) is enough") {
		t.Errorf("without a budget, the explanation is %+v; want its 2 faults tested by at most 4 reruns; %v", unshrunk, err)
	}
	check(t, text.String(), "the fault (!) is enough", "n1 receives from c1: put first (the reply arrives: first", "n1 logs: storing first\n", `put(k,"first") = ok (via n1)`, "n1 crashes", "!Ack", "!timer")
}

func TestRerunsEndAtACertainViolation(t *testing.T) {
	crash := faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}
	cfg, build := config(), pair("well", "first")
	plan := replay(t, cfg, build, faults.Entry{At: sim.Time(350 * time.Millisecond), For: 10 * time.Millisecond, Fault: crash}).Plan
	system := run.System{World: sim.Config{Net: cfg.Net}, Chaos: 10 * time.Second, Quiet: 10 * time.Second, Build: func(s *run.Setup) {
		build(s.World)
		s.Judge = func() ([]checker.Result, error) { return cfg.Judge(s.World.History()) }
		s.World.AddInvariant(sim.Assert("one-boot", func(w *sim.World, _ sim.NodeID) error {
			if w.Incarnation(sim.Server(1)) > 1 {
				return errors.New("n1 has restarted")
			}
			return nil
		}))
	}}
	for _, property := range []string{"linearizable", "one-boot"} {
		var phases []int // of the runs that fail
		subject := reduce.Subject{Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
			r, err := system.Run(plan, o)
			if err == nil && slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == property }) {
				phases = append(phases, len(r.Phases))
			}
			return r, err
		}}
		failed, err := system.Run(plan, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		f, err := analysis.Run(subject, failed, analysis.Options{
			Property: property, Shrink: analysis.AsItIs, Explain: true, NoRates: true, Certify: true, Budget: analysis.Budget{Later: 200_000},
		})
		if err != nil {
			t.Fatal(err)
		}
		if len(phases) < 2 || phases[0] < 2 || slices.Max(phases[1:]) > 1 {
			t.Errorf("the runs that violate %s have %v phases, want all in the first and one in each rerun", property, phases)
		}
		if f.Why.Seeds.Of > 0 || f.Why.Steps[0].Futures != nil {
			t.Errorf("%s: got fail rates, want none", property)
		}
	}
}
