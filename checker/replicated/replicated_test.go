package replicated_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/internal/describe/story"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

type judge = func([]history.Op) ([]checker.Result, error)

// Each operation of these examples has its own client, which is named after the time at which it begins.

func insert(from, to uint64, item string) history.Op {
	return histories.Done(int(from), 1, from, to, ops.CRDT{Kind: ops.Insert, Key: "k1", Item: item}, ops.Result{OK: true})
}

func members(from, to uint64, items ...string) history.Op {
	return histories.Done(int(from), 1, from, to, ops.CRDT{Kind: ops.Members, Key: "k1"}, ops.CRDTValue{Kind: ops.Members, Items: items})
}

func add(from, to uint64, amount int64) history.Op {
	return histories.Done(int(from), 1, from, to, ops.CRDT{Kind: ops.Add, Key: "k1", Amount: amount}, ops.Result{OK: true})
}

func total(from, to uint64, value int64) history.Op {
	return histories.Done(int(from), 1, from, to, ops.CRDT{Kind: ops.Total, Key: "k1"}, ops.CRDTValue{Kind: ops.Total, Total: value})
}

func unknown(o history.Op) history.Op { return histories.Doubt(o.ID.Client, 1, o.Invoked, o.Input) }

func failed(o history.Op) history.Op {
	return histories.Refused(o.ID.Client, 1, o.Invoked, o.Returned, o.Input)
}

// worst returns the first result with the combined verdict.
func worst(t *testing.T, check judge, h []history.Op) checker.Result {
	t.Helper()
	results, err := check(h)
	if err != nil {
		t.Fatal(err)
	}
	worst := results[0]
	for _, r := range results {
		if story.Promise(r.Property) == "" {
			t.Errorf("the property %s has no description", r.Property)
		}
		if checker.Combine(worst.Verdict, r.Verdict) != worst.Verdict {
			worst = r
		}
	}
	return worst
}

// want checks the worst result, printed as its verdict, its operations and its detail.
func want(t *testing.T, check judge, prefix string, h ...history.Op) {
	t.Helper()
	r := worst(t, check, h)
	var ids []history.ID
	for _, o := range r.Ops {
		ids = append(ids, o.ID)
	}
	if got := fmt.Sprintf("%v %v %s", r.Verdict, ids, r.Detail); !strings.HasPrefix(got, prefix) {
		t.Errorf("\n got %s\nwant %s", got, prefix)
	}
}

func TestBothSetCheckers(t *testing.T) {
	for _, check := range []judge{replicated.Set, replicated.SetFull} {
		want(t, check, `violated [c5#1 c1#1] lost write: the final read, c5#1 members(k1), lacks "a", although c1#1 insert(k1,a) was acknowledged before that read began (2 items are lost)`,
			insert(1, 2, "a"), insert(3, 4, "b"), members(5, 6))
		want(t, check, `violated [c1#1] phantom value: c1#1 members(k1) returned "a", which was never inserted`, members(1, 2, "a"))
		want(t, check, `violated [c3#1 c1#1] aborted read: c3#1 members(k1) returned "a", although c1#1 insert(k1,a) failed`,
			failed(insert(1, 2, "a")), members(3, 4, "a"))
		want(t, check, `violated [c1#1 c3#1] read from the future: c1#1 members(k1) returned "a" before c3#1 insert(k1,a) began`,
			members(1, 2, "a"), insert(3, 4, "a"))
		want(t, check, `violated [c3#1] duplicate item: c3#1 members(k1) returned "a" twice`, insert(1, 2, "a"), members(3, 4, "a", "a"))

		want(t, check, "holds", failed(insert(1, 2, "a")), insert(3, 4, "a"), failed(insert(5, 6, "a")), members(7, 8, "a"))
		want(t, check, "holds", unknown(insert(1, 0, "a")), unknown(insert(2, 0, "b")), members(3, 4, "b"))
		want(t, check, "unknown [] undecided: no read of k1 succeeded", insert(1, 2, "a"), unknown(members(3, 0)))
		want(t, check, "unknown [] undecided: no read of the set succeeded")
		want(t, check, "unknown [] undecided: the final read, c2#1", insert(1, 2, "a"), members(2, 4)) // equal times are concurrent
	}
}

func TestOnlySetFullUsesEarlierReads(t *testing.T) {
	h := []history.Op{unknown(insert(1, 0, "a")), members(2, 3, "a"), members(4, 5)}
	want(t, replicated.Set, "holds", h...)
	want(t, replicated.SetFull, `violated [c4#1 c2#1] lost write: the final read, c4#1 members(k1), lacks "a", although c2#1 members(k1) returned it before that read began`, h...)
	want(t, replicated.SetFull, "holds [] no item of k1 is lost: 2 stable, of which 1 stale (missing from an earlier read); 1 unconfirmed",
		insert(1, 2, "a"), members(3, 4), insert(5, 6, "b"), members(7, 8, "a", "b"), insert(9, 10, "c"))
}

func TestCounter(t *testing.T) {
	check := replicated.Counter
	want(t, check, "violated [c5#1 c3#1] counter too low: c5#1 total(k1) returned 3, but the counter was at least 5: the adds acknowledged before it began, up to c3#1 add(k1,3), sum to 5",
		add(1, 2, 2), add(3, 4, 3), total(5, 6, 3))
	want(t, check, "violated [c2#1] counter too high: c2#1 total(k1) returned 4, but the counter was at most 2: no add was acknowledged before it began, and others may or may not have taken effect",
		unknown(add(1, 0, 2)), total(2, 3, 4))
	want(t, check, "violated [c3#1] counter too high", failed(add(1, 2, 2)), total(3, 4, 2))
	want(t, check, "violated [c1#1] counter too high", total(1, 2, 2), add(3, 4, 2))
	want(t, check, "violated [c3#1 c1#1] counter too high", add(1, 2, -2), total(3, 4, 0))
	want(t, check, "holds", add(1, 9, -2), add(2, 9, 3), total(3, 4, -2), total(5, 6, 3))
	want(t, check, "holds", add(1, 2, 2), total(2, 3, 0), total(4, 5, 3), add(5, 6, 1))
	want(t, check, "holds [] no read of k1 succeeded", add(1, 2, 2))
}

func TestMalformedHistoriesAreErrors(t *testing.T) {
	for _, c := range []struct {
		check judge
		h     []history.Op
		want  string
	}{
		{replicated.Set, []history.Op{add(1, 2, 1)}, "operation c1#1: add(k1,1) is neither insert nor members"},
		{replicated.SetFull, []history.Op{histories.Done(1, 1, 1, 2, "read", nil)}, "input is a string, want an ops.CRDT"},
		{replicated.Counter, []history.Op{histories.Done(1, 1, 1, 2, ops.CRDT{Kind: ops.Total}, 5)}, "output is a int, want an ops.CRDTValue"},
		{replicated.Counter, []history.Op{add(2, 0, 1)}, "returned at 0, before it was invoked at 2"},
		{replicated.Counter, []history.Op{add(1, 2, math.MaxInt64), add(3, 4, 1)}, "operation c3#1: the amounts added to k1 overflow"},
		{replicated.Counter, []history.Op{add(1, 2, math.MinInt64), add(3, 4, -1)}, "overflow"},
	} {
		if _, err := c.check(c.h); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %s", err, c.want)
		}
	}
}
