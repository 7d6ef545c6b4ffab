package cause

import (
	"strings"
	"testing"
)

func TestAStoredNameMatchesItsMaskedForm(t *testing.T) {
	const name = "exit: app: key <KEYS> is refused by <HOST>"
	for stored, want := range map[string]bool{
		"exit: app: key … is refused by <HOST>":  true,
		"exit: app: key … is refused by …":       true,
		"exit: app: key … is refused by <OTHER>": false,
		"exit: app: key … is accepted by <HOST>": false,
		"exit: app: key none is refused by …":    false,
	} {
		if got := (&Tally{Name: stored}).Accepts(Named(name)); got != want {
			t.Errorf("%q accepts %q: got %t, want %t", stored, name, got, want)
		}
	}
	hide := strings.NewReplacer("hunter", "<KEYS>", "HOST", "<A>", "exit", "<B>").Replace
	if got := Masked("exit: app: key hunter is refused by <HOST>", hide); got != name {
		t.Errorf("got %q, want %q", got, name)
	}
}

func TestNilIsNoMask(t *testing.T) {
	if hasMoreMasks("check: got <nil> want …", "check: got … want …") {
		t.Error("a known cause accepts another failure that prints nil")
	}
}
