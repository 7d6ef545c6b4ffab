package whatif

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
	"distsim/sim"
)

// follow changes a split brain whose clients are done before the split.
func follow(changes ...string) (*scenarios.Run, error) {
	b, err := Start(scenarios.All(), Origin{Scenario: "split-brain", Seed: 1, Set: []string{"ops=20"}})
	for _, change := range changes {
		if err == nil {
			b, err = b.With(change)
		}
	}
	if err != nil {
		return nil, err
	}
	return b.Run()
}

func must(t *testing.T, changes ...string) *scenarios.Run {
	t.Helper()
	run, err := follow(changes...)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func TestChangesTurnTheVerdict(t *testing.T) {
	const brink, beat = "fault 1 for 120ms,lose n2>n3 primary.Heartbeat 14", " n1>n3 primary.Heartbeat 14"
	for changes, want := range map[string]string{
		"fault 1 for 1ms,fault 1 for ever":                "violated",
		"fault 1 at 1s":                                   "violated",
		"without fault 1":                                 "holds",
		"without faults":                                  "holds",
		"scenario split-brain-quorum":                     "holds",
		"scenario split-brain,set ops=20,without fault 1": "holds",
		"fault 1 for 200ms":                               "violated",
		"fault 1 for 200ms,deliver" + beat:                "holds",
		brink:                                             "holds",
		brink + ",drop" + beat:                            "violated",
		brink + ",lose" + beat:                            "violated",
		brink + ",lose" + beat + ",deliver" + beat:        "holds",
		brink + ",delay" + beat + " by 30ms":              "holds",
		brink + ",delay" + beat + " by 30ms,delay" + beat + " by 30ms": "violated",
	} {
		if r := must(t, strings.Split(changes, ",")...).Result; r.Verdict().String() != want || len(r.Unapplied) > 0 {
			t.Errorf("%s: %v, not applied: %v; want %s", changes, r.Verdict(), r.Unapplied, want)
		}
	}
}

// A knob makes the faults anew, unless they were edited; set never does.
func TestKnobs(t *testing.T) {
	for changes, want := range map[string]time.Duration{
		"turn partition=1s": time.Second, "set partition=1s": 2 * time.Second, "fault 1 for 3s,turn partition=1s": 3 * time.Second,
	} {
		if got := must(t, strings.Split(changes, ",")...).Plan.Faults[0].For; got != want {
			t.Errorf("%s: the split lasts %v, want %v", changes, got, want)
		}
	}
}

func TestReseedKeepsThePast(t *testing.T) {
	const change = "reseed at 720ms salt 1"
	anew := must(t, change).Result
	d := sim.Diverge(must(t).Result.Trace, anew.Trace)
	if d.Same || d.A.At != sim.Time(750*time.Millisecond) {
		t.Errorf("the runs part at %+v, want the next heartbeat", d.A)
	}
	if must(t, "reseed at 0s salt 2", change).Result.Hash != anew.Hash {
		t.Error("an earlier reseed has left a trace")
	}
}

// Shrinking must not tighten the bound that defines the property.
func TestExplainKeepsDurations(t *testing.T) {
	testlevel.Costly(t)
	b, err := Start(scenarios.All(), Origin{Scenario: "twopc-timeout", Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	why, err := b.Explain("in-doubt-bounded")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(why.Detail, "more than 4s") || why.Size.Operations > 10 {
		t.Errorf("%q after %d operations, want the bound of 4s in a shrunk run", why.Detail, why.Size.Operations)
	}
}

func TestBadChanges(t *testing.T) {
	for change, want := range map[string]string{
		"":                                       "unknown change",
		"fault 1 for 100":                        "want a number with a unit",
		"fault 1 for 0s":                         "cannot last 0s",
		"fault 1 at -1s":                         "is not a duration",
		"fault 1 at 1s for 2s":                   "want fault 1 for",
		"without fault 0":                        "the run has 1",
		"turn nodes":                             "want NAME=VALUE",
		"turn nodse=3":                           `did you mean "nodes"`,
		"lose n1>n3 Heartbeat 1":                 "no such message",
		"lose n1>n3 primary.Heartbeat 12":        "is already lost (cut)",
		"deliver n1>n3 primary.Heartbeat 1":      "this one is: delivered",
		"delay n1>n3 primary.Heartbeat 1":        "by 50ms",
		"delay n1>n3 primary.Heartbeat 12 by 1s": "deliver it first",
		"reseed at 1h salt 1":                    "the run ends at",
	} {
		if _, err := follow(change); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", change, err, want)
		}
	}
}
