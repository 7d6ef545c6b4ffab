package story

import (
	"fmt"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/checker/txn"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// cyclic is a violation with edges such as "rw x". Its transactions are number n of c1, c2 and so on.
func cyclic(name string, n int, edges ...string) checker.Result {
	r := checker.Result{Verdict: checker.Violated, Anomaly: name, Detail: name + ": evidence"}
	for i, e := range edges {
		kind, key, _ := strings.Cut(e, " ")
		r.Ops = append(r.Ops, history.Op{ID: history.ID{Client: i + 1, N: n}, Input: ops.Txn{}})
		r.Cycle = append(r.Cycle, checker.Dependency{Kind: kind, Key: key, Text: fmt.Sprint("sentence ", i+1)})
	}
	return r
}

// A cycle has a common name only if it has that shape.
func TestHeadlinesOfCycles(t *testing.T) {
	for want, r := range map[string]checker.Result{
		"Write skew (G2-item): c1#1 and c2#1 miss each other's write":  cyclic("G2-item", 1, "rw x", "rw y"),
		"Write skew (G2-item): 2 transactions miss each other's write": cyclic("G2-item", 1000000, "rw x", "rw y"),
		"G2-item: no order explains c1#1 and c2#1":                     cyclic("G2-item", 1, "rw x", "rw x"),
		"G2-item: no order explains c1#1, c2#1 and c3#1":               cyclic("G2-item", 1, "rw x", "rw y", "wr y"),
		"Read skew (G-single): c2#1 sees part of c1#1":                 cyclic("G-single", 1, "wr x", "rw y"),
		"Lost update (G-single): c1#1 overwrites c2#1":                 cyclic("G-single", 1, "rw x", "ww x"),
		"G-single: c1#1 misses an earlier write":                       cyclic("G-single", 1, "rw x", "ww y"),
		"Stale read (G-single-realtime): c1#1 misses c2#1":             cyclic("G-single-realtime", 1, "rw x", "realtime"),
		"G-single-process: c1#1 misses its client's write":             cyclic("G-single-process", 1, "rw x", "process"),
		"Long fork (G-nonadjacent): readers see different orders":      cyclic("G-nonadjacent", 1, "wr x", "rw y", "wr y", "rw x"),
		"Write cycle (G0): c1#1 and c2#1 overwrite each other":         cyclic("G0", 1, "ww x", "ww y"),
		"G0-realtime: no order explains c1#1 and c2#1":                 cyclic("G0-realtime", 1, "ww x", "realtime"),
		"Circular information flow (G1c) through c1#1 and c2#1":        cyclic("G1c", 1, "wr x", "wr y"),
		"Circular information flow (G1c) through 10000 transactions":   cyclic("G1c", 1, strings.Fields(strings.Repeat("wr ", 10000))...),
		"No order explains c1#1 and c2#1":                              cyclic("a user's anomaly", 1, "rw x", "rw y"),
		"Stale read (G-single-realtime): a transaction misses another": cyclic("G-single-realtime", 10000000, "rw x", "realtime"),
		"G-nonadjacent-realtime: no order explains 4 transactions":     cyclic("G-nonadjacent-realtime", 1, "rw x", "realtime", "rw y", "wr y"),
		"G-single-realtime: c1#1 misses an earlier write":              cyclic("G-single-realtime", 1, "rw x", "wr x", "realtime"),
		"G2-item-process: no order explains c1#10, c2#10 and c3#10":    cyclic("G2-item-process", 10, "rw x", "rw y", "process"),
	} {
		if s := OfResult(r); s.Headline != want || !strings.Contains(s.Meaning, "precede itself") {
			t.Errorf("got %q, meaning %q; want %q", s.Headline, s.Meaning, want)
		}
	}
}

func TestAnomaliesWithoutACycleHaveAHeadlineAndAMeaning(t *testing.T) {
	for _, name := range strings.Fields("G1a G1b lost-update internal duplicate-elements incompatible-order future-read garbage-read") {
		r := cyclic(name, 100, "", "")
		r.Cycle = nil
		if s := OfResult(r); s.Meaning == "" || strings.Contains(s.Headline, "evidence") || strings.ContainsAny(s.Headline, "%…") {
			t.Errorf("%s: headline %q, meaning %q", name, s.Headline, s.Meaning)
		}
	}
}

func TestEachLevelIsDescribed(t *testing.T) {
	for _, l := range txn.Levels() {
		if Promise(l.String()) == "" {
			t.Errorf("%v has no description", l)
		}
	}
}

func TestLongCycleIsCutInText(t *testing.T) {
	r := cyclic("G1c", 1, strings.Fields(strings.Repeat("wr ", 10000))...)
	lines := CycleOf(r.Ops, r.Cycle).Lines()
	if len(lines) != 22 || lines[1] != "  c1#1 → c2#1  wr  sentence 1" || lines[21] != "  … and 9980 more, back to c1#1" {
		t.Errorf("got\n%s", strings.Join(lines, "\n"))
	}
	if c := CycleOf(r.Ops[:1], r.Cycle); c != nil {
		t.Errorf("got %d edges between transactions that are missing", len(c))
	}
}

func TestTxnSteps(t *testing.T) {
	read := func(key string) ops.Step { return ops.Step{Kind: ops.StepRead, Key: key} }
	op := history.Op{Outcome: history.OK,
		Input:  ops.Txn{Steps: []ops.Step{read("x"), {Kind: ops.StepAppend, Key: "a b", Value: "9"}, read("y"), read("z")}},
		Output: ops.TxnResult{Reads: []ops.TxnRead{{Key: "x", List: []string{"1", "2", "3"}}, {Key: "y"}, {Key: "z", Value: "nil"}}}}
	if got, want := strings.Join(TxnSteps(op, 2), "; "), `r x = [… 2 3]; append "a b" 9; r y = nil; r z = "nil"`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got, want := abridged(strings.Repeat("account/", 20)+"17"), "account/accou…/account/account/account/17"; got != want {
		t.Errorf("a long key is %s, want %s", got, want)
	}
	op.Outcome = history.Unknown
	if got, want := transaction(op), `c0#0 gets no response: r x, append "a b" 9, r y, r z`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	op.Note = "error 13: it crashed"
	if got := transaction(op); !strings.HasPrefix(got, "c0#0 gets error 13, so its outcome is unknown: r x") {
		t.Errorf("a transaction that got an error is told as %s", got)
	}
}

func TestSubjectIsTheOneCommonKey(t *testing.T) {
	reading := func(keys ...string) history.Op {
		var in ops.Txn
		for _, key := range keys {
			in.Steps = append(in.Steps, ops.Step{Kind: ops.StepRead, Key: key})
		}
		return history.Op{Input: in}
	}
	if got := subject([]history.Op{reading("x", "y", "y"), reading("z", "y")}); got != "y" {
		t.Errorf("got %q, want y", got)
	}
	if got := subject([]history.Op{reading("x", "y"), reading("x", "y")}); got != "" {
		t.Errorf("got %q, want none of two keys", got)
	}
	poll := history.Op{ID: history.ID{Client: 2}, Input: ops.Kafka{Kind: ops.Poll, Offsets: []ops.KeyOffset{{Key: "k1", Offset: 3}, {Key: "k2"}}}}
	send := history.Op{Input: ops.Kafka{Kind: ops.Send, Key: "k2", Message: "a"}}
	if got := headline(sim.Violation{Detail: "poll skip: evidence"}, []history.Op{poll, send}); got != "c2 skips a message of k2" {
		t.Errorf("got %q", got)
	}
	send.Input = ops.Kafka{Kind: ops.Send, Key: "7", Message: "a"}
	if got := headline(sim.Violation{Detail: "inconsistent offsets: evidence"}, []history.Op{send}); got != "one offset of key 7 holds two messages" {
		t.Errorf("got %q", got)
	}
}

func TestAHeadlineTakesNoValueOfARegisterForAKey(t *testing.T) {
	swap := history.Op{ID: history.ID{Client: 2, N: 1}, Input: spec.RegisterOp[int]{Access: spec.Swap, Value: 7}}
	const want = "c2 reads a value that was never written"
	if got := headline(sim.Violation{Detail: "phantom value: evidence"}, []history.Op{swap}); got != want {
		t.Errorf("the headline is %q, want %q", got, want)
	}
}
