//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/sim/guest"
)

// printerOf is inlined, so its closure and the numbers lie on the caller's stack unless Func makes them escape.
func printerOf(numbers []int) func() {
	return func() {
		zeros := overwriteStack(100)
		fmt.Println(numbers[zeros[0]], numbers[1])
	}
}

func overwriteStack(depth int) (frame [256]byte) {
	if depth > 0 {
		frame = overwriteStack(depth - 1)
	}
	return frame
}

var closure = guest.Func(printerOf([]int{17, 42}))

func TestFuncKeepsTheVariablesOfAClosure(t *testing.T) {
	if got := output(t, runAlone(t, 1, closure)); got != "17 42" {
		t.Errorf("the closure prints %q, want 17 42", got)
	}
}

type order struct {
	Note  string
	Items map[string]int
}

var ordering = guest.FuncWith(func(o order) { fmt.Println(len(o.Note), o.Note[:6], o.Items) })

func TestFuncWithGetsItsInputUnchanged(t *testing.T) {
	const longerThanAnArgument = 200_000
	p := ordering(order{"{node}" + strings.Repeat("x", longerThanAnArgument), map[string]int{"a": 1}})
	p.Files = map[string]string{"/etc/shop": "open"}
	if got, want := output(t, runAlone(t, 1, p)), "200006 {node} map[a:1]"; got != want {
		t.Errorf("the function prints %q, want %q", got, want)
	}
}

var secretive = guest.FuncWith(func(struct{ hidden int }) {})

func TestFuncWithRefusesAnInputThatItWouldLose(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "cannot travel as JSON") || !strings.Contains(got, "export its fields") {
			t.Errorf("Node panics with %q", got)
		}
	}()
	secretive(struct{ hidden int }{1}).Node()
}
