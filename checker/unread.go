package checker

import (
	"reflect"
	"slices"
	"sort"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/sim/history"
)

// An operation of unknown outcome may never take effect, so an order without some of them is legal for the whole history.
// A queue, a set or a map does not need those whose values nobody reads. Other objects may, so a failure proves nothing.

// byOmission searches without the unread writes. If an answer stops that search, it tries again with ever more of
// those that began before the answer, the latest first, until it gets further. Last, it tries them as a burst.
// It returns Holds or Unknown.
func byOmission(s completeSpec, view []history.Op, limit allowance) finding {
	unread := unreadWrites(view)
	if len(unread) == 0 {
		return finding{verdict: Unknown}
	}
	limit = limit.ofShortcut()
	f := ofSomeOrders(s.byDescent(omit(view, unread), limit))
	end := sort.Search(len(unread), func(i int) bool { return view[unread[i]].Invoked > f.stuck })
	limit.steps /= int64(max(end, 1))
	for n := 1; n <= end && f.stuck == f.exhausted; n++ {
		more := s.byDescent(omit(view, slices.Concat(unread[:end-n], unread[end:])), limit)
		if more.verdict == Holds {
			return more.after(f)
		}
		f = f.after(more)
	}
	if f.verdict == Unknown && f.stuck == f.exhausted {
		return byBurst(s, view, unread, end, limit).after(f)
	}
	return f
}

// omit returns a view without the operations at some sorted indexes.
func omit(view []history.Op, indexes []int) (rest []history.Op) {
	for i := range view {
		if _, omitted := slices.BinarySearch(indexes, i); !omitted {
			rest = append(rest, view[i])
		}
	}
	return rest
}

// A burst is the input of an operation that stands for several writes, which take effect in a row.
type burst []history.Op

// byBurst lets the first unread writes, up to most, take effect at any one point. That explains an answer which depends only on
// their number, such as the length of a queue, without trying all their orders. It returns Holds or Unknown.
func byBurst(s completeSpec, view []history.Op, unread []int, most int, limit allowance) finding {
	derived := s.withBursts()
	limit.steps = max(limit.steps, firstRound)
	f := finding{verdict: Unknown}
	var writes burst
	for n := 0; n < most && f.verdict != Holds; n++ {
		writes = append(writes, view[unread[n]])
		with := slices.Clone(view)
		with[unread[n]].Input = &writes
		some := derived.byDescent(omit(with, slices.Concat(unread[:n], unread[n+1:])), limit)
		if some.verdict == Holds {
			f = some.after(f)
		} else {
			f.work, f.stuck = f.work+some.work, max(f.stuck, some.stuck)
		}
	}
	return f
}

// withBursts returns a specification that also takes a *burst as an input.
func (s completeSpec) withBursts() completeSpec {
	b := Spec[any, any, any]{Init: s.Init, Equal: s.Equal, Hash: s.hasher()}
	b.Step = func(state, in, out any, known bool) (_ any, ok bool) {
		writes, isBurst := in.(*burst)
		if !isBurst {
			return s.Step(state, in, out, known)
		}
		for _, write := range *writes {
			if state, ok = s.Step(state, write.Input, nil, false); !ok {
				break
			}
		}
		return state, ok
	}
	derived := s.withStates(b)
	derived.ReadOnly = func(in any) bool {
		_, isBurst := in.(*burst)
		return !isBurst && s.ReadOnly(in)
	}
	return derived
}

// unreadWrites has the index of each operation of unknown outcome that has a value which no other input has in that field, and no output shows.
// Only those fields of inputs count of which outputs show some such value.
func unreadWrites(view []history.Op) (writes []int) {
	if len(view) >= longHistory { // the cost is quadratic
		return nil
	}
	type use struct {
		field int
		atom  string
	}
	var outputs []string
	inputs, uses := make([][]string, len(view)), map[use]int{}
	for i := range view {
		outputs = appendAtoms(outputs, reflect.ValueOf(outputOf(&view[i])), valueDepth)
		inputs[i] = fieldAtoms(inputOf(&view[i]))
		for field, atom := range inputs[i] {
			uses[use{field, atom}]++
		}
	}
	shown := strings.Join(outputs, "\x00")
	isRead, unread := map[int]bool{}, make([][]int, len(view))
	for i, atoms := range inputs {
		for field, atom := range atoms {
			switch {
			case atom == "" || uses[use{field, atom}] > 1:
			case strings.Contains(shown, atom):
				isRead[field] = true
			default:
				unread[i] = append(unread[i], field)
			}
		}
	}
	for i := range view {
		if view[i].Outcome != history.OK && slices.ContainsFunc(unread[i], func(field int) bool { return isRead[field] }) {
			writes = append(writes, i)
		}
	}
	return writes
}

// inputOf is the input as the client recorded it.
func inputOf(o *history.Op) any {
	if c, ok := o.Input.(modelCall); ok {
		return c.in
	}
	return o.Input
}

// fieldAtoms has the atom of each field of a struct, or that of another value.
func fieldAtoms(x any) (atoms []string) {
	v := reflect.Indirect(reflect.ValueOf(x))
	if v.Kind() != reflect.Struct {
		return []string{atomOf(v)}
	}
	for i := range v.NumField() {
		atoms = append(atoms, atomOf(v.Field(i)))
	}
	return atoms
}

// atomOf is the text of a string or an integer, and otherwise "". That of an integer is no part of another's.
func atomOf(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.Interface:
		return atomOf(v.Elem())
	case v.Kind() == reflect.String:
		return v.String()
	case v.CanInt():
		return "<" + strconv.FormatInt(v.Int(), 10) + ">"
	case v.CanUint():
		return "<" + strconv.FormatUint(v.Uint(), 10) + ">"
	}
	return ""
}

var integers = lazyregexp.New(`-?\d+`)

func appendAtoms(atoms []string, v reflect.Value, depth int) []string {
	if depth == 0 {
		return atoms
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return appendAtoms(atoms, v.Elem(), depth-1)
	case reflect.Struct:
		for i := range v.NumField() {
			atoms = appendAtoms(atoms, v.Field(i), depth-1)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			atoms = appendAtoms(atoms, v.Index(i), depth-1)
		}
	case reflect.Map:
		first := len(atoms)
		for key, value := range v.Seq2() {
			atoms = appendAtoms(atoms, key, depth-1)
			atoms = appendAtoms(atoms, value, depth-1)
		}
		slices.Sort(atoms[first:])
	case reflect.String: // it may be a printed list of integers
		atoms = append(atoms, v.String())
		for _, number := range integers.FindAllString(v.String(), -1) {
			atoms = append(atoms, "<"+number+">", "<"+strings.TrimPrefix(number, "-")+">")
		}
	default:
		return append(atoms, atomOf(v))
	}
	return atoms
}
