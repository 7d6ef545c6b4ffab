package rank

import (
	"math/bits"
	"slices"

	"distsim/internal/describe/steps"
)

// class says how a run relates to the failing one.
type class uint8

const (
	failsNearby  class = iota // the run itself, and perturbed plans that fail
	failsAlike                // the same up to a point, and reseeded from there
	failsApart                // another seed with faults of its own
	passesNearby              // a perturbed plan
	passesAlike
	ordinary // another seed that does not fail
	classes
)

// counts has a number for each class of runs.
type counts [classes]int

// failing leaves out the reseeded runs, which share steps with the failing one by construction.
func (c counts) failing() int { return c[failsNearby] + c[failsApart] }

func (c counts) passing() int { return c[passesNearby] + c[passesAlike] }

// fact is an answer that a step of the failing run gives.
type fact struct {
	*question
	answer int64
	column int
}

// handlerKey tells apart the code that steps run: the type of node, and the type of message.
type handlerKey struct {
	state, message *steps.Schema
	client         bool
}

func keyOf(s *step) handlerKey { return handlerKey{s.State, s.Got.Schema, s.Node.IsClient()} }

// table says which facts are true of each step of one handler, in all runs. It is a matrix of bits with a
// column for each fact. A block has up to 64 steps of one run, and a word for each column.
type table struct {
	own       []*step // the handler's steps in the failing run; they are the first rows
	questions []*question
	facts     []*fact

	groups   []*group // set when the table is complete
	blocks   []block
	ordinary int // steps of ordinary runs
	apart    int // steps of failing runs of other seeds
}

type block struct {
	run   int
	class class
	rows  int
	words []uint64
}

// newTable finds the facts of a handler's steps in the failing run.
func newTable(own []*step) *table {
	t := &table{own: own}
	add := func(q *question, answer int64) {
		f := &fact{question: q, answer: answer, column: len(t.facts)}
		t.facts, q.facts = append(t.facts, f), append(q.facts, f)
	}
	for _, q := range questionsFor(own) {
		for _, s := range own {
			if answer := q.ask(s); answer != none && q.fact(answer) == nil {
				add(q, answer)
			}
		}
		if q.large, q.matches = 0, 0; len(q.facts) > 0 {
			t.questions = append(t.questions, q)
		}
	}
	return t
}

func (q *question) fact(answer int64) *fact {
	for _, f := range q.facts {
		if f.answer == answer {
			return f
		}
	}
	return nil
}

// weedAfter is how many ordinary steps show which comparisons mean nothing. They are not made after that.
const weedAfter = 200

// add enters a step.
func (t *table) add(s *step, run int, c class) {
	if n := len(t.blocks); n == 0 || t.blocks[n-1].run != run || t.blocks[n-1].rows == 64 {
		t.blocks = append(t.blocks, block{run: run, class: c, words: make([]uint64, len(t.facts))})
	}
	b := &t.blocks[len(t.blocks)-1]
	bit := uint64(1) << b.rows
	b.rows++
	for _, q := range t.questions {
		if answer := q.ask(s); answer != none {
			if f := q.fact(answer); f != nil {
				b.words[f.column] |= bit
			}
		}
	}
	if c == failsApart {
		t.apart++
	}
	if c == ordinary {
		if t.ordinary++; t.ordinary%weedAfter == 0 {
			t.questions = slices.DeleteFunc(t.questions, func(q *question) bool { return q.large >= weedAfter/10 && !q.meaningful() })
		}
	}
}

// rowSet is a set of rows, with a word for each block.
type rowSet []uint64

func (t *table) column(f *fact) rowSet {
	set := make(rowSet, len(t.blocks))
	for i := range t.blocks {
		set[i] = t.blocks[i].words[f.column]
	}
	return set
}

// all yields the rows of a set that covers only the failing run.
func (s rowSet) all(yield func(row int) bool) {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			if !yield(64*i + bits.TrailingZeros64(word)) {
				return
			}
		}
	}
}

func (s rowSet) within(other rowSet) bool {
	for i := range s {
		if s[i]&^other[i] != 0 {
			return false
		}
	}
	return true
}

// tally is how often something is true.
type tally struct {
	runs     counts // with at least one such step
	ordinary int    // steps of ordinary runs
	apart    int    // steps of failing runs of other seeds
	own      int    // steps of the failing run
}

// elsewhere counts the steps in the runs of other seeds.
func (n tally) elsewhere() int { return n.ordinary + n.apart }

func (t *table) tally(set rowSet) (n tally) {
	counted := -1
	for i, word := range set {
		if word == 0 {
			continue
		}
		b := &t.blocks[i]
		if b.run != counted {
			n.runs[b.class]++
			counted = b.run
		}
		if b.class == ordinary {
			n.ordinary += bits.OnesCount64(word)
		} else if b.class == failsApart {
			n.apart += bits.OnesCount64(word)
		} else if b.run == 0 {
			n.own += bits.OnesCount64(word)
		}
	}
	return n
}
