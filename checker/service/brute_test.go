package service_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The definitions here try all that may have happened, and share no code with the checkers.

type judge = func([]history.Op) ([]checker.Result, error)

// random is a small history in the making. Its operations overlap, and touch at their ends.
type random struct {
	*rand.Rand
	h   []history.Op
	now uint64
}

func pick[T any](r *random, from ...T) T { return from[r.IntN(len(from))] }

func (r *random) add(in, out any, audit bool) {
	r.now += 1 + r.Uint64N(2)
	o := history.Op{ID: history.ID{Client: 1 + r.IntN(2), N: len(r.h) + 1}, Input: in, Audit: audit, Invoked: r.now,
		Outcome: pick(r, history.OK, history.OK, history.OK, history.OK, history.OK, history.Failed, history.Unknown)}
	if o.Outcome != history.Unknown {
		o.Returned = r.now + r.Uint64N(4)
	}
	if o.Outcome == history.OK {
		o.Output = out
	}
	r.h = append(r.h, o)
}

// compare checks a property on random histories, which must give each of the verdicts in want often.
func compare(t *testing.T, j judge, property string, fill func(*random), brute func([]history.Op) checker.Verdict, want ...checker.Verdict) {
	t.Helper()
	counts := map[checker.Verdict]int{}
	for seed := range uint64(1000) {
		r := &random{Rand: rand.New(rand.NewPCG(seed, 0))}
		fill(r)
		results, err := j(r.h)
		got := checker.Merge(slices.DeleteFunc(results, func(r checker.Result) bool { return r.Property != property }))
		if verdict := brute(r.h); err != nil || got.Verdict != verdict || verdict.Broken() != (len(got.Ops) > 0) {
			t.Fatalf("%s, seed %d: got %v (%s; %d operations; error %v), want %v for\n%s", property, seed, got.Verdict, got.Detail, len(got.Ops), err, verdict, dump(r.h))
		}
		counts[got.Verdict]++
	}
	for _, v := range want {
		if counts[v] < 10 {
			t.Errorf("%s: the verdicts are %v, want at least 10 times %v", property, counts, v)
		}
	}
}

func dump(h []history.Op) (text string) {
	for _, o := range h {
		text += fmt.Sprintf("%d-%d audit=%v %v\n", o.Invoked, o.Returned, o.Audit, o)
	}
	return text
}

func where[In any](h []history.Op, fits func(history.Op, In) bool) (some []history.Op) {
	for _, o := range h {
		if in, ok := o.Input.(In); ok && fits(o, in) {
			some = append(some, o)
		}
	}
	return some
}

func succeeded[In any](h []history.Op) []history.Op {
	return where(h, func(o history.Op, _ In) bool { return o.Outcome == history.OK })
}

// lastAudit is the last read of an audit that succeeded.
func lastAudit[In comparable](h []history.Op, read In) (history.Op, bool) {
	reads := where(h, func(o history.Op, in In) bool { return in == read && o.Audit && o.Outcome == history.OK })
	if len(reads) == 0 {
		return history.Op{}, false
	}
	return reads[len(reads)-1], true
}

// arrivals yields each set of attempts that may have reached the service.
func arrivals(attempts []history.Op) (sets [][]history.Op) {
	sets = [][]history.Op{nil}
	for _, o := range attempts {
		for i, set := range sets {
			switch with := append(slices.Clip(set), o); o.Outcome {
			case history.OK:
				sets[i] = with
			case history.Unknown:
				sets = append(sets, with)
			}
		}
	}
	return sets
}

func begunBy(attempts []history.Op, read history.Op) bool {
	return slices.ContainsFunc(attempts, func(o history.Op) bool { return o.Invoked <= read.Returned })
}

// verdict says what follows if some explanation is safe, some also complete, and the audit has read everything.
func verdict(safe, complete, audited bool) checker.Verdict {
	switch {
	case !safe:
		return checker.Violated
	case !complete:
		return checker.Stalled
	case !audited:
		return checker.Unknown
	}
	return checker.Holds
}

var allVerdicts = []checker.Verdict{checker.Holds, checker.Violated, checker.Stalled, checker.Unknown}

func TestDeliveryAgreesWithBruteForce(t *testing.T) {
	fill := func(r *random) {
		r.add(ops.Submit{ID: "a"}, nil, false)
		for i := range 6 {
			if r.IntN(5) >= i {
				r.add(ops.Submit{ID: pick(r, "a", "b")}, r.IntN(2) == 0, i > 2)
			} else {
				listed := pick(r, nil, []string{"a"}, []string{"a"}, []string{"a", "b"}, []string{"b", "a"}, []string{"a", "b", "a"})
				r.add(ops.Effects{Of: pick(r, "x", "x", "x", "y")}, listed, i > 2)
			}
		}
	}
	unacknowledged := func(r *random) {
		r.add(ops.Submit{ID: "a"}, nil, false)
		r.h[0].Outcome, r.h[0].Returned = history.Unknown, 0
		for i := range 4 {
			r.add(ops.Effects{Of: pick(r, "x", "y")}, pick(r, nil, []string{"a"}), i > 1)
		}
	}
	compare(t, service.ExactlyOnce, "exactly-once", unacknowledged, delivered(1, 1), checker.Holds, checker.Stalled)
	compare(t, service.AtMostOnce, "at-most-once", unacknowledged, delivered(0, 1), checker.Holds)
	compare(t, service.ExactlyOnce, "exactly-once", fill, delivered(1, 1), allVerdicts...)
	compare(t, service.AtLeastOnce, "at-least-once", fill, delivered(1, 99), allVerdicts...)
	compare(t, service.AtMostOnce, "at-most-once", fill, delivered(0, 1), checker.Holds, checker.Violated, checker.Unknown)
}

func delivered(least, most int) func([]history.Op) checker.Verdict {
	return func(h []history.Op) checker.Verdict {
		var verdicts []checker.Verdict
		reads := where(h, func(history.Op, ops.Effects) bool { return true })
		for _, id := range []string{"a", "b"} {
			count := func(read history.Op) int {
				return len(slices.DeleteFunc(slices.Clone(read.Output.([]string)), func(x string) bool { return x != id }))
			}
			attempts := where(h, func(_ history.Op, in ops.Submit) bool { return in.ID == id })
			safe := slices.ContainsFunc(arrivals(attempts), func(arrived []history.Op) bool {
				return !slices.ContainsFunc(succeeded[ops.Effects](h), func(read history.Op) bool {
					return count(read) > most || count(read) > 0 && !begunBy(arrived, read)
				})
			})
			complete, audited := true, len(reads) > 0
			for _, o := range reads {
				read, ok := lastAudit(h, o.Input.(ops.Effects))
				for _, s := range succeeded[ops.Submit](attempts) {
					complete = complete && (!ok || s.Audit || s.Returned >= read.Invoked || count(read) >= least)
				}
				for _, other := range succeeded[ops.Effects](h) {
					late := slices.ContainsFunc(attempts, func(s history.Op) bool { return s.Audit || s.Invoked >= read.Invoked })
					accepted := count(other) > 0 && (other.Input != read.Input || other.Returned < read.Invoked)
					complete = complete && (!ok || late || !accepted || count(read) >= least)
				}
				audited = audited && ok
			}
			verdicts = append(verdicts, verdict(safe, complete, audited))
		}
		return checker.Combine(verdicts...)
	}
}

func TestAtomicityAgreesWithBruteForce(t *testing.T) {
	fill := func(r *random) {
		fate := map[string]ops.Decision{"a": pick(r, ops.Committed, ops.Aborted), "b": pick(r, ops.Committed, ops.Aborted)}
		state := func(id string) ops.Decision {
			if r.IntN(6) > 0 {
				return fate[id]
			}
			return pick(r, ops.Committed, ops.Aborted, ops.Undecided)
		}
		participants := map[string][]string{"a": pick(r, nil, []string{"p"}, []string{"p", "q"})}
		for i := range 7 {
			if id := pick(r, "a", "b"); i == 0 || r.IntN(4) >= i {
				r.add(ops.Atomic{ID: id, Participants: participants[id]}, state(id), i > 2)
				continue
			}
			states := map[string]ops.Decision{"a": state("a"), "b": state("b")}
			delete(states, pick(r, "a", "b", "", "", "", ""))
			r.add(ops.Decisions{At: pick(r, "p", "q")}, states, i > 2)
		}
	}
	compare(t, service.AtomicCommit, "atomic-commit", fill, atomic(false), allVerdicts...)
	compare(t, service.Saga, "atomic-saga", fill, atomic(true), allVerdicts...)
}

func atomic(saga bool) func([]history.Op) checker.Verdict {
	return func(h []history.Op) checker.Verdict {
		var named []string
		for _, o := range h {
			if in, ok := o.Input.(ops.Atomic); ok {
				named = append(named, in.Participants...)
			} else {
				named = append(named, o.Input.(ops.Decisions).At)
			}
		}
		audited := len(named) > 0 && !slices.ContainsFunc(named, func(p string) bool {
			_, ok := lastAudit(h, ops.Decisions{At: p})
			return !ok
		})
		var verdicts []checker.Verdict
		for _, id := range []string{"a", "b"} {
			attempts := where(h, func(_ history.Op, in ops.Atomic) bool { return in.ID == id })
			safe, complete := false, false
			for _, arrived := range arrivals(attempts) {
				for _, fate := range []ops.Decision{ops.Committed, ops.Aborted} {
					if explains(h, id, arrived, fate, saga) {
						safe, complete = true, complete || reached(h, id, attempts, named, fate)
					}
				}
			}
			verdicts = append(verdicts, verdict(safe, complete, audited))
		}
		return checker.Combine(verdicts...)
	}
}

// explains reports whether all answers and reads are possible on the way to a fate.
func explains(h []history.Op, id string, arrived []history.Op, fate ops.Decision, saga bool) bool {
	for _, o := range succeeded[ops.Atomic](arrived) {
		if o.Output != fate && o.Output != ops.Undecided {
			return false
		}
	}
	for _, read := range succeeded[ops.Decisions](h) {
		possible := []ops.Decision{"", ops.Undecided}
		if fate == ops.Aborted {
			possible = append(possible, ops.Aborted)
		}
		takesPart := slices.ContainsFunc(arrived, func(o history.Op) bool {
			named := o.Input.(ops.Atomic).Participants
			return named == nil || slices.Contains(named, read.Input.(ops.Decisions).At)
		})
		if takesPart && begunBy(arrived, read) && (fate == ops.Committed || saga) {
			possible = append(possible, ops.Committed)
		}
		if !slices.Contains(possible, read.Output.(map[string]ops.Decision)[id]) {
			return false
		}
	}
	return true
}

// reached reports whether the last audits show a fate.
func reached(h []history.Op, id string, attempts []history.Op, participants []string, fate ops.Decision) bool {
	if len(attempts) > 0 && attempts[0].Input.(ops.Atomic).Participants != nil {
		participants = attempts[0].Input.(ops.Atomic).Participants
	}
	for _, p := range participants {
		read, ok := lastAudit(h, ops.Decisions{At: p})
		if !ok || slices.ContainsFunc(attempts, func(o history.Op) bool { return o.Audit || o.Invoked >= read.Invoked || o.Returned >= read.Invoked }) {
			continue
		}
		if d := read.Output.(map[string]ops.Decision)[id]; d != fate && (d != "" || fate == ops.Committed) {
			return false
		}
	}
	return true
}

// item is the n-th value of an operation.
type item struct {
	op    history.Op
	n     int
	value int
}

// orderable reports whether items have an order that respects real time, in which each exceeds the one before by step.
func orderable(items []item, least, step int) bool {
	for i, x := range items {
		rest := slices.Delete(slices.Clone(items), i, i+1)
		blocked := slices.ContainsFunc(rest, func(y item) bool { return y.op.Returned < x.op.Invoked || y.op.ID == x.op.ID && y.n < x.n })
		if !blocked && x.value >= least && orderable(rest, x.value+step, step) {
			return true
		}
	}
	return len(items) == 0
}

func ordered(groups map[any][]item, step int) checker.Verdict {
	for _, items := range groups {
		if !orderable(items, 0, step) {
			return checker.Violated
		}
	}
	return checker.Holds
}

func TestLeasesAgreeWithBruteForce(t *testing.T) {
	fill := func(r *random) {
		for i := range uint64(8) {
			lock, token, resource := pick(r, "k", "l", "l", "l"), 1+i+r.Uint64N(4), pick(r, "", "", "", "r")
			switch kind := r.IntN(8); {
			case i == 0 || kind < 4:
				answer := pick(r, ops.LockResult{Answer: ops.Granted, Token: token}, ops.LockResult{Answer: ops.Granted, Token: token}, ops.LockResult{Answer: ops.Busy},
					ops.LockResult{Answer: pick(r, ops.AlreadyHeld, ops.Renewed), Token: token})
				r.add(ops.Lock{Kind: pick(r, ops.Try, ops.Acquire), Name: lock}, answer, i > 4)
			case kind < 7:
				r.add(ops.FencedWrite{Lock: lock, Resource: resource, Token: token}, r.IntN(5) > 0, false)
			default:
				r.add(ops.AcceptedTokens{Lock: lock}, []uint64{2, token, token + r.Uint64N(3)}, false)
			}
		}
	}
	compare(t, service.Fencing, "tokens-increase", fill, tokensIncrease, checker.Holds, checker.Violated)
	compare(t, service.Fencing, "no-stale-write", fill, noStaleWrite, checker.Holds, checker.Violated)
	retries := func(r *random) {
		for range 5 {
			r.add(ops.FencedWrite{Lock: "l", Token: 1 + r.Uint64N(2), Value: pick(r, "", "a", "a", "b")}, r.IntN(5) > 0, false)
		}
	}
	compare(t, service.Fencing, "no-stale-write", retries, noStaleWrite, checker.Holds, checker.Violated)
	compare(t, service.Leases, "lock-available", fill, lockAvailable, checker.Holds, checker.Stalled, checker.Unknown)
}

// tokensIncrease puts the grant of a token before the answers that repeat it, and gives each token to one client.
func tokensIncrease(h []history.Op) checker.Verdict {
	groups, answers := map[any][]item{}, where(h, tellsHolder)
	for _, o := range answers {
		out := o.Output.(ops.LockResult)
		value := 2*int(out.Token) + 1
		if out.Answer == ops.Granted {
			value--
		}
		for _, x := range answers {
			other := x.Output.(ops.LockResult)
			bothNew := out.Answer == ops.Granted && other.Answer == ops.Granted
			if x.ID != o.ID && lockOf(x) == lockOf(o) && other.Token == out.Token && (bothNew || x.ID.Client != o.ID.Client) {
				return checker.Violated
			}
		}
		groups[lockOf(o)] = append(groups[lockOf(o)], item{op: o, value: value})
	}
	return ordered(groups, 0)
}

func noStaleWrite(h []history.Op) checker.Verdict {
	groups := map[any][]item{}
	for _, o := range where(h, func(o history.Op, _ ops.FencedWrite) bool { return o.Output == true }) {
		in := o.Input.(ops.FencedWrite)
		for _, attempt := range where(h, func(_ history.Op, x ops.FencedWrite) bool { return x == in && in.Value != "" }) {
			if attempt.Outcome == history.Unknown || attempt.Output == true {
				o.Invoked = min(o.Invoked, attempt.Invoked)
			}
		}
		groups[in.Lock+"/"+in.Resource] = append(groups[in.Lock+"/"+in.Resource], item{op: o, value: int(in.Token)})
	}
	for _, o := range succeeded[ops.AcceptedTokens](h) {
		for n, token := range o.Output.([]uint64) {
			groups[o.ID] = append(groups[o.ID], item{o, n, int(token)})
		}
	}
	return ordered(groups, 0)
}

func lockAvailable(h []history.Op) checker.Verdict {
	var verdicts []checker.Verdict
	for _, o := range where(h, func(history.Op, ops.Lock) bool { return true }) {
		tries := where(h, func(x history.Op, in ops.Lock) bool { return x.Audit && in.Name == o.Input.(ops.Lock).Name })
		taken := slices.ContainsFunc(succeeded[ops.Lock](tries), func(x history.Op) bool { return x.Output != busy })
		verdicts = append(verdicts, verdict(true, taken || len(tries) == 0, len(tries) > 0))
	}
	return checker.Combine(verdicts...)
}

// tiny has 2 bits of sequence number, 1 of worker id, and the time above them.
var tiny = service.Layout{Time: service.Bits{Shift: 3, Width: 10}, Worker: service.Bits{Shift: 2, Width: 1}}

func TestIDsAgreeWithBruteForce(t *testing.T) {
	fill := func(r *random) {
		holders := pick(r, []string{""}, []string{"n1", "n2"}, []string{"", "n1", "n2", "n3"})
		for i := range 5 {
			ids := []int{8*i + r.IntN(24), 8*i + 12 + r.IntN(16)}[:pick(r, 1, 1, 2)]
			r.add(ops.NextID{Count: len(ids)}, ops.Issued{IDs: ids, By: pick(r, holders...)}, false)
		}
	}
	both := []checker.Verdict{checker.Holds, checker.Violated}
	compare(t, service.UniqueIDs, "unique-ids", fill, func(h []history.Op) checker.Verdict {
		return ordered(idsBy(h, 1, func(_ history.Op, id int) any { return id }), 1)
	}, both...)
	compare(t, bothProperties(service.IncreasingIDs), "both", fill, func(h []history.Op) checker.Verdict {
		return ordered(idsBy(h, 1, func(history.Op, int) any { return nil }), 1)
	}, both...)
	compare(t, bothProperties(service.IncreasingIDsPerClient), "both", fill, func(h []history.Op) checker.Verdict {
		return checker.Combine(ordered(idsBy(h, 1, func(_ history.Op, id int) any { return id }), 1),
			ordered(idsBy(h, 1, func(o history.Op, _ int) any { return o.ID.Client }), 1))
	}, both...)
	const flipped = 8 // in the user's order, this bit is inverted
	own := func(a, b int) int { return (a ^ flipped) - (b ^ flipped) }
	inOwnOrder := func(group func(history.Op, int) any) func([]history.Op) checker.Verdict {
		return func(h []history.Op) checker.Verdict {
			groups := idsBy(h, 1, group)
			for _, items := range groups {
				for i := range items {
					items[i].value ^= flipped
				}
			}
			return checker.Combine(ordered(idsBy(h, 1, func(_ history.Op, id int) any { return id }), 1), ordered(groups, 1))
		}
	}
	compare(t, bothProperties(service.IncreasingIDsFunc(own)), "both", fill, inOwnOrder(func(history.Op, int) any { return nil }), both...)
	compare(t, bothProperties(service.IncreasingIDsPerClientFunc(own)), "both", fill, inOwnOrder(func(o history.Op, _ int) any { return o.ID.Client }), both...)
	compare(t, service.TimeBasedIDs(tiny), "disjoint-id-ranges", fill, disjointRanges, both...)
	compare(t, service.TimeBasedIDsFunc(func(id int) (bool, int64) { return id&4 != 0, int64(id / 8) }), "disjoint-id-ranges", fill, disjointRanges, both...)
}

func bothProperties(j judge) judge {
	return func(h []history.Op) ([]checker.Result, error) {
		results, err := j(h)
		merged := checker.Merge(results)
		merged.Property = "both"
		return []checker.Result{merged}, err
	}
}

// idsBy groups the ids of a history. Their values are in units.
func idsBy(h []history.Op, unit int, group func(o history.Op, id int) any) map[any][]item {
	groups := map[any][]item{}
	for _, o := range succeeded[ops.NextID](h) {
		for n, id := range o.Output.(ops.Issued).IDs.([]int) {
			groups[group(o, id)] = append(groups[group(o, id)], item{o, n, id / unit})
		}
	}
	return groups
}

func disjointRanges(h []history.Op) checker.Verdict {
	type holder struct {
		worker int
		name   string
	}
	groups := idsBy(h, 8, func(o history.Op, id int) any { return holder{id / 4 % 2, o.Output.(ops.Issued).By} })
	users := map[[2]int]int{} // of a worker id and a time
	for key, items := range groups {
		for time := range 12 {
			since := slices.ContainsFunc(items, func(x item) bool { return x.value <= time })
			until := slices.ContainsFunc(items, func(x item) bool { return x.value >= time })
			if by := key.(holder); by.name != "" && since && until {
				if users[[2]int{by.worker, time}]++; users[[2]int{by.worker, time}] > 1 {
					return checker.Violated
				}
			}
		}
	}
	return ordered(groups, 0)
}
