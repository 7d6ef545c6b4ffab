package visualize

import (
	"errors"
	"fmt"
	"sync"

	"github.com/anishathalye/porcupine"

	"distsim/sim/history"
)

// mostSteps bounds the search of each part to a second or so.
const mostSteps = 1_000_000

// search presents parts with different specifications to Porcupine as one model.
type search struct {
	parts []*part
	over  bool       // Porcupine only replays orders now, so steps are free
	done  chan error // gets the first failure of a specification, if any, and then the result of drawing

	mu     sync.Mutex // Porcupine searches parts in parallel, which a specification need not allow
	failed bool
}

type part struct {
	Part
	answered, steps int
}

// call is an input of the model.
type call struct {
	op   *history.Op
	part *part
}

// point is a state of the model. Before the first step it is zero, because Init is not told the part.
type point struct {
	part     *part
	state    any
	answered int // operations in the order so far
}

func newSearch(sources []*Source) *search {
	s := &search{done: make(chan error, 2)}
	for _, source := range sources {
		for _, p := range source.Parts() {
			if len(p.Ops) > 0 {
				s.parts = append(s.parts, &part{Part: p, answered: history.Count(p.Ops).OK})
			}
		}
	}
	return s
}

func (s *search) model() porcupine.Model {
	return porcupine.Model{
		Partition: func([]porcupine.Operation) [][]porcupine.Operation { return operations(s.parts) },
		Init:      func() any { return point{} },
		Step: func(state, input, _ any) (ok bool, next any) {
			s.guarded(func() { next, ok = s.step(state.(point), input.(call)) })
			return ok, next
		},
		Equal: func(a, b any) (same bool) {
			x, y := a.(point), b.(point)
			s.guarded(func() { same = x.part.Equal(x.state, y.state) })
			return same
		},
		Hash: func(state any) (hash uint64) {
			at := state.(point)
			s.guarded(func() { hash = at.part.Hash(at.state) })
			return hash
		},
		DescribeOperation: func(input, _ any) (text string) {
			c := input.(call)
			s.guarded(func() { text = c.part.DescribeOperation(c.op) })
			return oneLine(text, longestLabel)
		},
		DescribeState: func(state any) (text string) {
			at := state.(point)
			s.guarded(func() { text = at.part.DescribeState(at.state) })
			return tooltip(text)
		},
	}
}

// step places an operation. One of unknown outcome without an effect comes after all answered ones:
// anywhere else it would double the search.
func (s *search) step(at point, c call) (point, bool) {
	p := c.part
	p.steps++
	if p.steps > mostSteps && !s.over {
		return at, false
	}
	if at.part == nil {
		at = point{part: p, state: p.Init()}
	}
	if at.answered == p.answered {
		return at, true
	}
	next, ok := p.Step(at.state, c.op)
	if c.op.Outcome == history.OK {
		return point{p, next, at.answered + 1}, ok
	}
	return point{p, next, at.answered}, ok && !p.Equal(next, at.state)
}

// guarded calls a specification, unless one has failed. On a goroutine of Porcupine's, a panic would end the program.
func (s *search) guarded(callback func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed {
		return
	}
	s.failed = true
	defer func() {
		if fault := recover(); fault != nil {
			s.done <- fmt.Errorf("panic while drawing the history: %v", fault)
		} else if s.failed {
			s.done <- errors.New("the model ended its goroutine, as t.Fatal does; it must return")
		}
	}()
	callback()
	s.failed = false
}
