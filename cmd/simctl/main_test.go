package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"distsim/internal/self"
)

// Every command, tracer and guest.Func node starts this executable, and pays for its initializers.
func TestInitializersStaySmall(t *testing.T) {
	cmd := exec.Command(os.Args[0], "-test.run=^$")
	cmd.Env = append(os.Environ(), "GODEBUG=inittrace=1")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var own, all, tracer int
	for line := range strings.Lines(string(out)) {
		var name, at, clock string
		var bytes, allocs int
		if _, err := fmt.Sscanf(line, "init %s %s ms, %s ms clock, %d bytes, %d allocs", &name, &at, &clock, &bytes, &allocs); err != nil {
			continue
		}
		all += allocs
		if strings.HasPrefix(name, self.Prefix) {
			own += allocs
		}
		if name == "distsim/internal/guests/tracer" { // a tracer runs no later one
			tracer = all
		}
	}
	if own == 0 {
		t.Fatalf("no initializer of distsim is in\n%s", out)
	}
	for _, c := range []struct {
		name      string
		got, most int
	}{{"of distsim", own, 4_000}, {"of a tracer", tracer, 7_000}, {"of all packages", all, 33_000}} {
		t.Logf("the initializers %s allocate %d times", c.name, c.got)
		if c.got > c.most {
			t.Errorf("the initializers %s: got %d allocations, want at most %d; use lazyregexp or sync.OnceValue\n%s", c.name, c.got, c.most, out)
		}
	}
}
