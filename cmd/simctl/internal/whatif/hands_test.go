package whatif

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
)

func TestMovesEditThePlan(t *testing.T) {
	for changes, want := range map[string]string{
		"quiet;crash n1,n2 at 1s;restart n2 at 1.5s":                             "crash 1s+0s, crash 1s+500ms",
		"quiet;pause n1 at 1s;resume n1 at 1s":                                   "pause 1s+1ns",
		"quiet;pause n1 at 1s;crash n1 at 2s":                                    "pause 1s+1s, crash 2s+0s",
		"quiet;split n1 at 1s;split n2 at 2s;heal at 4s":                         "partition 1s+1s, partition 2s+2s",
		"quiet;split n2 at 2s;heal at 4s;extend to 9s;split n1 at 1s":            "partition 1s+1s, partition 2s+2s",
		"quiet;skew n1 rate 2 at 1s;skew n1 rate 0.5 at 2s;skew n1 rate 1 at 4s": "clock_drift 1s+1s, clock_drift 2s+2s",
		"quiet;extend to 80s;skew c1 step -1s at 75s":                            "clock_step 1m15s+0s",
		"heal at 600ms": "partition 500ms+100ms",
		"heal at 600ms;against split-brain-quorum": "partition 500ms+100ms",
	} {
		run := must(t, strings.Split(changes, ";")...)
		var got []string
		for _, e := range run.Plan.Faults {
			got = append(got, fmt.Sprintf("%s %v+%v", e.Fault.Kind(), time.Duration(e.At), e.For))
		}
		if strings.Join(got, ", ") != want || len(run.Result.Unapplied) > 0 {
			t.Errorf("%s: %q, not applied: %v; want %s", changes, got, run.Result.Unapplied, want)
		}
	}
}

func TestRequestsBeginAtTrueTimes(t *testing.T) {
	run := must(t, "quiet", "request c1 get: {key: x} at 3s", "request c1 put: {key: x, value: red} at 2s", "skew c1 rate 0.3 at 1s")
	var got []string
	for _, op := range run.Result.Operations {
		got = append(got, fmt.Sprint(op.InvokedAt.Truncate(time.Microsecond), " ", op))
	}
	if want := []string{`2s c1#1 put(x,"red") -> ok`, `3s c1#2 get(x) -> "red"`}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMovesOnTimersRequestsAndMessages(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "split-brain")
	quiet := with(t, begin(t, s, 1), "quiet")
	const ms, beat = sim.Time(time.Millisecond), "n1>n2 primary.Heartbeat 3"
	sent := moves.FindMessage(quiet.run.Result.Trace, beat)
	inFlight := fmt.Sprint(" at ", sent.At+1)
	fired := func(r sim.Record) bool { return r.Kind == sim.KindTimer && r.Node == sim.Server(2) && r.At == 1010*ms }
	control := with(t, quiet, "request c1 get: {key: x} at 1s")
	for move, effect := range map[string]func(sim.Record) bool{
		"fire n2 at 1010ms":                    fired,
		"fire n2 beatDue at 1010ms":            fired,
		"request c1 to n5 get: {key: x} at 1s": func(r sim.Record) bool { return r.Node == sim.Client(1) && r.Peer == sim.Server(5) && r.At == 1000*ms },
		"drop " + beat + inFlight:              func(r sim.Record) bool { return r.Seq == sent.Seq && r.Fate == sim.Lost },
		"delay " + beat + " by 7ms" + inFlight: func(r sim.Record) bool { return r.Cause == sent.Seq && r.At == sent.Due+7*ms },
	} {
		b := with(t, quiet, move)
		if !slices.ContainsFunc(b.run.Result.Trace.Records(), effect) || slices.ContainsFunc(control.run.Result.Trace.Records(), effect) {
			t.Errorf("%s has no effect, or the run has it without the move", move)
		}
		replays(t, b)
	}
}

func TestARequestToAServerThatTheClientNeverAsksIsRefused(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "twopc-blocking")
	_, err := with(t, begin(t, s, 1), "quiet").With("request c1 to n2 audit: [a1] at 1s")
	if err == nil || !strings.Contains(err.Error(), "send it to n1") {
		t.Errorf("got %v, want a refusal that names the coordinator", err)
	}
}

func TestAWriteIsAcknowledgedWhenItsClientHasTheReply(t *testing.T) {
	const written = "quiet;split n1 at 500ms;request c1 to n2 put: {key: x, value: red} at 900ms;"
	const reply = "n2>c1 kv.Reply 1"
	for changes, lost := range map[string]bool{
		"heal at 1s": true,
		"drop " + reply + " at 920ms;heal at 921ms":           false,
		"crash c1 at 905ms;heal at 1s":                        false,
		"delay " + reply + " by 200ms at 920ms;heal at 921ms": true, // it arrives after the loss
		"delay " + reply + " by 2s at 920ms;heal at 921ms":    false,
	} {
		s, _ := scenarios.Find(scenarios.All(), "split-brain")
		b := begin(t, s, 1)
		for change := range strings.SplitSeq(written+changes, ";") {
			b = with(t, b, change)
		}
		for _, version := range []int{0, semantics.Current} {
			plan := b.Plan()
			plan.Semantics = version
			again, err := s.Run(plan, scenarios.Options{})
			if err != nil {
				t.Fatal(err)
			}
			got := slices.ContainsFunc(again.Result.Findings, func(f run.Finding) bool { return f.Property == "acknowledged-writes-kept" })
			if got != lost {
				t.Errorf("%s, semantics %d: a write is lost: %t, want %t", changes, version, got, lost)
			}
		}
	}
}

// A property is violated even if no client reads the damage.
func TestUnobservedLossesViolateTheirProperties(t *testing.T) {
	const transfer = "request c1 transfer: {a1: -30, a2: 30} at 100ms;"
	const put = "request c1 put: {key: x, value: red} at 100ms;"
	for _, c := range []struct {
		scenario, property, changes string
		violated                    bool
	}{
		{"twopc-naive-prepare", "money-conserved", transfer + "crash n2 at 110100us;restart n2 at 410ms", true},
		{"twopc-naive-prepare", "money-conserved", transfer + "crash n2 at 300ms;restart n2 at 410ms", false},
		{"twopc-naive-decision", "money-conserved", transfer + "crash n2 at 110100us;restart n2 at 410ms", false},
		{"split-brain", "acknowledged-writes-kept", put + "crash n1,n2,n3,n4,n5 at 1s", true},
		{"split-brain", "acknowledged-writes-kept", put + "crash n2,n3,n4,n5 at 1s", false},
		{"split-brain", "acknowledged-writes-kept", "crash n5 at 0s;" + put + "request c2 append: {key: x, value: dish} at 1s;request c1 delete: {key: x} at 2s", false},
	} {
		s, _ := scenarios.Find(scenarios.All(), c.scenario)
		b := with(t, begin(t, s, 1), "quiet")
		for change := range strings.SplitSeq(c.changes, ";") {
			b = with(t, b, change)
		}
		violated := false
		for _, f := range b.run.Result.Findings {
			violated = violated || f.Property == c.property
		}
		if violated != c.violated {
			t.Errorf("%s, %s: %s is violated: %t, want %t", c.scenario, c.changes, c.property, violated, c.violated)
		}
	}
}

func TestBadMoves(t *testing.T) {
	for changes, want := range map[string]string{
		"crash n1":                                     "want crash n1,n2 at 2s",
		"crash at 1s":                                  "want crash",
		"heal n1 at 1s":                                "want heal at",
		"crash n1 at 1":                                "is not a time",
		"crash x at 1s":                                "is not a node",
		"crash n1,n1 at 1s":                            "listed twice",
		"crash n9 at 1s":                               "there is no node n9",
		"crash n1 at 1m":                               "extend to",
		"crash n1 at 2s;crash n1 at 1s":                `conflicts with the later move "crash n1 at 2s"`,
		"restart n1 at 1s":                             "n1 is not crashed",
		"heal at 3s":                                   "no fault at that time",
		"skew n1 rate NaN at 1s":                       "is not a rate",
		"skew n1 step 0s at 1s":                        "is not a step",
		"request c1 get: {key: x} at 1s":               `begin with "quiet"`,
		"quiet;request c1 fly: {} at 1s":               "no operation called",
		"quiet;request n1 get: {} at 1s":               "want request c1",
		"fire n1 nap at 1s":                            "n1 has no armed timer nap",
		"crash n1 at 1s;fire n1 at 2s":                 "n1 has no armed timer",
		"quiet;request c1 to n9 get: {key: x} at 1s":   "there is no server n9",
		"quiet;request c1 to n1 at 1s":                 "want request c1",
		"drop n1>n2 primary.Heartbeat 1 at 1s":         "the message arrives at",
		"drop n1>n2 Nothing 1 at 1s":                   "sends no message",
		"delay n1>n2 primary.Heartbeat 1 at 0s":        "want delay",
		"delay n1>n2 primary.Heartbeat 1 by -1s at 0s": "is not a delay",
		"extend to 1h":                                 "at most",
		"against raft n1":                              "does not rename",
	} {
		if _, err := follow(strings.Split(changes, ";")...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", changes, err, want)
		}
	}
}

// A client that acts when its list is empty behaves differently before a new request.
func TestAMoveThatChangesThePastIsRefused(t *testing.T) {
	builtIn, _ := scenarios.Find(scenarios.All(), "split-brain")
	own := *builtIn
	own.Build = func(b *scenarios.Build) {
		builtIn.Build(b)
		b.World.AddClient(sim.Go(func(p *sim.Proc) {
			if b.Workload != nil && len(b.Workload.Calls) == 0 {
				p.Logf("nothing to do")
			}
		}))
	}
	b := with(t, begin(t, &own, 1), "quiet")
	with(t, b, "crash n1 at 1s")
	_, err := b.With("request c1 get: {key: x} at 1s")
	if err == nil || !strings.Contains(err.Error(), "would change what came before") {
		t.Errorf("got %v, want a refusal", err)
	}
}

func begin(t *testing.T, s *scenarios.Scenario, seed uint64) *Branch {
	t.Helper()
	b, err := Start([]*scenarios.Scenario{s}, Origin{Scenario: s.Name, Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func with(t *testing.T, b *Branch, change string) *Branch {
	t.Helper()
	next, err := b.With(change)
	if err == nil {
		_, err = next.Run()
	}
	if err != nil {
		t.Fatalf("after %q: %v", b.Path.Changes, err)
	}
	return next
}

// With refuses a move that changes the past, so it is enough that none is refused.
func TestSweepMovesKeepThePastInEveryScenario(t *testing.T) {
	sample := []string{"split-brain", "twopc-blocking", "lock", "raft", "redlock", "mvcc", "3pc", "lock-naive-put"}
	for _, name := range testlevel.Pick(t, sample[:3], sample, engine.Names(scenarios.All())) {
		s, _ := scenarios.Find(scenarios.All(), name)
		t.Run(s.Name, func(t *testing.T) {
			b := begin(t, s, 1)
			endOwnFaults(t, b)
			b = with(t, b, "quiet")
			random := rand.New(rand.NewPCG(uint64(len(name)), uint64(name[0])))
			var at sim.Time
			for _, move := range randomMoves(t, b, random) {
				at += sim.Time(random.Int64N(int64(400 * time.Millisecond)))
				if at < b.run.Result.End { // a panic may have ended it
					b = with(t, b, fmt.Sprintf("%s at %v", move, at))
				}
			}
			replays(t, b)
		})
	}
}

// endOwnFaults ends the scenario's first fault of each kind halfway.
func endOwnFaults(t *testing.T, b *Branch) {
	r := b.run.Result
	verbs := map[string]string{"crash": "restart", "pause": "resume", "partition": "heal", "isolate": "heal"}
	for _, f := range r.Trace.Struck {
		healed := healedAt(r.Trace, f.Fault)
		move := verbs[f.Kind]
		if move == "" || healed == 0 || healed >= moves.FaultPhase(r).To {
			continue
		}
		delete(verbs, f.Kind)
		if move != "heal" {
			move += " " + strings.ReplaceAll(strings.Trim(fmt.Sprint(f.Nodes), "[]"), " ", ",")
		}
		at := (r.Trace.At(f.Fault).At + healed) / 2
		next := with(t, b, fmt.Sprintf("%s at %v", move, at))
		if got := healedAt(next.run.Result.Trace, f.Fault); got != at {
			t.Errorf("%s at %v: the fault ends at %v", move, at, got)
		}
	}
}

func healedAt(trace *sim.Trace, fault uint64) sim.Time {
	for _, r := range trace.Records() {
		if r.Kind == sim.KindHeal && r.Cause == fault {
			return r.At
		}
	}
	return 0
}

func randomMoves(t *testing.T, b *Branch, random *rand.Rand) []string {
	nodes := moves.Nodes(b.run.Result)
	var all []string
	for _, pair := range []string{"crash N;restart N", "pause N;resume N", "split N;heal", "skew N rate 1.5;skew N step 1s"} {
		node := nodes[random.IntN(len(nodes))]
		all = append(all, strings.Split(strings.ReplaceAll(pair, "N", node.String()), ";")...)
	}
	if b.plan.Workload == nil {
		return all
	}
	listed, _, err := b.Scenario.ListOperations(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}})
	if err != nil {
		t.Fatal(err)
	}
	examples, err := moves.Examples(listed)
	if err != nil || len(examples) == 0 {
		t.Fatalf("no example of a request: %v", err)
	}
	for _, example := range examples[:min(2, len(examples))] {
		all = slices.Insert(all, random.IntN(len(all)), "request c1 "+example)
	}
	return all
}

func replays(t *testing.T, b *Branch) {
	want := b.run.Result
	text, err := planfile.Encode(want.Recorded())
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.DecodeFor("saved", text, func(string) ops.Vocabulary { return b.Scenario.Operations })
	if err != nil {
		t.Fatal(err)
	}
	got, err := b.Scenario.Run(plan, scenarios.Options{})
	if err != nil || got.Result.Hash != want.Hash || got.Result.Verdict() != want.Verdict() {
		t.Errorf("the saved plan gives another run: %v\n%s", err, text)
	}
}

func TestAgainstJudgesByTheCurrentRules(t *testing.T) {
	const changes = "scenario split-brain-quorum;quiet;against split-brain;split n1 at 500ms;" +
		"request c1 to n2 put: {key: x, value: red} at 900ms;crash c1 at 905ms;heal at 1s"
	r := must(t, strings.Split(changes, ";")...)
	if r.Plan.Semantics != faults.Semantics {
		t.Errorf("got semantics %d, want %d", r.Plan.Semantics, faults.Semantics)
	}
	if slices.ContainsFunc(r.Result.Findings, func(f run.Finding) bool { return f.Property == "acknowledged-writes-kept" }) {
		t.Error("a write counts as acknowledged, although its client has crashed before the reply")
	}
}
