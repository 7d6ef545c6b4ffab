package txn_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/internal/dev/sweep"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The definitions in this file use no graph. A history has a level if its transactions can commit in some
// order in which each of them could have returned what it did.

// state is the value of each key. A register holds a list of one element.
type state map[string][]string

// definition tries all commit orders of a history.
type definition struct {
	h      []history.Op
	level  txn.Level
	order  []int
	states []state // before each transaction of order, and after the last
}

func allows(level txn.Level, h []history.Op) bool {
	d := definition{h: h, level: level, states: []state{{}}}
	return d.extend()
}

func (d *definition) extend() bool {
	complete := true
	for i, op := range d.h {
		if op.Outcome == history.Failed || slices.Contains(d.order, i) {
			continue
		}
		if complete = complete && op.Outcome != history.OK; !d.canCommit(op) {
			continue
		}
		after, _ := execute(op, d.states[len(d.order)])
		d.order, d.states = append(d.order, i), append(d.states, after)
		ok := d.extend()
		if d.order, d.states = d.order[:len(d.order)-1], d.states[:len(d.states)-1]; ok {
			return true
		}
	}
	return complete && (d.level != txn.ReadUncommitted || d.writesAreOrdered())
}

func (d *definition) canCommit(op history.Op) bool {
	now := len(d.order)
	switch d.level {
	case txn.ReadUncommitted:
		return true
	case txn.ReadCommitted:
		return d.readsCommitted(op)
	case txn.SnapshotIsolation, txn.StrongSessionSnapshotIsolation, txn.StrongSnapshotIsolation:
		for snapshot := now; snapshot >= 0 && (snapshot == now || !writeSameKey(op, d.h[d.order[snapshot]])); snapshot-- {
			if d.canStartAt(op, snapshot) {
				return true
			}
		}
		return false
	}
	return d.canStartAt(op, now)
}

// canStartAt reports whether a transaction can run on the state after so many commits.
func (d *definition) canStartAt(op history.Op, snapshot int) bool {
	session := d.level == txn.StrongSessionSnapshotIsolation || d.level == txn.StrongSessionSerializable
	strict := d.level == txn.StrongSnapshotIsolation || d.level == txn.StrictSerializable
	for i, other := range d.h {
		earlier := other.Outcome == history.OK && other.Returned < op.Invoked
		if earlier && (strict || session && other.Process == op.Process) && !slices.Contains(d.order[:snapshot], i) {
			return false
		}
	}
	_, reads := execute(op, d.states[snapshot])
	return op.Outcome != history.OK || slices.EqualFunc(reads, readsOf(op), func(x []string, y ops.TxnRead) bool { return slices.Equal(x, valueOf(y)) })
}

// readsCommitted reports whether each read returns a committed state, or one after a write of its own transaction.
func (d *definition) readsCommitted(op history.Op) bool {
	visible, reads := slices.Clone(d.states), readsOf(op)
	for _, s := range op.Input.(ops.Txn).Steps {
		if s.Kind != ops.StepRead {
			visible = append(visible, apply(s, visible[len(visible)-1]))
		} else if op.Outcome == history.OK {
			if !slices.ContainsFunc(visible, func(st state) bool { return slices.Equal(st[s.Key], valueOf(reads[0])) }) {
				return false
			}
			reads = reads[1:]
		}
	}
	return true
}

// writesAreOrdered is read uncommitted: reads return what was written, each element once, and the reads of a list
// are prefixes of its final state, unless they show that they are dirty.
func (d *definition) writesAreOrdered() bool {
	outcomes, byKey := map[string]history.Outcome{}, map[string][][]string{}
	for _, op := range d.h {
		for _, s := range op.Input.(ops.Txn).Steps {
			outcomes[s.Key+s.Value] = op.Outcome
		}
	}
	dirty := map[string]bool{}
	for _, op := range d.h {
		for _, r := range readsOf(op) {
			for i, v := range valueOf(r) {
				outcome, written := outcomes[r.Key+v]
				if !written || slices.Index(valueOf(r), v) != i {
					return false
				}
				dirty[r.Key] = dirty[r.Key] || outcome == history.Failed
			}
			for _, other := range byKey[r.Key] {
				dirty[r.Key] = dirty[r.Key] || !isPrefix(other, r.List) && !isPrefix(r.List, other)
			}
			byKey[r.Key] = append(byKey[r.Key], r.List)
		}
	}
	for key, lists := range byKey {
		if !dirty[key] && slices.ContainsFunc(lists, func(l []string) bool { return !isPrefix(l, d.states[len(d.order)][key]) }) {
			return false
		}
	}
	return true
}

func isPrefix(x, y []string) bool { return len(x) <= len(y) && slices.Equal(x, y[:len(x)]) }

func execute(op history.Op, st state) (after state, reads [][]string) {
	for _, s := range op.Input.(ops.Txn).Steps {
		if s.Kind == ops.StepRead {
			reads = append(reads, st[s.Key])
		} else {
			st = apply(s, st)
		}
	}
	return st, reads
}

func apply(s ops.Step, st state) state {
	st = maps.Clone(st)
	st[s.Key] = written(s, st[s.Key])
	return st
}

// written is the value of a key after a step.
func written(s ops.Step, before []string) []string {
	if s.Kind == ops.StepWrite {
		return []string{s.Value}
	}
	return append(slices.Clip(before), s.Value)
}

func writeSameKey(x, y history.Op) bool {
	return slices.ContainsFunc(x.Input.(ops.Txn).Steps, func(s ops.Step) bool {
		return s.Kind != ops.StepRead && slices.ContainsFunc(y.Input.(ops.Txn).Steps, func(t ops.Step) bool { return t.Kind != ops.StepRead && t.Key == s.Key })
	})
}

func readsOf(op history.Op) []ops.TxnRead {
	result, _ := op.Output.(ops.TxnResult)
	return result.Reads
}

func valueOf(r ops.TxnRead) []string {
	if r.Value != "" {
		return []string{r.Value}
	}
	return r.List
}

func readOf(key string, value []string, register bool) ops.TxnRead {
	if register && len(value) > 0 {
		return ops.TxnRead{Key: key, Value: value[len(value)-1]}
	}
	return ops.TxnRead{Key: key, List: value}
}

// randomHistory has 2 to 6 transactions. They commit in order, but read from any snapshot, are recorded at
// other times, and now and then return nonsense.
func randomHistory(r *rand.Rand, registers bool) []history.Op {
	h, states, keys, values := make([]history.Op, 2+r.IntN(5)), []state{{}}, 2+r.IntN(2), 0
	for i := range h {
		var t ops.Txn
		for range 1 + r.IntN(3) {
			s := ops.Step{Kind: ops.StepRead, Key: "xyz"[r.IntN(keys):][:1]}
			if r.IntN(2) == 0 {
				values++
				if s.Kind, s.Value = ops.StepAppend, strconv.Itoa(values); registers {
					s.Kind = ops.StepWrite
				}
			}
			t.Steps = append(t.Steps, s)
		}
		h[i] = history.Op{Input: t, Outcome: [...]history.Outcome{history.Failed, history.Unknown, history.OK}[min(r.IntN(14), 2)]}
		after, _ := execute(h[i], states[i])
		if h[i].Outcome != history.OK && r.IntN(3) > 0 {
			after = states[i]
		}
		states = append(states, after)
	}
	chaos := 1 + r.IntN(12)
	for i := range h {
		if h[i].Outcome == history.OK {
			h[i].Output = randomReads(r, h[i], states, i, chaos, registers)
		}
	}
	return atRandomTimes(r, h, r.IntN(12))
}

func randomReads(r *rand.Rand, op history.Op, states []state, position, chaos int, registers bool) (result ops.TxnResult) {
	st := states[position-r.IntN(position+1)*r.IntN(2)]
	for _, s := range op.Input.(ops.Txn).Steps {
		if s.Kind != ops.StepRead {
			st = apply(s, st)
			continue
		}
		value := st[s.Key]
		if r.IntN(chaos) == 0 {
			value = states[r.IntN(len(states))][s.Key]
		}
		if value = slices.Clone(value); r.IntN(8*chaos) == 0 {
			switch r.IntN(3) {
			case 0:
				value = append(value, strconv.Itoa(1+r.IntN(6)))
			case 1:
				r.Shuffle(len(value), func(i, j int) { value[i], value[j] = value[j], value[i] })
			default:
				value = value[:r.IntN(len(value)+1)]
			}
		}
		result.Reads = append(result.Reads, readOf(s.Key, value, registers))
	}
	return result
}

// atRandomTimes gives each transaction an interval near its position, and a client that is free then.
func atRandomTimes(r *rand.Rand, h []history.Op, jitter int) []history.Op {
	for i := range h {
		start := 2*i + r.IntN(jitter+1)
		h[i].Invoked, h[i].Returned = uint64(1000*start+2*i+1), uint64(1000*(start+r.IntN(5))+2*i+2)
	}
	slices.SortFunc(h, func(x, y history.Op) int { return int(x.Invoked) - int(y.Invoked) })
	var last []history.Op // of each client
	for i := range h {
		c := r.IntN(len(last) + 1)
		if c == len(last) || last[c].Returned > h[i].Invoked || last[c].Outcome == history.Unknown {
			c, last = len(last), append(last, history.Op{})
		}
		if h[i].ID, h[i].Process = (history.ID{Client: c + 1, N: last[c].ID.N + 1}), c; h[i].Outcome == history.Unknown {
			h[i].Returned = 0
		}
		last[c] = h[i]
	}
	return h
}

func show(h []history.Op) string {
	var b strings.Builder
	for _, op := range h {
		fmt.Fprintf(&b, "\n\t%5d-%-5d %v", op.Invoked, op.Returned, op)
	}
	return b.String()
}

// tally counts verdicts on one kind of history.
type tally struct {
	violations, passes, unproved int
	missed                       []string // the level of each
}

func compareWithDefinitions(t *testing.T, seed uint64, registers bool, n *tally) {
	h := randomHistory(rand.New(rand.NewPCG(seed, 1)), registers)
	report := mustCheck(t, h)
	for _, level := range txn.Levels() {
		result, allowed, complete := report.Result(level), allows(level, h), report.Complete(level)
		switch {
		case result.Verdict == checker.Unknown:
			t.Fatalf("seed %d, %v: undecided%s", seed, level, show(h))
		case allowed && result.Verdict == checker.Violated:
			t.Fatalf("seed %d, %v: false alarm %s%s", seed, level, result.Detail, show(h))
		case !allowed && result.Verdict == checker.Holds && complete:
			t.Fatalf("seed %d, %v: missed a violation%s", seed, level, show(h))
		case !complete && claimsCompleteness(level, registers):
			t.Fatalf("seed %d, %v: the verdict is not proved%s", seed, level, show(h))
		case allowed:
			if n.passes++; !complete {
				n.unproved++
			}
		default:
			if n.violations++; !complete {
				n.missed = append(n.missed, level.String())
			}
		}
	}
	for _, a := range report.Anomalies {
		checkCycle(t, a, h)
	}
}

func claimsCompleteness(level txn.Level, registers bool) bool {
	if registers {
		return level <= txn.ReadCommitted
	}
	return level != txn.ReadUncommitted && !strings.Contains(level.String(), "snapshot")
}

// checkCycle checks that a cycle is simple, has the edges that its name says, and that each could be what it claims.
func checkCycle(t *testing.T, a txn.Anomaly, h []history.Op) {
	t.Helper()
	kinds := ""
	for i, d := range a.Cycle {
		from, to := a.Ops[i], a.Ops[(i+1)%len(a.Cycle)]
		ok := strings.HasPrefix(d.Text, from.ID.String()+" ") && strings.Contains(d.Text, " "+to.ID.String()+" ")
		if d.Key == "" {
			ok = ok && from.Outcome == history.OK && from.Returned < to.Invoked && (d.Kind == "realtime" || from.Process == to.Process)
		} else {
			ok = ok && touches(from, d.Key, d.Kind[0] == 'r') && touches(to, d.Key, d.Kind[1] == 'r')
		}
		if kinds += " " + d.Kind; !ok {
			t.Fatalf("%s: %+v does not lead from %v to %v%s", a.Detail, d, from.ID, to.ID, show(h))
		}
	}
	rws, adjacent := strings.Count(kinds, "rw"), strings.Contains(kinds+kinds, "rw rw")
	for prefix, ok := range map[string]bool{"G0": rws+strings.Count(kinds, "wr") == 0, "G1c": rws == 0, "G-single": rws <= 1, "G-nonadjacent": rws > 1 && !adjacent} {
		if strings.HasPrefix(a.Name, prefix) && !ok {
			t.Fatalf("%s has the edges%s%s", a.Detail, kinds, show(h))
		}
	}
}

func touches(op history.Op, key string, reads bool) bool {
	return slices.ContainsFunc(op.Input.(ops.Txn).Steps, func(s ops.Step) bool { return s.Key == key && (s.Kind == ops.StepRead) == reads })
}

func TestSweepVerdictsAgreeWithTheDefinitions(t *testing.T) {
	first, last := sweep.Seeds(t, 500, 100_000)
	var lists, registers tally
	for seed := first; seed <= last; seed++ {
		compareWithDefinitions(t, uint64(seed), false, &lists)
		compareWithDefinitions(t, uint64(seed), true, &registers)
	}
	for kind, n := range map[string]tally{"lists": lists, "registers": registers} {
		t.Logf("%s: %d passes, %d of them not proved; %d violations, %d of them missed, at the levels %v",
			kind, n.passes, n.unproved, n.violations, len(n.missed), slices.Compact(slices.Sorted(slices.Values(n.missed))))
		// Measured: 24% to 28% of 90,000 verdicts are violations, 3 missed. Fewer than 1 in 10,000 samples fail by chance.
		if n.violations < n.passes/4 || n.passes < n.violations/4 || len(n.missed) > n.violations/200 {
			t.Errorf("%s: want many of both verdicts, and at most 1 in 200 violations missed", kind)
		}
	}
}
