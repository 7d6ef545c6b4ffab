package checker

import (
	"strings"
	"testing"

	"distsim/sim/history"
)

// jumble is a history of a counter that only a search can judge.
func jumble() []history.Op {
	var h []history.Op
	for i := range 4 {
		h = append(h, history.Op{ID: history.ID{Client: i + 1, N: 1}, Process: i + 1, Input: i, Output: 1, Outcome: history.OK, Invoked: 1, Returned: 9})
	}
	return h
}

// What goes wrong in a specification that Porcupine calls reaches the caller: a panic with its
// stack, and t.Fatal as the end of the test.
func TestFaultsOfASpecification(t *testing.T) {
	faulty := func(fault func()) completeSpec {
		s, err := withDefaults(erase(Spec[int, int, int]{Init: func() int { return 0 }, Step: func(s, in, _ int, _ bool) (int, bool) {
			if in == 3 {
				fault()
			}
			return s + in, true
		}}))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	func() {
		defer func() {
			if text, _ := recover().(string); !strings.HasPrefix(text, "out of range") || !strings.Contains(text, "guard_test.go") {
				t.Errorf("the panic says %.200q", text)
			}
		}()
		faulty(func() { panic("out of range") }).byPorcupine(jumble(), 1000)
	}()
	ended := make(chan bool)
	go func() { // stands for the goroutine of a test
		defer close(ended)
		faulty(func() { new(testing.T).FailNow() }).byPorcupine(jumble(), 1000)
		ended <- true
	}()
	if <-ended {
		t.Error("the test goes on after t.FailNow")
	}
}

func TestStatesThatCannotBeCompared(t *testing.T) {
	s := Spec[any, int, int]{Name: "queue", Init: func() any { return []string(nil) }, Step: func(s any, _, _ int, _ bool) (any, bool) { return s, true }}
	if _, err := Linearizable(jumble(), s, 0); err == nil || !strings.Contains(err.Error(), `"queue" needs Equal: its state []string cannot`) {
		t.Errorf("got %v", err)
	}
}
