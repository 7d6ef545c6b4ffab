package spec_test

import (
	"fmt"
	"slices"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// crowds are shapes of histories that made mistakes show: deletes around long operations, a
// chain of swaps, much in doubt.
var crowds = []histories.Shape{
	{Clients: 3, Keys: 1, Ops: 7, Doubt: 25, Lies: 30},
	{Clients: 4, Keys: 1, Ops: 8, Doubt: 10, Lies: 15, Kinds: []ops.Kind{ops.Delete, ops.Get, ops.Put, ops.Get, ops.CAS}},
	{Clients: 5, Keys: 1, Ops: 8, Lies: 15, Kinds: []ops.Kind{ops.Delete, ops.Get, ops.Append, ops.Put}},
	{Clients: 2, Keys: 1, Ops: 9, Doubt: 40, Lies: 20, Kinds: []ops.Kind{ops.CAS, ops.CAS, ops.Get, ops.Append}},
	{Clients: 6, Keys: 1, Ops: 8, Doubt: 15, Lies: 10, Kinds: []ops.Kind{ops.Put, ops.Get, ops.Get}},
}

// Whatever can be decided without a search is, and as brute force does.
func TestSweepOrderAgreesWithBruteForce(t *testing.T) {
	from, to := sweep.Few(t, testlevel.Size(1000, 5_000), 1_000_000, 20_000)
	count := map[checker.Verdict]int{}
	searched, steps := 0, 0
	s := spec.KV()
	equal := s.Equal
	s.Equal = func(a, b spec.Cell) bool { steps++; return equal(a, b) } // called by the search alone
	for seed := from; seed <= to; seed++ {
		h := seeded(crowds[seed%len(crowds)], uint64(seed))
		steps = 0
		got, want := verdict(t, h, s), bruteVerdict(h)
		if got != want {
			t.Fatalf("seed %d: %v, brute force says %v: %v", seed, got, want, h)
		}
		count[got]++
		if steps > 0 {
			searched++
		}
	}
	n := to - from + 1
	t.Logf("%d histories: %v, %d of them by a search", n, count, searched)
	// Measured: 64%, 36% and none of 100,000. Fewer than 1 in 10,000 samples fail by chance.
	if count[checker.Holds] < n/4 || count[checker.Violated] < n/4 || searched > n/100 {
		t.Errorf("of %d histories %v, %d of them by a search", n, count, searched)
	}
}

// Histories that are easy to get wrong, each with an answer of brute force.
func TestOrderOfTrickyHistories(t *testing.T) {
	get, put, del, cas := histories.Get, histories.Put, histories.Delete, histories.CAS
	ok, saw, absent := histories.Ok(), histories.Saw, histories.Nil()
	for _, c := range []struct {
		name string
		want checker.Verdict
		h    []history.Op
	}{
		{"a delete waits", checker.Holds, []history.Op{between(1, 6, del(), ok), between(2, 3, put("a"), ok), between(4, 5, get(), absent)}},
		{"a write hides before a delete", checker.Holds, []history.Op{between(1, 4, put("a"), ok), between(2, 3, del(), ok), between(5, 6, get(), absent)}},
		{"who needs absence goes first", checker.Holds, []history.Op{between(1, 4, cas("", "a"), ok), between(2, 3, put("b"), ok)}},
		{"a circle", checker.Violated, []history.Op{between(1, 4, cas("a", "b"), ok), between(2, 3, cas("b", "a"), ok)}},
		{"seen through another", checker.Holds, []history.Op{
			between(1, 2, put("a"), ok), between(3, 0, cas("a", "b"), nil), between(4, 0, cas("b", "c"), nil), between(5, 6, get(), saw("c"))}},
		{"seen through another, and again", checker.Violated, []history.Op{
			between(1, 2, put("a"), ok), between(3, 0, cas("a", "b"), nil), between(4, 0, cas("b", "c"), nil), between(5, 6, get(), saw("c")), between(7, 8, get(), saw("b"))}},
		{"stretches that touch", checker.Holds, []history.Op{
			between(1, 2, put("a"), ok), between(1, 3, put("b"), ok), between(3, 5, get(), saw("a")), between(4, 6, get(), saw("b"))}},
		{"a refusal is a fact", checker.Violated, []history.Op{
			between(1, 4, cas("b", "c"), saw("x")), between(2, 3, put("b"), ok), between(5, 6, get(), saw("c"))}},
		{"one append behind two texts", checker.Violated, []history.Op{
			between(1, 2, put("a"), ok), between(3, 9, histories.Append("x"), ok), between(4, 8, put("b"), ok), between(5, 10, get(), saw("ax")), between(6, 11, get(), saw("bx"))}},
	} {
		for i := range c.h {
			c.h[i].ID.Client, c.h[i].Process = i+1, i+1
		}
		s := spec.KV()
		if got, _ := s.Order(c.h); got != c.want || verdict(t, c.h, s) != c.want || bruteVerdict(c.h) != c.want {
			t.Errorf("%s: %v, in all %v, brute force says %v", c.name, got, verdict(t, c.h, s), bruteVerdict(c.h))
		}
	}
}

// between is an operation with its ends; it was never answered if the second is 0.
func between(from, to uint64, in ops.Op, out any) history.Op {
	if to == 0 {
		return histories.Doubt(1, 1, from, in)
	}
	return histories.Done(1, 1, from, to, in, out)
}

// What a search gives up on: sixteen writes at once, two more, and a stale read.
func TestManyWritesAtOnceAndAStaleRead(t *testing.T) {
	type (
		op     = spec.RegisterOp[int]
		result = spec.RegisterResult[int]
	)
	var h []history.Op
	write := func(client, n int, from, to uint64, v int) {
		h = append(h, histories.Done(client, n, from, to, op{Access: spec.Write, Value: v}, result{OK: true}))
	}
	for client := 1; client <= 16; client++ {
		write(client, 1, uint64(client), uint64(100+client), client)
	}
	write(1, 2, 200, 201, 101)
	write(1, 3, 202, 203, 102)
	h = append(h, histories.Done(1, 4, 204, 205, op{Access: spec.Read}, result{Value: 101}))
	results, err := checker.Linearizable(h, spec.Register(0), 0)
	if err != nil || results[0].Verdict != checker.Violated || results[0].Anomaly != "stale read" {
		t.Errorf("%+v, %v; want a stale read", results, err)
	}
}

// A refusal that does not say what it saw is a fact all the same.
func TestSilentRefusals(t *testing.T) {
	silent := ops.Refused()
	for _, c := range []struct {
		name string
		want checker.Verdict
		h    []history.Op
	}{
		{"of another value", checker.Holds, []history.Op{between(1, 2, histories.Put("3"), histories.Ok()), between(3, 4, histories.CAS("9", "4"), silent)}},
		{"of the value that was there", checker.Violated, []history.Op{between(1, 2, histories.Put("3"), histories.Ok()), between(3, 4, histories.CAS("3", "4"), silent)}},
		{"while it changed", checker.Holds, []history.Op{between(1, 5, histories.Put("3"), histories.Ok()), between(3, 4, histories.CAS("3", "4"), silent)}},
		{"and a stale read", checker.Violated, []history.Op{between(1, 2, histories.Put("3"), histories.Ok()), between(3, 4, histories.CAS("9", "4"), silent), between(5, 6, histories.Get(), histories.Nil())}},
		{"of what is no swap", checker.Violated, []history.Op{between(1, 2, histories.Put("3"), silent)}},
	} {
		for i := range c.h {
			c.h[i].ID.Client, c.h[i].Process = i+1, i+1
		}
		if got := verdict(t, c.h, spec.KV()); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

// Values that repeat are left to a search, which finds soon what is wrong whatever else happened.
func TestWrongAnswersAmongRepeatedValues(t *testing.T) {
	put, get, ok, saw := histories.Put, histories.Get, histories.Ok(), histories.Saw
	var crowd []history.Op // of twenty writes, all at once
	for i := range uint64(20) {
		crowd = append(crowd, between(i+1, 100+i, put([]string{"a", "b"}[i%2]), ok))
	}
	for _, c := range []struct {
		name    string
		then    []history.Op
		want    checker.Verdict
		culprit int
	}{
		{"a value that was never written", []history.Op{between(200, 201, get(), saw("c")), between(202, 203, get(), saw("a"))}, checker.Violated, 21},
		{"a value that was overwritten", []history.Op{between(200, 201, put("c"), ok), between(202, 203, get(), saw("a"))}, checker.Violated, 22},
		{"an absent key", []history.Op{between(200, 201, get(), histories.Nil())}, checker.Violated, 21},
		{"a value that came back", []history.Op{between(200, 201, put("c"), ok), between(200, 203, put("a"), ok), between(204, 205, get(), saw("a"))}, checker.Holds, 0},
	} {
		h := append(slices.Clone(crowd), c.then...)
		for i := range h {
			h[i].ID.Client, h[i].Process = i+1, i+1
		}
		r := judged(t, h, spec.KV(), 5000)
		if r.Verdict != c.want {
			t.Errorf("%s: %v", c.name, r.Verdict)
		}
		if c.culprit > 0 && (len(r.Ops) == 0 || r.Ops[0].ID.Client != c.culprit) {
			t.Errorf("%s: %s", c.name, r.Detail)
		}
	}
}

// A wrong answer that is seen without a search leaves hard keys one short round.
func TestAnObviousViolationEndsTheSearch(t *testing.T) {
	var h []history.Op
	add := func(key string, from, to uint64, in ops.Op, out ops.Result) {
		in.Key = key
		client := len(h) + 1
		h = append(h, histories.Done(client, 1, from, to, in, out))
	}
	all := "1."
	for i := range 14 {
		part := fmt.Sprintf("%d.", i+1) // 1. may be the end of 11.
		all += part
		add("hard", uint64(i+1), uint64(i+101), ops.Op{Kind: ops.Append, Value: part}, histories.Ok())
	}
	add("hard", 200, 201, ops.Op{Kind: ops.Get}, histories.Saw(all))
	add("lost", 300, 301, ops.Op{Kind: ops.Put, Value: "x"}, histories.Ok())
	add("lost", 302, 303, ops.Op{Kind: ops.Get}, histories.Nil())
	results, err := checker.Linearizable(h, spec.KV(), 0)
	if err != nil {
		t.Fatal(err)
	}
	steps := int64(0)
	for _, r := range results {
		steps += r.Steps
	}
	if r := checker.Merge(results); r.Verdict != checker.Violated || r.Key != "lost" || steps > 10_000 {
		t.Errorf("%v on %q after %d steps, want the lost write at once", r.Verdict, r.Key, steps)
	}
}
