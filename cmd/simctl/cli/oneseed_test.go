package cli_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim"
)

// traceHash is that of the run that a command prints as JSON.
func traceHash(t *testing.T, args ...string) string {
	t.Helper()
	r := simctl(t, append(args, "--json")...)
	var report struct {
		Hash string `json:"trace_hash"`
	}
	if err := json.Unmarshal([]byte(r.stdout), &report); err != nil || report.Hash == "" {
		t.Fatalf("%v: no trace hash (%v)\n%s", args, err, r.stderr)
	}
	return report.Hash
}

// hunted is the report of a seed in a hunt. The scenario's own properties stay, and one that every run violates makes
// the hunt keep the report.
func hunted(t *testing.T, s *scenarios.Scenario, seed uint64, drawn bool) *scenarios.Report {
	t.Helper()
	failing := *s
	failing.Judge = func(scenarios.Values, *sim.World) ([]checker.Result, error) {
		return []checker.Result{{Property: "kept", Verdict: checker.Violated}}, nil
	}
	rep, err := (&engine.Hunt{Scenario: &failing, From: seed, To: seed, Workers: 1, Drawn: drawn, Declared: 1}).Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	found := append(rep.Failures, rep.Seen...)
	if len(found) == 0 {
		t.Fatalf("the hunt of seed %d has kept no run", seed)
	}
	return found[0].Report
}

// The law: for every scenario, a hunt's run of a seed has the trace hash of that seed's replay.
func TestSweepASeedNamesOneRun(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range testlevel.Cases(t, 4, scenarios.All()) {
		for seed := uint64(1); seed <= testlevel.Pick[uint64](t, 2, 2, 8); seed++ {
			if got, want := traceHash(t, "replay", s.Name, "--seed", fmt.Sprint(seed)), hunted(t, s, seed, true).TraceHash; got != want {
				t.Errorf("%s, seed %d: the replay has the hash %s, and the hunt's run %s", s.Name, seed, got, want)
			}
		}
	}
}

// Seed 9 of raft-joint-naive fails only with its drawn parameters.
func TestEveryCommandGivesASeedTheRunOfAHunt(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "raft-joint-naive")
	drawn, plain := hunted(t, s, 9, true), hunted(t, s, 9, false)
	if drawn.TraceHash == plain.TraceHash {
		t.Fatal("seed 9 has one run for both shapes")
	}
	for line, want := range map[string]*scenarios.Report{
		"run raft-joint-naive --seed 9":                     drawn,
		"run raft-joint-naive --seed 9 --check-determinism": drawn,
		"run raft-joint-naive --seed 9 --shape default":     plain,
		strings.TrimPrefix(drawn.Replay, "simctl "):         drawn,
		strings.TrimPrefix(plain.Replay, "simctl "):         plain,
	} {
		if got := traceHash(t, strings.Fields(line)...); got != want.TraceHash {
			t.Errorf("%s: got the hash %s, want %s", line, got, want.TraceHash)
		}
	}
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	firstFault := func(flags ...string) string {
		in.run(append([]string{"run", "raft-joint-naive", "--seed", "9", "--out", "p.yaml"}, flags...)...)
		plan, err := planfile.Read(filepath.Join(in.dir, "p.yaml"))
		in.do(err)
		return plan.Faults[0].String()
	}
	if got, want := firstFault("--list-operations"), firstFault(); got != want {
		t.Errorf("with --list-operations the first fault is %s, want %s", got, want)
	}
	if r := simctl(t, "export", "raft-joint-naive", "--seed", "9", "--format", "jsonl"); !strings.Contains(r.stdout, drawn.TraceHash) {
		t.Errorf("the export lacks the hash %s\n%s", drawn.TraceHash, r.stderr)
	}
}
