package export

import (
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"slices"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/transcript/phrase"
)

// porcupinePage writes Porcupine's own page of the history.
func porcupinePage(w io.Writer, r *Run) error {
	h := r.Result.Operations
	if r.Result.Prepared != nil {
		h = r.Result.Prepared()
	}
	switch {
	case len(h) == 0:
		return errors.New("the clients invoked no operations, so there is no history to draw")
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !isOf[ops.Op, ops.Result](&o) }):
		return draw(w, h, spec.KV())
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !isOf[ops.EventOp, ops.EventAnswer](&o) }):
		return draw(w, h, spec.Events())
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !isOf[spec.LockOp, ops.LockResult](&o) }):
		return draw(w, h, spec.Lock())
	}
	return fmt.Errorf("this format shows histories of key-value maps, event stores and locks, but the run has operations such as %s; use jsonl or html",
		plain(h[0].Call()))
}

// mostSearched is how many steps of the specification the search may take for each part of a
// history: a second or so. A part that needs more is drawn with the orders found until then.
const mostSearched = 1_000_000

// call is an operation as the model sees it.
type call struct {
	*history.Op
	part *part
}

// part is a history of one object, such as a key.
type part struct {
	steps int
	drawn bool // the search is over: the page may ask for any step
}

func draw[S, I, O any](w io.Writer, h []history.Op, s checker.Spec[S, I, O]) error {
	if s.Partition == nil {
		s.Partition = func(I) string { return "" }
	}
	m, parts := modelOf(s), map[string]*part{}
	_, info := porcupine.CheckOperationsVerbose(m, callsOf(h, s, parts), 0)
	for _, p := range parts {
		p.drawn = true
	}
	return porcupine.Visualize(m, info, w)
}

// modelOf is a specification as Porcupine wants it. The page takes descriptions of states for HTML, and
// those of operations for text.
func modelOf[S, I, O any](s checker.Spec[S, I, O]) porcupine.Model {
	m := porcupine.Model{
		Partition: func(all []porcupine.Operation) [][]porcupine.Operation { return partition(all, s.Partition) },
		Init:      func() any { return s.Init() },
		Step: func(state, input, _ any) (bool, any) {
			c := input.(call)
			if c.part.steps++; c.part.steps > mostSearched && !c.part.drawn {
				return false, state
			}
			out, known := c.Output.(O)
			next, ok := s.Step(state.(S), c.Input.(I), out, known && c.Outcome == history.OK)
			return ok, next
		},
		Equal:             func(a, b any) bool { return s.Equal(a.(S), b.(S)) },
		DescribeOperation: func(in, _ any) string { return phrase.Cut(plain(in.(call).String()), 100) },
		DescribeState:     func(state any) string { return html.EscapeString(phrase.Cut(plain(fmt.Sprintf("%+v", state)), 1000)) },
	}
	if s.Hash != nil {
		m.Hash = func(state any) uint64 { return s.Hash(state.(S)) }
	}
	return m
}

// callsOf are the operations that say something. One of unknown outcome lasts until the end, as it may
// take effect at any time.
func callsOf[S, I, O any](h []history.Op, s checker.Spec[S, I, O], parts map[string]*part) []porcupine.Operation {
	var calls []porcupine.Operation
	rows, end := rowsOf(h), lastRecord(h)+1
	for i := range h {
		o := &h[i]
		if o.Outcome == history.Failed || o.Outcome == history.Unknown && s.ReadOnly(o.Input.(I)) {
			continue
		}
		key := s.Partition(o.Input.(I))
		if parts[key] == nil {
			parts[key] = &part{}
		}
		x := porcupine.Operation{ClientId: rows[o.Process], Input: call{o, parts[key]}, Call: int64(o.Invoked), Return: int64(o.Returned)}
		if o.Outcome == history.Unknown {
			x.Return = end
		}
		calls = append(calls, x)
	}
	return calls
}

// rowsOf numbers the processes: clients first, then those as whom they went on. The page has a row for
// each number up to the largest.
func rowsOf(h []history.Op) map[int]int {
	rows := map[int]int{}
	for i := range h {
		rows[h[i].Process] = 0
	}
	for i, process := range slices.Sorted(maps.Keys(rows)) {
		rows[process] = i
	}
	return rows
}

// partition divides a history by object, in the order in which they come up.
func partition[I any](all []porcupine.Operation, key func(I) string) [][]porcupine.Operation {
	place := map[string]int{}
	var parts [][]porcupine.Operation
	for _, o := range all {
		k := key(o.Input.(call).Input.(I))
		i, known := place[k]
		if !known {
			i = len(parts)
			place[k] = i
			parts = append(parts, nil)
		}
		parts[i] = append(parts[i], o)
	}
	return parts
}

func lastRecord(h []history.Op) int64 {
	last := uint64(0)
	for i := range h {
		last = max(last, h[i].Invoked, h[i].Returned)
	}
	return int64(last)
}
