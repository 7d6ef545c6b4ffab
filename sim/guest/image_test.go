//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"os"
	"testing"
)

func init() {
	programs["append"] = func() {
		old, _ := os.ReadFile("/f")
		fmt.Println(string(old), os.WriteFile("/f", append(old, os.Args[2]...), 0o644))
	}
}

func TestAGoGuestPreparesAndUsesAnImage(t *testing.T) {
	p := named
	p.Image = p.Prepare(t, "append", "a")
	p.Image = p.Prepared("append", "b")
	if got := output(t, runAlone(t, 1, p, "append", "c")); got != "ab <nil>" {
		t.Errorf("got %q, want what both preparations wrote", got)
	}
}
