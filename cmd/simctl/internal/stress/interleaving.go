package stress

import (
	"regexp"
	"slices"
	"strconv"

	"distsim/internal/guests/suite"
)

// A Step is one row of an interleaving.
type Step struct {
	suite.Step
	Omitted int `json:"omitted_before,omitempty"` // steps since the previous row

	number int // from 0
}

// shownSteps is the length of an interleaving.
const shownSteps = 20

// A recorder collects the steps of a run, up to the first error of the test.
type recorder struct {
	steps []Step
	room  int // beyond minRoom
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
	if r.steps = append(r.steps, next); len(r.steps) > minRoom+r.room {
		r.forget()
	}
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

var stackHeader = regexp.MustCompile(`(?m)^goroutine (\d+) `)

// involved returns the first few goroutines whose stacks a failure has.
func involved(o *Outcome) (ids []int64) {
	for _, m := range stackHeader.FindAllStringSubmatch(o.Stack, 4) {
		id, _ := strconv.ParseInt(m[1], 10, 64) // digits
		ids = append(ids, id)
	}
	return ids
}

// interleaving picks the last steps of the goroutines that are involved, then the last stalls with the steps around
// them, and then what else has happened last.
func (r *recorder) interleaving(involved []int64) (rows []Step) {
	var picked []int
	// pick takes so many matching steps, from an index on in a direction, and returns their indexes.
	pick := func(most, from, direction int, matches func(Step) bool) (found []int) {
		for i := from; 0 <= i && i < len(r.steps) && len(found) < most && len(picked) < shownSteps; i += direction {
			if !matches(r.steps[i]) {
				continue
			}
			if found = append(found, i); !slices.Contains(picked, i) {
				picked = append(picked, i)
			}
		}
		return found
	}
	of := func(id int64) func(Step) bool { return func(s Step) bool { return s.Goroutine == id } }
	end := len(r.steps) - 1
	for _, id := range involved {
		pick(min(4, 12/len(involved)), end, -1, of(id))
	}
	if picked != nil { // others may have gone on for long
		end = slices.Max(picked)
	}
	for _, i := range pick(3, end, -1, func(s Step) bool { return s.Stall }) {
		pick(1, i-1, -1, of(r.steps[i].Goroutine))
		pick(1, i+1, 1, of(r.steps[i].Goroutine))
	}
	pick(shownSteps, end, -1, func(Step) bool { return true })
	pick(shownSteps/4, end+1, 1, func(Step) bool { return true })

	next := 0
	for _, i := range slices.Sorted(slices.Values(picked)) {
		s := r.steps[i]
		s.Omitted, next = s.number-next, s.number+1
		rows = append(rows, s)
	}
	return rows
}
