package stress

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
)

// A Step is one row of an interleaving.
type Step struct {
	suite.Step
	Omitted int  `json:"omitted_before,omitempty"` // steps since the previous row
	Folded  bool `json:"omitted_alike,omitempty"`  // each of those is like one of the rows

	number int // from 0
}

// shownSteps is the length of an interleaving.
const shownSteps = 20

// A recorder collects the steps of a run, up to the first error of the test.
type recorder struct {
	steps []Step
	room  int               // beyond minRoom
	spans map[likeness]span // of all steps, also those that it has forgotten
}

// A likeness is equal for steps that tell a reader the same.
type likeness struct{ line, from, action string }

// A span is the numbers of the first and the last of some steps, and how many there are.
type span struct{ first, last, count int }

// likeness ignores the numbers of goroutines, the length of a stall, and the details of a call of a dependency.
func (s Step) likeness() likeness {
	switch {
	case s.Stall:
		return likeness{s.Line, s.From, "stalls"}
	case s.From != "" && strings.Contains(s.Line, "@"):
		return likeness{from: s.From}
	case strings.HasPrefix(s.Action, "starts goroutine "):
		return likeness{s.Line, s.From, "starts"}
	}
	return likeness{s.Line, s.From, s.Action}
}

// testLine returns the line of a test file at which a step is, or that has led to it, or "".
func (s Step) testLine() string {
	if line := cmp.Or(s.From, s.Line); strings.Contains(line, "_test.go:") {
		return line
	}
	return ""
}

const minRoom = 1 << 16

func (r *recorder) add(s suite.Step) {
	next := Step{Step: s}
	if n := len(r.steps); n > 0 {
		last := r.steps[n-1]
		if last.At = s.At; last.Action == suite.FailsTheTest || last.Step == s { // a loop that spins is one step
			return
		}
		next.number = last.number + 1
	}
	r.extendSpan(next)
	if r.steps = append(r.steps, next); len(r.steps) > minRoom+r.room {
		r.forget()
	}
}

func (r *recorder) extendSpan(s Step) {
	if r.spans == nil {
		r.spans = map[likeness]span{}
	}
	like := s.likeness()
	known, ok := r.spans[like]
	if !ok {
		known.first = s.number
	}
	r.spans[like] = span{known.first, s.number, known.count + 1}
}

// forget keeps the latest steps of each goroutine.
func (r *recorder) forget() {
	later := map[int64]int{}
	for _, s := range r.steps {
		later[s.Goroutine]++
	}
	r.steps = slices.DeleteFunc(r.steps, func(s Step) bool {
		later[s.Goroutine]--
		return later[s.Goroutine] >= shownSteps
	})
	r.room = 2 * len(r.steps)
}

var stackHeader = lazyregexp.New(`(?m)^goroutine (\d+) `)

// involved returns the first few goroutines whose stacks a failure has.
func involved(o *Outcome) (ids []int64) {
	for _, m := range stackHeader.FindAllStringSubmatch(o.Stack, 4) {
		id, _ := strconv.ParseInt(m[1], 10, 64) // digits
		ids = append(ids, id)
	}
	return ids
}

// interleaving returns the rows that explain a failure best.
func (r *recorder) interleaving(involved []int64) (rows []Step) {
	next := 0
	for _, i := range r.pickSteps(involved) {
		s := r.steps[i]
		s.Omitted, next = s.number-next, s.number+1
		rows = append(rows, s)
	}
	r.markFolds(rows)
	return rows
}

// markFolds sets Step.Folded where no other sort of step can have been omitted.
func (r *recorder) markFolds(rows []Step) {
	shown := map[likeness]bool{}
	for _, s := range rows {
		shown[s.likeness()] = true
	}
	for i, s := range rows {
		rows[i].Folded = s.Omitted > 0
		for like, at := range r.spans {
			if !shown[like] && at.first < s.number && at.last >= s.number-s.Omitted {
				rows[i].Folded = false
			}
		}
	}
}
