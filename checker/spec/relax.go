package spec

import (
	"cmp"
	"slices"
	"sort"

	"distsim/checker"
	"distsim/sim/history"
)

// To refute a few operations, a search must first exhaust all orders of everything before them. A
// relaxed history has a legal order whenever the real one has, and is much smaller, so refuting it is
// enough. There are two relaxations, and they combine: a projection keeps only some values apart, and a
// window forgets all that ended before it.

// token is a value of a relaxed history, or one of these.
type token int32

const (
	noToken    token = iota // the operation does not see, or does not write
	otherValue              // any value that a projection does not keep
	beforeCut               // the state before a window has got its first value
	firstToken
)

// access is what an operation of a relaxed history does.
type access struct {
	sees, writes token
	differs      bool // it sees that the state is not sees; with writes, it makes it so
	early        bool // it began before the window, so it may have taken effect before
}

// relaxedOp is an answered operation, or one in doubt that writes.
type relaxedOp struct {
	*history.Op
	access
}

func (o relaxedOp) done() bool { return o.Outcome == history.OK }

// relaxed is a history of one register.
type relaxed struct {
	first token
	ops   []relaxedOp // by invocation
}

// relax translates a partition. It reports false if a value may be put together by appends. expected is
// what a refused compare-and-swap did not find.
func relax(part []history.Op, first sight, read func(*history.Op) deed, expected func(*history.Op) sight) (relaxed, bool) {
	tokens := map[sight]token{}
	of := func(s sight) token {
		if s = s.class(); tokens[s] == noToken {
			tokens[s] = firstToken + token(len(tokens))
		}
		return tokens[s]
	}
	r := relaxed{first: of(first)}
	for i := range part {
		d, a := read(&part[i]), access{}
		switch {
		case !d.done && !d.could():
			continue
		case d.effect == appends:
			return r, false
		case d.sight.kind != nothing:
			a.sees = of(d.sight)
		case d.refused:
			a.sees, a.differs = of(expected(d.Op)), true
		}
		if d.effect != none {
			a.writes = of(d.leaves())
		}
		r.ops = append(r.ops, relaxedOp{d.Op, a})
	}
	return r, true
}

// suspects are the values that are seen nearest to a moment, at most so many, the rarest first.
func (r relaxed) suspects(moment uint64, most int) []token {
	uses, seen := map[token]int{}, map[token]uint64{}
	var values []token
	for _, o := range r.ops {
		uses[o.sees]++
		uses[o.writes]++
		if o.sees == noToken {
			continue
		}
		at := cmp.Or(o.Returned, o.Invoked)
		distance := max(at, moment) - min(at, moment)
		if before, known := seen[o.sees]; !known {
			values, seen[o.sees] = append(values, o.sees), distance
		} else {
			seen[o.sees] = min(before, distance)
		}
	}
	slices.SortStableFunc(values, func(a, b token) int { return cmp.Compare(seen[a], seen[b]) })
	values = values[:min(len(values), most)]
	slices.SortStableFunc(values, func(a, b token) int { return cmp.Compare(uses[a], uses[b]) })
	return values
}

// project keeps some values. An operation on others only ends the time of a kept value, and nothing needs
// it to, so any number of those can be left out. Between two ends of kept operations one is enough: the
// first to return.
func (r relaxed) project(keep []token) relaxed {
	p := relaxed{first: r.first}
	var others []relaxedOp
	var ends []uint64
	for _, o := range r.ops {
		sees, writes := slices.Contains(keep, o.sees), slices.Contains(keep, o.writes)
		if !sees && o.differs || !writes && !o.done() {
			continue
		}
		if !writes && (o.writes != noToken || o.differs || !sees) {
			o.writes = otherValue
		}
		if !sees {
			o.sees = noToken
		}
		if sees || writes {
			p.ops, ends = append(p.ops, o), append(ends, o.Invoked, o.Returned)
		} else {
			others = append(others, o)
		}
	}
	slices.Sort(ends)
	for _, end := range ends {
		n := sort.Search(len(others), func(i int) bool { return others[i].Invoked > end })
		if n > 0 {
			p.ops = append(p.ops, slices.MinFunc(others[:n], func(a, b relaxedOp) int { return cmp.Compare(a.Returned, b.Returned) }))
		}
		others = others[n:]
	}
	slices.SortStableFunc(p.ops, func(a, b relaxedOp) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return p
}

// window is the history of ops[from:to], with the writes that were open when it began.
//
// Cut a legal order of the whole history after the last of the writes that had ended by then. The state
// there is the value of one that no other of them follows, and the window comes later. An open write may be
// on either side of the cut. Answers that come after the window's end are put in doubt.
func (r relaxed) window(from, to int) (h []history.Op) {
	add := func(o history.Op, a access) {
		if to < len(r.ops) && o.Returned >= r.ops[to].Invoked {
			o = unanswered(o)
		}
		o.Process, o.Input, o.Output = len(h), a, struct{}{}
		h = append(h, o)
	}
	var ended []relaxedOp
	for _, o := range r.ops[:from] {
		switch {
		case o.writes == noToken || o.differs:
		case o.done() && o.Returned < r.ops[from].Invoked:
			ended = append(ended, o)
		default:
			o.early = true
			add(*o.Op, o.access)
		}
	}
	for i, value := range r.lastValues(ended) {
		add(history.Op{ID: history.ID{Client: -1 << 30, N: i}, Invoked: 1}, access{sees: beforeCut, writes: value})
	}
	for _, o := range r.ops[from:to] {
		add(*o.Op, o.access)
	}
	return h
}

// lastValues are those that some acknowledged writes can leave.
func (r relaxed) lastValues(writes []relaxedOp) (values []token) {
	if len(writes) == 0 {
		return []token{r.first}
	}
	for _, o := range writes {
		if o.Returned >= writes[len(writes)-1].Invoked && !slices.Contains(values, o.writes) {
			values = append(values, o.writes)
		}
	}
	return values
}

// windowSpec specifies the operations of a window.
var windowSpec = checker.Spec[token, access, struct{}]{
	Init:     func() token { return beforeCut },
	Hash:     func(t token) uint64 { return uint64(t) },
	ReadOnly: func(a access) bool { return a.writes == noToken },
	Step: func(state token, a access, _ struct{}, known bool) (token, bool) {
		switch {
		case state == beforeCut && a.sees != beforeCut:
			return state, a.early || !known
		case a.differs && state != a.sees:
			return state, true
		case a.differs && a.writes == noToken, a.sees != noToken && a.sees != state:
			return state, !known
		}
		return cmp.Or(a.writes, state), true
	},
}
