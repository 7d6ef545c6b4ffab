package cli_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// weakenDocument is what `simctl weaken --json` prints.
type weakenDocument struct {
	Scenario    string      `json:"scenario"`
	From        uint64      `json:"from"`
	To          uint64      `json:"to"`
	Ran         uint64      `json:"ran"`
	Control     weakenRow   `json:"control"`
	Weakenings  []weakenRow `json:"weakenings"`
	Interrupted bool        `json:"interrupted"`
}

type weakenRow struct {
	Name    string  `json:"name"`
	Shows   string  `json:"shows"`
	Runs    uint64  `json:"runs"`
	Noticed uint64  `json:"noticed"`
	First   *uint64 `json:"first_seed"`
	By      []struct {
		Name string `json:"name"`
		Runs uint64 `json:"runs"`
	} `json:"by"`
	Undecided uint64 `json:"undecided"`
	Tolerated bool   `json:"tolerated"`
}

// A client that never minds misses no guarantee; a judge that fails by itself spoils the control.
func TestWeakenExits(t *testing.T) {
	for _, tt := range []struct {
		args string
		code int
		want string
	}{
		{"weaken calm --seeds 1-3", 1, "not detected by any run: "},
		{"weaken broken --seeds 1-8", 1, "the control fails: seed 7 violates answered"},
		{"weaken doomed --seeds 1-2 --only clock-rates", 1, "0 of 2"},
	} {
		if r := on(t, strings.Fields(tt.args)...); r.code != tt.code || !strings.Contains(r.stdout, tt.want) {
			t.Errorf("%s: exit %d, want %d and %q:\n%s%s", tt.args, r.code, tt.code, tt.want, r.stdout, r.stderr)
		}
	}
}

func TestWeakenRefuses(t *testing.T) {
	for _, tt := range []struct{ args, want string }{
		{"weaken", "needs a scenario"},
		{"weaken clam", `did you mean "calm"`},
		{"weaken calm --seeds 5-1", "the range is empty"},
		{"weaken calm --set aks=4", `did you mean "asks"`},
		{"weaken calm -j 0", "want 1 to 1024"},
		{"weaken calm --only lying-dsk", "want one of "},
		{"weaken calm --out=", "want a directory"},
		{"weaken go-test/store.TestX", "simtest.Weaken"},
	} {
		t.Run(tt.args, func(t *testing.T) { refuses(t, on(t, strings.Fields(tt.args)...), tt.want) })
	}
}

// A quorum that is too small is noticed, and the plan of a disk that forgets replays.
func TestWeakenRaft(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	r := in.run("weaken", "raft", "--seed", "3", "--only", "erased-disk,smaller-quorum", "--json", "--out", "weakened")
	doc := decode[weakenDocument](t, r.stdout)
	if r.code != 0 || doc.Scenario != "raft" || doc.Ran != 1 || doc.Control.Noticed != 0 || len(doc.Weakenings) != 2 {
		t.Fatalf("exit %d:\n%s%s", r.code, r.stdout, r.stderr)
	}
	for _, w := range doc.Weakenings {
		if w.Noticed != 1 || w.First == nil || *w.First != 3 {
			t.Errorf("%s: noticed in %d runs, first in seed %v", w.Name, w.Noticed, w.First)
		}
	}
	if r := in.run("replay", "weakened/raft-erased-disk.yaml", "--trace"); r.code != 0 || !strings.Contains(r.stdout, "VIOLATED") {
		t.Errorf("replay: exit %d\n%s", r.code, r.stderr)
	}
}

func TestInterruptedWeaken(t *testing.T) {
	u := start(t, "weaken", "calm", "--seeds", "1-1000000000", "--json")
	u.signal(os.Interrupt)
	r := u.wait()
	if doc := decode[weakenDocument](t, r.stdout); r.code != 130 || !doc.Interrupted || doc.Ran == 0 {
		t.Errorf("exit %d\n%s", r.code, r.stdout)
	}
}

func TestASeedHasTheSameShapeInWeakenAndRun(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	params := regexp.MustCompile(`params: .*`)
	for _, shape := range []string{"drawn", "default"} {
		in.run("run", "raft", "--seed", "3", "--shape", shape, "--out", "run.yaml")
		in.run("weaken", "raft", "--seed", "3", "--shape", shape, "--only", "erased-disk", "--out", shape)
		if got, want := params.FindString(in.read(shape+"/raft-erased-disk.yaml")), params.FindString(in.read("run.yaml")); got != want {
			t.Errorf("--shape %s: weaken has %s, and run has %s", shape, got, want)
		}
	}
}
