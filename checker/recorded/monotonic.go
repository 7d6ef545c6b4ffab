package recorded

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// monotonic is integers by key that only grow, as in Jepsen's test of TiDB. Each key's values order the
// operations that saw them, and these orders and real time must have no cycle.
var monotonic = &Model{
	Name:      "monotonic",
	Shows:     "inc 0, which returns {0 5}; read {0 5, 1 2}",
	fs:        []string{"inc", "read"},
	prepare:   func(_ *History, calls *pile, _ Format) error { return oneObject(calls, "monotonic") },
	translate: translateMonotonic,
	judge:     judgePlain("monotonic", judgeMonotonic),
}

func translateMonotonic(h *History, c *call, o *history.Op) error {
	if o.Input, o.Output = (plainCall{f: c.f}), c.response; c.f == "inc" {
		o.Input = plainCall{c.f, c.request}
	}
	if c.outcome == history.OK && c.response.isNil() {
		h.withoutResult(o)
	} else if _, ok := keyValues(c.response); c.outcome == history.OK && !ok {
		return c.errorf("this %s wants the integers that it saw by key, such as {0 5, 1 2}, but line %d has %s", c.f, c.endLine, brief(c.response))
	}
	return nil
}

// keyValues reads a map of integers. A key that does not exist yet is -1 or nil.
func keyValues(v Value) (values map[Value]int64, ok bool) {
	entries, values := v.items(), map[Value]int64{}
	for i := 1; i < len(entries); i += 2 {
		n, err := strconv.ParseInt(string(entries[i]), 10, 64)
		if entries[i] == null {
			n = -1
		} else if err != nil {
			return nil, false
		}
		values[entries[i-1]] = n
	}
	return values, v.kind() == kindMap
}

// precedence is a graph whose first nodes are operations. Each order is a chain of further nodes, so that
// the graph has linear size: an operation leads into the chain, and follows an earlier node of it.
type precedence struct {
	ops  []plainOp // by return
	next [][]int32
}

func byReturn(a, b plainOp) int { return cmp.Compare(a.Returned, b.Returned) }

func judgeMonotonic(h []plainOp) checker.Result {
	g := &precedence{ops: slices.DeleteFunc(h, func(o plainOp) bool { return o.Outcome != history.OK })}
	slices.SortFunc(g.ops, byReturn)
	g.next = make([][]int32, len(g.ops))
	var times []span
	keys, values := map[Value][]span{}, 0
	for i, o := range g.ops {
		times = append(times, span{int32(i), int64(o.Invoked), int64(o.Returned)})
		seen, _ := keyValues(o.response)
		for key, n := range seen {
			keys[key], values = append(keys[key], span{int32(i), n, n}), values+1
		}
	}
	if values == 0 {
		return checker.Result{Detail: "no operation returned a value, so the history is inconclusive"}
	}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		g.order(keys[key])
	}
	g.order(times)
	if cycle := g.cycle(); cycle != nil {
		return g.describe(cycle)
	}
	r := passed(fmt.Sprintf("the values of %s and real time order the %s without a cycle",
		english.Plural(len(keys), "key"), english.Plural(len(g.ops), "operation")))
	for _, seen := range keys {
		r.Witnessed = r.Witnessed || g.followsIncrement(seen)
	}
	return r
}

// followsIncrement reports whether one of the operations that saw a key began after an increment had returned it.
// It could then have seen a smaller value.
func (g *precedence) followsIncrement(seen []span) bool {
	first, last := uint64(math.MaxUint64), uint64(0)
	for _, s := range seen {
		o := g.ops[s.op]
		last = max(last, o.Invoked)
		if o.f == "inc" {
			first = min(first, o.Returned)
		}
	}
	return first < last
}

// span is the place of an operation in an order. It follows those whose to is below its from.
type span struct {
	op       int32
	from, to int64
}

func (g *precedence) order(spans []span) {
	slices.SortStableFunc(spans, func(a, b span) int { return cmp.Compare(a.to, b.to) })
	chain := int32(len(g.next))
	g.next = append(g.next, make([][]int32, len(spans))...)
	link := func(from, to int32) { g.next[from] = append(g.next[from], to) }
	for i, s := range spans {
		if link(s.op, chain+int32(i)); i > 0 {
			link(chain+int32(i)-1, chain+int32(i))
		}
		if n := sort.Search(len(spans), func(j int) bool { return spans[j].to >= s.from }); n > 0 {
			link(chain+int32(n)-1, s.op)
		}
	}
}

// cycle returns the operations of a cycle in order, or nil. It removes the nodes that nothing leads to, and
// walks backwards among the rest until it meets one again.
func (g *precedence) cycle() (ops []int32) {
	into, free := make([]int32, len(g.next)), []int32(nil)
	for _, next := range g.next {
		for _, n := range next {
			into[n]++
		}
	}
	for n := range into {
		if into[n] == 0 {
			free = append(free, int32(n))
		}
	}
	for ; len(free) > 0; free = free[1:] {
		for _, n := range g.next[free[0]] {
			if into[n]--; into[n] == 0 {
				free = append(free, n)
			}
		}
	}
	at := int32(slices.IndexFunc(into, func(n int32) bool { return n > 0 }))
	if at < 0 {
		return nil
	}
	before, met := make([]int32, len(into)), make([]bool, len(into))
	for from, next := range slices.Backward(g.next) { // so that operations win over chains
		for _, n := range next {
			if into[from] > 0 {
				before[n] = int32(from)
			}
		}
	}
	for ; !met[at]; at = before[at] {
		met[at] = true
	}
	for ; met[at]; at = before[at] {
		if met[at] = false; int(at) < len(g.ops) {
			ops = append(ops, at)
		}
	}
	slices.Reverse(ops)
	return ops
}

// reason says why one operation precedes another, or "".
func reason(a, b plainOp) string {
	first, _ := keyValues(a.response)
	second, _ := keyValues(b.response)
	for _, key := range slices.Sorted(maps.Keys(first)) {
		if n, ok := second[key]; ok && first[key] < n {
			return fmt.Sprintf("%v saw key %s at %d, and %v at %d", a, brief(key), first[key], b, n)
		}
	}
	if a.Returned < b.Invoked {
		return fmt.Sprintf("%v returned before %v began", a, b)
	}
	return ""
}

// describe leaves out the operations that a cycle can skip, and words its edges.
func (g *precedence) describe(cycle []int32) checker.Result {
	var path []plainOp
	for _, i := range cycle {
		for len(path) > 1 && reason(path[len(path)-2], g.ops[i]) != "" {
			path = path[:len(path)-1]
		}
		if path = append(path, g.ops[i]); len(path) > 1 && reason(g.ops[i], path[len(path)-2]) != "" {
			path = path[len(path)-2:]
			break
		}
	}
	edges := make([]string, len(path))
	for i := range path {
		edges[i] = reason(path[i], path[(i+1)%len(path)])
	}
	return violation("non-monotonic values", fmt.Sprintf("each of %d operations must precede the next: %s", len(path), strings.Join(edges, "; ")), path...)
}
