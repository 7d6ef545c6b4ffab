package service_test

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// call is an operation. Its output may be history.Failed or history.Unknown instead.
type call struct {
	in, out any
	audit   bool
}

func client(in, out any) call { return call{in, out, false} }
func audit(in, out any) call  { return call{in, out, true} }

// serial is the history of calls that c1 makes one after the other.
func serial(calls ...call) (h []history.Op) {
	for i, c := range calls {
		o := history.Op{ID: history.ID{Client: 1, N: i + 1}, Input: c.in, Audit: c.audit, Invoked: uint64(2*i + 1)}
		if outcome, ok := c.out.(history.Outcome); ok {
			o.Outcome = outcome
		} else {
			o.Outcome, o.Output = history.OK, c.out
		}
		if o.Outcome != history.Unknown {
			o.Returned = o.Invoked + 1
		}
		h = append(h, o)
	}
	return h
}

// said has the results in a line: the verdict, the numbers of the operations and the detail of each.
func said(j judge, h []history.Op) string {
	results, err := j(h)
	if errors.As(err, new(misuse.Workload)) {
		return "misuse: " + err.Error()
	}
	var lines []string
	for _, r := range results {
		var named []int
		for _, o := range r.Ops {
			named = append(named, o.ID.N)
		}
		lines = append(lines, strings.TrimSpace(fmt.Sprint(r.Verdict, " ", named, " ", r.Detail)))
	}
	return strings.Join(lines, " | ")
}

type example struct {
	name  string
	judge judge
	calls []call
	want  string // the beginning of what said returns
}

func check(t *testing.T, examples []example) {
	t.Helper()
	for _, e := range examples {
		if got := said(e.judge, serial(e.calls...)); !strings.HasPrefix(got, e.want) {
			t.Errorf("%s:\n got %s\nwant %s", e.name, got, e.want)
		}
	}
}

var (
	submitA, charges = ops.Submit{ID: "a"}, ops.Effects{Of: "charge"}
	atomicA          = ops.Atomic{ID: "a", Participants: []string{"p", "q"}}
	atP, atQ         = ops.Decisions{At: "p"}, ops.Decisions{At: "q"}
	tryL, nextID     = ops.Lock{Kind: ops.Try, Name: "l"}, ops.NextID{Count: 1}
	writeA, writeB   = ops.FencedWrite{Lock: "l", Token: 1, Value: "a"}, ops.FencedWrite{Lock: "l", Token: 2, Value: "b"}
	busy             = ops.LockResult{Answer: ops.Busy}
	snowflakes       = service.TimeBasedIDs(service.Snowflake())
)

func granted(token uint64) ops.LockResult { return ops.LockResult{Answer: ops.Granted, Token: token} }

func a(state string) map[string]string { return map[string]string{"a": state} }

func TestFindingsNameTheCulpritFirst(t *testing.T) {
	var fiveLost []call
	for _, id := range []string{"a", "b", "c", "d", "e"} {
		fiveLost = append(fiveLost, client(ops.Submit{ID: id}, nil))
	}
	check(t, []example{
		{"a client sees a duplicate", service.ExactlyOnce, []call{client(submitA, history.Unknown), client(charges, []string{"a", "a"})},
			`violated [2 1] duplicate effect: "a" has a duplicate charge; c1#2 effects(charge) lists it 2 times`},
		{"never submitted", service.AtMostOnce, []call{client(charges, []string{"a"})},
			`violated [1] unexpected effect: "a" has an unexpected charge; c1#1 effects(charge) lists it, but no client requested it`},
		{"submitted later", service.AtLeastOnce, []call{client(charges, []string{"a"}), client(submitA, 1)},
			`violated [1 2] unexpected effect: "a" has an unexpected charge; c1#1 effects(charge) lists it, but c1#2 submit("a") began only later`},
		{"many are missing", service.ExactlyOnce, append(fiveLost, audit(charges, []string{}), audit(charges, []string{"a"}), audit(charges, history.Unknown)),
			`stalled [7 2 3 4] missing effect: "b" was acknowledged but has no charge; in the last audit, c1#7 effects(charge) lists no effect of c1#2 submit("b"), c1#3 submit("c"), c1#4 submit("d") or 1 more`},
		{"a dual write", service.ExactlyOnce, []call{client(submitA, history.Unknown), audit(ops.Effects{Of: "mail"}, []string{}), audit(charges, []string{"a"})},
			`stalled [2 3 1] partial effect: "a" has its charge but no mail; c1#3 effects(charge) lists it, but in the last audit, c1#2 effects(mail) does not`},
		{"an effect vanishes", service.AtLeastOnce, []call{client(submitA, history.Unknown), client(charges, []string{"a"}), audit(charges, []string{})},
			`stalled [3 2 1] lost effect: "a" had its charge, which is gone; c1#2 effects(charge) lists it, but in the last audit, c1#3 effects(charge) does not`},
		{"an outsider commits", service.AtomicCommit, []call{client(atomicA, true), client(ops.Decisions{At: "r"}, a("committed"))},
			`violated [2 1] unexpected commit: "a" is unexpectedly committed at r; c1#2 decisions(r) lists it as committed, but c1#1 atomic("a",p,q) does not have that participant`},
		{"an old token is still held", service.Fencing, []call{client(tryL, granted(5)), client(tryL, ops.LockResult{Answer: ops.AlreadyHeld, Token: 4})}, "violated [2 1] falling token"},
		{"a stored answer", service.Fencing, []call{client(writeA, history.Unknown), client(writeB, true), client(writeA, true)}, "holds"},
		{"a rejected write is accepted later", service.Fencing, []call{client(writeA, false), client(writeB, true), client(writeA, true)}, "violated [3 2] stale write"},
		{"participants disagree", service.AtomicCommit, []call{client(atomicA, history.Unknown), client(atP, a("committed")), client(atQ, a("aborted"))},
			`violated [3 2 1] disagreement: "a" is both committed and aborted; c1#2 decisions(p) lists it as committed, but c1#3 decisions(q) lists it as aborted`},
		{"a refused transaction commits", service.Saga, []call{client(atomicA, history.Failed), client(atP, a("committed"))},
			`violated [2 1] unexpected commit: "a" is unexpectedly committed at p; c1#2 decisions(p) lists it as committed, but c1#1 atomic("a",p,q) failed, so it must have no effect`},
		{"of several, the smallest ID", service.AtomicCommit, []call{client(atP, map[string]string{"d": "committed", "c": "committed", "b": "committed", "e": "committed"})},
			`violated [1] unexpected commit: "b" is`},
		{"in doubt, and never run", service.AtomicCommit, []call{audit(atP, map[string]string{"d": "undecided", "c": "undecided", "b": "undecided", "e": "undecided"})},
			`stalled [1] in doubt: "b" stays undecided at p`},
		{"a commit is missing", service.AtomicCommit, []call{client(atomicA, true), audit(atP, a("committed")), audit(atQ, map[string]string{})},
			`stalled [3 1] missing commit: "a" is committed, but missing at q; c1#1 atomic("a",p,q) returned committed, but in the last audit, c1#3 decisions(q) does not list it`},
		{"a token falls", service.Fencing, []call{client(tryL, granted(5)), client(tryL, granted(4))},
			"violated [2 1] falling token: lock l is granted with token 4 after token 5; c1#2 try(l) began after c1#1 try(l) had completed"},
		{"a late write", service.Fencing, []call{client(ops.FencedWrite{Lock: "l", Token: 1}, history.Unknown), client(ops.AcceptedTokens{Lock: "l"}, []uint64{2, 1})},
			"violated [2] stale write: a write with token 1 is accepted after one with token 2; c1#2 accepted_tokens(l) lists them in that order"},
		{"an audit that times out takes no lock", service.Leases, []call{client(tryL, granted(0)), audit(tryL, busy), audit(tryL, history.Unknown)}, "stalled [3 1] stuck lock"},
		{"an audit blocks the next", service.Leases, []call{client(tryL, granted(0)), audit(tryL, granted(0)), audit(tryL, busy)}, "holds"},
		{"twice in a batch", service.UniqueIDs, []call{client(nextID, []string{"x", "x"})}, `violated [1] repeated id: id "x" is issued twice; c1#1 next_id(1) got it twice`},
	})
}

func TestNothingPassesUnchecked(t *testing.T) {
	const noAudit = "unknown [] undecided: no audit ran; unless the run ended early, set Config.Audit to a client that records "
	check(t, []example{
		{"effects without an audit", service.ExactlyOnce, []call{client(submitA, true), client(charges, []string{"a"})}, noAudit + `ops.Effects{Of: "charge"}`},
		{"no read at all", service.AtMostOnce, []call{client(submitA, true)}, noAudit + `ops.Effects{Of: "…"}`},
		{"a participant is not audited", service.Saga, []call{client(atomicA, "undecided"), audit(atP, a("committed"))},
			`unknown [] undecided: the audit did not complete ops.Decisions{At: "q"}; the client in Config.Audit must record that operation`},
		{"a lock without an audit", service.Leases, []call{client(tryL, busy)}, noAudit + `ops.Lock{Kind: ops.Try, Name: "l"}`},
		{"no tokens", service.Fencing, []call{client(tryL, granted(0))}, "unknown [] undecided: nothing to check, because no grant has a token"},
		{"no ids", service.UniqueIDs, []call{client(nextID, []int{})}, "unknown [] undecided: nothing to check, because c1#1 next_id(1) and all other operations returned no id"},
		{"an empty audit of other operations", service.ExactlyOnce, []call{client("order a", true), audit(charges, []string{})},
			"unknown [] undecided: nothing to check, because no operation is an ops.Submit; the input of c1#1 order a is a string"},
		{"only an audit", service.ExactlyOnce, []call{audit(charges, []string{})}, "holds"},
	})
	for _, j := range []judge{service.ExactlyOnce, service.AtLeastOnce, service.AtMostOnce, service.AtomicCommit, service.Saga,
		service.Fencing, service.Leases, service.UniqueIDs, service.IncreasingIDs, service.IncreasingIDsPerClient, snowflakes,
		service.ExclusiveFor(time.Second), service.OneHolder(0)} {
		check(t, []example{
			{"other operations succeed", j, []call{client("ping", true)}, "unknown [] undecided: nothing to check"},
			{"all operations time out", j, []call{client("ping", history.Unknown)}, "holds"},
			{"no operations", j, nil, "holds"},
		})
	}
}

// The last call of each history is the first that could violate the property.
func TestResultsAreVacuousUntilExercised(t *testing.T) {
	for _, c := range []struct {
		property string
		judge    judge
		calls    []timed
	}{
		{"at-most-once", service.AtMostOnce, []timed{{0, 1, submitA, true}, {2, 9, charges, []string{}}, {4, 9, charges, []string{"a"}}}},
		{"exactly-once", service.ExactlyOnce, []timed{{0, 1, submitA, history.Unknown}, {2, 9, charges, []string{}}, {4, 9, charges, []string{"a"}}}},
		{"atomic-commit", service.AtomicCommit, []timed{{0, 1, ops.Atomic{ID: "a"}, history.Unknown}, {2, 9, atP, map[string]string{}}, {4, 9, atP, a("committed")}}},
		{"tokens-increase", service.Fencing, []timed{{0, 1, tryL, granted(1)}, {2, 1, tryL, granted(2)}}},
		{"no-stale-write", service.Fencing, []timed{{0, 1, writeB, true}, {2, 1, writeB, true}, {4, 1, writeA, false}}},
		{"lock-available", service.Leases, []timed{{0, 9, tryL, granted(0)}, {2, 1, tryL, busy}, {4, 1, tryL, granted(0)}}},
		{"exclusive-leases", service.ExclusiveFor(time.Second), []timed{{0, 1, tryL, granted(0)}, {2, 1, tryL, granted(0)}, {4, 2, tryL, busy}}},
		{"one-holder", service.OneHolder(0), []timed{{0, 1, tryL, busy}, {2, 2, tryL, granted(0)}}},
		{"unique-ids", service.UniqueIDs, []timed{{0, 1, nextID, 1}, {2, 2, nextID, 2}}},
		{"ids-increase-per-client", service.IncreasingIDsPerClient, []timed{{0, 1, nextID, 1}, {2, 2, nextID, 2}, {4, 2, nextID, 3}}},
		{"disjoint-id-ranges", snowflakes, []timed{{0, 1, nextID, 1 << 12}, {2, 1, nextID, 2 << 12}, {4, 1, nextID, 2<<12 + 1}}},
	} {
		h := timedHistory(nil, c.calls...)
		for i := range h {
			h[i].Audit = h[i].ID.Client == 9
		}
		for _, n := range []int{len(h) - 1, len(h)} {
			results, err := c.judge(h[:n])
			i := slices.IndexFunc(results, func(r checker.Result) bool { return r.Property == c.property })
			if want := n < len(h); err != nil || i < 0 || results[i].Verdict != checker.Holds || results[i].Vacuous != want {
				t.Errorf("%s after %d operations: got %+v and the error %v, want it to hold with Vacuous = %t", c.property, n, results, err, want)
			}
		}
	}
}

func TestMisuseIsNoVerdict(t *testing.T) {
	byLength := service.TimeBasedIDsFunc(func(id string) (int, int64) { return 0, int64(len(id)) })
	narrow := service.TimeBasedIDsFunc(func(id int8) (int, int64) { return 0, int64(id) })
	check(t, []example{
		{"effects", service.ExactlyOnce, []call{client(charges, []string{"phantom"}), client(charges, []int{1})}, "misuse: c1#2 effects(charge) returned a []int; want a []string"},
		{"an answer", service.AtomicCommit, []call{client(atomicA, 1)}, `misuse: c1#1 atomic("a",p,q) returned a int; want an ops.Decision`},
		{"decisions", service.Saga, []call{client(atP, []string{"a"})}, "misuse: c1#1 decisions(p) returned a []string; want a map[string]ops.Decision"},
		{"a decision", service.Saga, []call{client(atP, a("done"))}, `misuse: c1#1 decisions(p) says that "a" is "done"; want "committed", "aborted" or "undecided"`},
		{"a grant", service.Leases, []call{client(tryL, uint64(1))}, "misuse: c1#1 try(l) returned a uint64; want an ops.LockResult"},
		{"no answer", service.Fencing, []call{client(tryL, ops.LockResult{Token: 1})}, "misuse: c1#1 try(l) returned an ops.LockResult without an Answer"},
		{"a write", service.Fencing, []call{client(ops.FencedWrite{Lock: "l", Token: 1}, "ok")}, "misuse: c1#1 write(l,token 1) returned a string; want a bool"},
		{"tokens", service.Fencing, []call{client(ops.AcceptedTokens{Lock: "l"}, []int{1})}, "misuse: c1#1 accepted_tokens(l) returned a []int; want a []uint64"},
		{"an id", service.UniqueIDs, []call{client(nextID, 1.5)}, "misuse: c1#1 next_id(1) returned a float64; want an integer"},
		{"no id", service.UniqueIDs, []call{client(nextID, nil)}, "misuse: c1#1 next_id(1) returned a <nil>; want an integer"},
		{"mixed ids", service.UniqueIDs, []call{client(nextID, 1), client(nextID, "1")}, `misuse: c1#2 next_id(1) returned "1", but c1#1 next_id(1) returned 1`},
		{"a layout of text", snowflakes, []call{client(nextID, "x")}, `misuse: c1#1 next_id(1) returned the id "x"; want an integer, or a string of decimal digits`},
		{"a function of strings", byLength, []call{client(nextID, 7)}, "misuse: c1#1 next_id(1) returned the id 7; want a string"},
		{"a function of small integers", narrow, []call{client(nextID, 300)}, "misuse: c1#1 next_id(1) returned the id 300; want a int8"},
		{"an order of strings", service.IncreasingIDsFunc(strings.Compare), []call{client(nextID, 7)}, "misuse: c1#1 next_id(1) returned the id 7; want a string"},
		{"an empty layout", service.TimeBasedIDs(service.Layout{}), nil, "misuse: service.Layout{Time:{Shift:0 Width:0} Worker:{Shift:0 Width:0}} is invalid"},
		{"overlapping fields", service.TimeBasedIDs(service.Layout{Time: service.Bits{Shift: 4, Width: 8}, Worker: service.Bits{Width: 5}}), nil, "misuse: service.Layout"},
		{"a negative shift", service.TimeBasedIDs(service.Layout{Time: service.Bits{Shift: -1, Width: 8}}), nil, "misuse: service.Layout"},
	})
}

func TestIDsOfAllTypesAreOrdered(t *testing.T) {
	type flake int64
	for _, c := range []struct{ small, large any }{
		{int8(-2), -1}, {flake(-1), uint16(0)}, {math.MaxInt32, uint64(math.MaxUint64)}, {[]int64{1, 2}, []flake{3, 4}},
		{"9", "10"}, {"17-10", "18-0"}, {"9-9", "9-10"}, {"9-9", "1-1-1"}, {"19-0", "1a-0"}, {"01AZ", []string{"01B0"}}, {[2]byte{1, 255}, [][]byte{{2, 0}}}, {ops.Issued{IDs: 1, By: "n1"}, 2},
	} {
		check(t, []example{
			{fmt.Sprint(c), service.IncreasingIDs, []call{client(nextID, c.small), client(nextID, c.large)}, "holds [] | holds []"},
			{fmt.Sprint(c), service.IncreasingIDs, []call{client(nextID, c.large), client(nextID, c.small)}, "holds [] | violated [2 1]"},
		})
	}
}

func TestIDsOfAllTypesAreSplit(t *testing.T) {
	for _, c := range []struct {
		judge        judge
		early, later any
	}{
		{snowflakes, "4194304", "8388608"},
		{service.TimeBasedIDsFunc(func(id uint64) (int, int64) { return 0, int64(id) }), 1, 2},
		{service.TimeBasedIDsFunc(func(id string) (string, int64) { return id[:1], int64(id[1]) }), "w1", "w2"},
		{service.TimeBasedIDsFunc(func(id [2]byte) (byte, int64) { return id[0], int64(id[1]) }), []byte{7, 1}, [2]byte{7, 2}},
		{service.TimeBasedIDsFunc(func(id []byte) (byte, int64) { return id[0], int64(id[1]) }), []byte{7, 1}, [2]byte{7, 2}},
	} {
		check(t, []example{
			{fmt.Sprint(c.early), c.judge, []call{client(nextID, c.early), client(nextID, c.later)}, "holds [] | holds []"},
			{fmt.Sprint(c.early), c.judge, []call{client(nextID, c.later), client(nextID, c.early)}, "holds [] | violated [2 1] overlapping id ranges"},
		})
	}
}

// facts lists the verdict and the narrowest name of each result.
func facts(t *testing.T, j judge, h []history.Op) string {
	t.Helper()
	results, err := j(h)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, r := range results {
		all = append(all, strings.TrimSpace(fmt.Sprint(r.Verdict, " ", cmp.Or(r.Evidence.Fact, r.Evidence.Anomaly))))
	}
	return strings.Join(all, ", ")
}

func TestNoAnomalyHidesAnother(t *testing.T) {
	submitB, mails, atomicB := ops.Submit{ID: "b"}, ops.Effects{Of: "mail"}, ops.Atomic{ID: "b", Participants: []string{"p", "q"}}
	for _, e := range []example{
		{"effects", service.ExactlyOnce, []call{client(submitA, true), client(submitB, true), audit(mails, []string{"a", "a", "b", "b", "x"}), audit(charges, []string{"b", "b"})},
			"violated duplicate mail, violated unexpected mail, violated duplicate charge, stalled missing charge"},
		{"decisions", service.AtomicCommit, []call{client(atomicA, true), client(atomicB, true),
			audit(atP, map[string]string{"a": "aborted", "b": "undecided"}), audit(atQ, map[string]string{"b": "committed"})},
			"violated disagreement, stalled in doubt"},
		{"tokens", service.Fencing, []call{client(tryL, granted(5)), client(tryL, granted(5)), client(tryL, granted(4))},
			"violated repeated token, violated falling token"},
	} {
		if got := facts(t, e.judge, serial(e.calls...)); got != e.want {
			t.Errorf("%s:\n got %s\nwant %s", e.name, got, e.want)
		}
	}
}

// attempts is the history of an audit that runs several times, a second apart.
func attempts(all ...[]call) []history.Op {
	h := serial(slices.Concat(all...)...)
	next := 0
	for i, calls := range all {
		life := new(history.Life)
		for range calls {
			o := &h[next]
			o.Life, o.InvokedAt, o.ReturnedAt = life, time.Duration(i)*time.Second, time.Duration(i)*time.Second
			next++
		}
	}
	return h
}

func TestTheWorkOfAnAuditCounts(t *testing.T) {
	probe := func(id string, done ...string) []call {
		return []call{audit(ops.Submit{ID: id}, true), audit(charges, append([]string{}, done...))}
	}
	for want, all := range map[string][][]history.Op{
		"stalled missing charge": {
			attempts(probe("a")),
			attempts(probe("a"), probe("b")),
			attempts(probe("a"), probe("b", "a"), probe("c", "a")),
		},
		"holds": {
			attempts(probe("a", "a")),
			attempts(probe("a"), probe("b"), probe("c", "a")),
			serial(probe("a")...), // the final reads of a recorded history are not repeated
		},
	} {
		for i, h := range all {
			if got := facts(t, service.AtLeastOnce, h); got != want {
				t.Errorf("history %d: got %s, want %s", i+1, got, want)
			}
		}
	}
	undecided := []call{audit(atomicA, history.Unknown), audit(atP, a("undecided")), audit(atQ, a("undecided"))}
	if got := facts(t, service.AtomicCommit, attempts(undecided)); got != "stalled in doubt" {
		t.Errorf("the transaction of an audit: got %s", got)
	}
}

func TestProcessesOfOneClientExcludeEachOther(t *testing.T) {
	release, released := ops.Lock{Kind: ops.Release, Name: "l"}, ops.LockResult{Answer: ops.Released}
	by := func(processes ...int) []history.Op {
		h := serial(client(tryL, granted(0)), client(tryL, granted(0)), client(release, released), client(release, released))
		for i := range h {
			h[i].Process, h[i].InvokedAt, h[i].ReturnedAt = processes[i], time.Duration(i)*time.Second, time.Duration(i)*time.Second
		}
		return h
	}
	for anomaly, j := range map[string]judge{"double grant": service.ExclusiveFor(time.Minute), "two holders": service.OneHolder(0)} {
		if got, want := facts(t, j, by(1, 2, 1, 2)), "violated "+anomaly+" within one client"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		waiting := serial(client(tryL, granted(0)), client(release, released), client(tryL, granted(0)), client(tryL, granted(0)), client(release, released), client(release, released))
		for i, process := range []int{1, 1, 2, 3, 2, 3} {
			waiting[i].Process, waiting[i].InvokedAt, waiting[i].ReturnedAt = process, time.Duration(i)*time.Second, time.Duration(i)*time.Second
		}
		waiting[2].Invoked, waiting[3].Invoked = 2, 2 // before the first release
		if got := facts(t, j, waiting); !strings.Contains(got, "within one client") {
			t.Errorf("two waiters that both get the lock: got %s", got)
		}
		for _, shared := range [][]history.Op{by(1, 1, 1, 1), by(1, 2, 1, 1), by(1, 2, 3, 3)} {
			if got := facts(t, j, shared); got != "holds" {
				t.Errorf("a lock that the processes share: got %s", got)
			}
		}
	}
}
