package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const protocolInATest = `package p

import (
	"testing"
	"time"

	"distsim/sim"
)

type node struct{ at time.Time }

func (n *node) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { n.touch() }

func (n *node) touch() { n.at = time.Now() }

func TestNode(t *testing.T) {
	began := time.Now()
	w := sim.New(sim.Config{})
	w.AddServer(func() sim.Node { return &node{} })
	w.AddClient(sim.Go(func(p *sim.Proc) { time.Sleep(time.Second) }))
	t.Log(time.Since(began))
}
`

// A protocol may stand in a test. It is checked there, and what drives the simulation is not.
func TestProtocolInATestFile(t *testing.T) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		t.Fatal(err)
	}
	inModule(t, "package p\n")
	for name, text := range map[string]string{
		"go.mod":    "module example.com/p\n\ngo 1.27\n\nrequire distsim v0.0.0\n\nreplace distsim => " + root + "\n",
		"go.sum":    string(sums),
		"p_test.go": protocolInATest,
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("GOFLAGS", "-mod=mod")
	t.Setenv("GOPROXY", "off")
	var stdout, stderr strings.Builder
	if code := run([]string{"./..."}, &stdout, &stderr); code != breaches {
		t.Fatalf("exit code %d, want %d\n%s", code, breaches, stderr.String())
	}
	lines := strings.Split(strings.TrimSpace(stdout.String()), "\n")
	if len(lines) != 2 || !strings.HasPrefix(lines[0], "p_test.go:14:38: clock: time.Now") || !strings.HasPrefix(lines[1], "p_test.go:20:46: clock: time.Sleep") {
		t.Errorf("want the clock in touch and in the client, got\n%s", stdout.String())
	}
}
