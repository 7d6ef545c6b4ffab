package nativenodes

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/run"
	"distsim/sim"
)

var n1 = faults.On(sim.Server(1))

func system(node func() sim.Node) *run.System {
	return &run.System{Chaos: 5 * time.Second, Build: func(s *run.Setup) {
		s.World.AddServer(node)
		s.World.AddClient(func() sim.Node { return sim.NewProc(func(p *sim.Proc) { p.Sleep(5 * time.Second) }) })
	}}
}

// serve runs a server for five seconds.
func serve(t *testing.T, node func() sim.Node, entries ...faults.Entry) *run.Result {
	t.Helper()
	return replay(t, node, faults.Plan{Version: faults.Version, Scenario: "test", Seed: 1, Faults: append([]faults.Entry{}, entries...)})
}

func replay(t *testing.T, node func() sim.Node, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := system(node).Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func at(second int, lasts time.Duration, f faults.Fault) faults.Entry {
	return faults.Entry{At: sim.Time(second) * sim.Time(time.Second), For: lasts, Fault: f}
}

// outcome is the log of a run, followed by its findings, with | between lines.
func outcome(r *run.Result) string {
	var lines []string
	for _, x := range r.Trace.Records() {
		if x.Kind == sim.KindLog {
			lines = append(lines, x.Text)
		}
	}
	for _, f := range r.Findings {
		lines = append(lines, "FAIL "+f.Property+": "+f.Detail, f.Stack)
	}
	return strings.Join(lines, "|")
}

func wantOutcome(t *testing.T, r *run.Result, want string) {
	t.Helper()
	if got := outcome(r); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func wantParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, want := range parts {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want it to contain %q", got, want)
		}
	}
}

// refusal is what Node panics with.
func refusal(node func(...string) func() sim.Node) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	node()
	return ""
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// TestMain keeps images out of the user's cache, so that each test prepares its own.
func TestMain(m *testing.M) {
	cache, err := os.MkdirTemp("", "cache")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(cache)
	os.Setenv("XDG_CACHE_HOME", cache)
	testlevel.Smoke()
	m.Run()
}
