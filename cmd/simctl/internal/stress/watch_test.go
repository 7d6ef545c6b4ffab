//go:build linux && (amd64 || arm64)

package stress

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// openLab builds a package of testdata/lab.
func openLab(t *testing.T, name string, opt Options) *Package {
	t.Helper()
	p := must(Find(t.Context(), "testdata/lab", []string{name}, opt))(t)[0].Package
	if err := p.build(t.Context()); err != nil {
		t.Fatal(err)
	}
	return p
}

// wantServers replays a test, and looks for patterns in the report of its servers.
func wantServers(t *testing.T, p *Package, test string, patterns ...string) string {
	t.Helper()
	report := usual.Example(must(p.Replay(usual.Attempt(Test{Name: test}, 1)))(t)).Cluster
	text := fmt.Sprintf("%+v", report)
	for _, pattern := range patterns {
		if !regexp.MustCompile(strings.ReplaceAll(pattern, "{", `\{`)).MatchString(text) {
			t.Errorf("%s: no %s in %s", test, pattern, text)
		}
	}
	return text
}

func TestRaftsSafetyIsChecked(t *testing.T) {
	want := map[string]string{"TestBugDoubleVote": "two leaders in term", "TestBugOldTerm": "falls from"}
	tests := must(newSweep(t, openLab(t, "./raft", Options{}), "Correct|Bug", 1, 24).Run(t.Context()))(t)[0].Tests
	if len(tests) != 6 {
		t.Fatalf("%d tests have run, want 6", len(tests))
	}
	for _, r := range tests {
		found := slices.ContainsFunc(r.Failures, func(f Failure) bool {
			return f.Kind == safetyKind && strings.Contains(f.Summary, want[r.Name]) && f.Example.Cluster != nil
		})
		off := strings.Contains(strings.Join(r.Notes, " "), "safety is not checked")
		if found != (want[r.Name] != "") || found == (r.Result == Pass) || off != (r.Name == "TestCorrectReusedNames") {
			t.Errorf("%s: %s with the notes %q and the failures %+v", r.Name, r.Result, r.Notes, r.Failures)
		}
	}
}

func TestWatchingChangesNoRun(t *testing.T) {
	for _, c := range []struct{ pkg, server, test string }{
		{"./raft", "", "TestCorrectChatty"}, {"./raft", "", "TestFaults"}, {"./raft", "", "TestLeak"},
		{"./netrpc", "Store:name", "TestBugStaleBackup"},
	} {
		plain := openLab(t, c.pkg, Options{Server: NoServer, Leaks: LeaksOn})
		watched := openLab(t, c.pkg, Options{Server: c.server, Leaks: LeaksOn})
		for seed := range uint64(len(samples)) {
			a := usual.Attempt(Test{Name: c.test}, seed)
			want, got := must(plain.Run(a))(t), must(watched.Run(a))(t)
			repeats := must(watched.confirm(got))(t)
			if got.Hash != want.Hash || got.Summary != want.Summary || !repeats || got.servers.Report() == nil {
				t.Errorf("%s, seed %d: %x %q, but watched %x %q; repeats in detail: %t", c.test, seed, want.Hash, want.Summary, got.Hash, got.Summary, repeats)
			}
			if c.test == "TestLeak" && got.Kind != "leak" {
				t.Errorf("seed %d: the leak is not found", seed)
			}
		}
	}
}

func TestReportOfALab(t *testing.T) {
	p := openLab(t, "./raft", Options{})
	const silent = `the leader of term 1, sent nothing for 2\.`
	wantServers(t, p, "TestSilentLeader", silent)
	text := wantServers(t, p, "TestFaults", `Leaders:\[{Term:\d Server:s\d`, `state=Leader`, `Partition:partition {s0 s1} \| {s2}`,
		`s1 is shut down`, `s1 restarts: `, `RequestVote{Term:\d From:\d}: {OK:true}`, `reply lost: {OK:true}`, `lost, partitioned`,
		`Heartbeat{[^}]*}: {OK:true}  \(and \d+ like it`, `state Follower → Candidate`)
	if strings.Contains(text, "sent nothing") {
		t.Errorf("a leader with heartbeats is called silent: %s", text)
	}
}

func TestToleratedProblemsOfALab(t *testing.T) {
	p := openLab(t, "./raft", Options{})
	for test, want := range map[string]string{"TestNoHeartbeats": SilenceKind, "TestLeak": "leak", "TestCorrect": ""} {
		o, got := must(p.Run(usual.Attempt(Test{Name: test}, 1)))(t), ""
		for _, w := range o.tolerated {
			got += w.Kind
		}
		if got != want || o.Kind != "" {
			t.Errorf("%s: got the problems %q and the failure %q, want only the problem %q", test, got, o.Summary, want)
		}
	}
	wantServers(t, p, "TestNoHeartbeats", `the leader of term \d, sent nothing for 0\.[3-6]`, `RequestVote{`)
}

func TestReportOfNamedServers(t *testing.T) {
	for _, rpc := range []string{"", "call"} {
		wantServers(t, openLab(t, "./netrpc", Options{Server: "Store:name", RPC: rpc}), "TestBugStaleBackup",
			`client → ann  Put{7}: {0}`, `ann → bo  Put{7}`, `client → cy  Put{8}: {0}`, `bo  value 0 → 7`)
	}
}

func TestAFailureWithoutAnErrorHasTheTestersMessage(t *testing.T) {
	if o := must(openLab(t, "./raft", Options{}).Run(Attempt{Test: Test{Name: "TestFaults"}}))(t); o.Summary != "no agreement" {
		t.Errorf("got %q", o.Summary)
	}
}

func TestASharedProcessBlamesTheTestThatViolatesSafety(t *testing.T) {
	r := must(newSweep(t, openLab(t, "./raft", Options{Count: 2}), "Correct$|OldTerm", 1, 4).Run(t.Context()))(t)[0]
	if len(r.Tests) != 2 || r.Tests[0].Result != Pass || r.Tests[1].Result != Fail {
		t.Errorf("got %+v", r.Tests)
	}
}

func TestSweepWatchingHidesNoRace(t *testing.T) {
	sweep.Only(t)
	p := openLab(t, "./raft", Options{Race: true})
	for test, want := range map[string]string{"TestRace": "race", "TestCorrect": "", "TestFaults": "assertion"} {
		o := must(p.Run(Attempt{Test: Test{Name: test}}))(t)
		if repeats := must(p.confirm(o))(t); o.Kind != want || !repeats {
			t.Errorf("%s: got %q (%s), want %q; repeats in detail: %t", test, o.Kind, o.Summary, want, repeats)
		}
	}
}

func TestClerksAndFloodsArePaced(t *testing.T) {
	for _, opt := range []Options{{}, {Server: NoServer}, {Unpaced: true}} {
		p := openLab(t, "./raft", opt)
		for _, test := range []string{"TestClerk", "TestFlood"} {
			o := must(p.Run(Attempt{Test: Test{Name: test}}))(t)
			if (o.Kind != "") != opt.Unpaced {
				t.Errorf("%s with %+v: got %q", test, opt, o.Summary)
			}
		}
	}
}
