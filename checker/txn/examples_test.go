package txn_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// parse reads transactions such as "append x 1, r y [2 3], r z 4, r w". They are concurrent and each has a
// client of its own, unless a prefix says otherwise: "then" begins after all earlier ones have completed, and
// "next" also has the client of the one before it. "fail" and "unknown" are outcomes.
func parse(lines ...string) []history.Op {
	h, era := make([]history.Op, len(lines)), uint64(0)
	for i, line := range lines {
		op := history.Op{ID: history.ID{Client: i + 1, N: 1}, Outcome: history.OK}
		if prefix, rest, ok := strings.Cut(line, ": "); ok {
			switch line = rest; prefix {
			case "next":
				op.ID = history.ID{Client: h[i-1].ID.Client, N: h[i-1].ID.N + 1}
				fallthrough
			case "then":
				era += 100
			case "fail":
				op.Outcome = history.Failed
			case "unknown":
				op.Outcome = history.Unknown
			}
		}
		op.Process, op.Invoked, op.Returned = op.ID.Client, era+uint64(i)+1, era+uint64(i)+50
		if op.Input, op.Output = parseSteps(line); op.Outcome != history.OK {
			op.Output = nil
		}
		h[i] = op
	}
	return h
}

func parseSteps(line string) (t ops.Txn, result ops.TxnResult) {
	for text := range strings.SplitSeq(line, ", ") {
		w := append(strings.SplitN(text, " ", 3), "")
		step := ops.Step{Kind: map[string]ops.StepKind{"w": ops.StepWrite, "append": ops.StepAppend}[w[0]], Key: w[1], Value: w[2]}
		if w[0] == "r" {
			step.Kind, step.Value = ops.StepRead, ""
			result.Reads = append(result.Reads, readOf(w[1], strings.Fields(strings.Trim(w[2], "[]")), !strings.HasPrefix(w[2], "[")))
		}
		t.Steps = append(t.Steps, step)
	}
	return t, result
}

// during makes the transactions at some indexes span the whole history.
func during(h []history.Op, indexes ...int) []history.Op {
	for _, i := range indexes {
		h[i].Invoked, h[i].Returned = 0, 10_000
	}
	return h
}

func mustCheck(t testing.TB, h []history.Op) *txn.Report {
	t.Helper()
	report, err := txn.Check(h, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// examples have a smallest history for each anomaly, and its evidence.
var examples = []struct {
	h    []history.Op
	want string
}{
	{parse("r x [1]"), "garbage-read: c1#1 read x=[1], but no transaction appended 1"},
	{parse("r x 1"), "garbage-read: c1#1 read x=1, which no transaction wrote"},
	{parse("append x 1", "r x [1 1]"), "duplicate-elements: c2#1 read x=[1 1], which has 1 twice although c1#1 appended it once"},
	{parse("fail: append x 1", "r x [1]"), "G1a: c2#1 read x=[1], but c1#1, which appended 1, aborted"},
	{parse("fail: w x 1", "r x 1"), "G1a: c2#1 read x=1, but c1#1, which wrote it, aborted"},
	{parse("append x 1, append x 2", "r x [1]"), "G1b: c2#1 read x=[1], an intermediate state of c1#1, which went on to append 2"},
	{parse("w x 1, w x 2", "r x 1"), "G1b: c2#1 read x=1, an intermediate state of c1#1, which went on to write 2"},
	{parse("r x [1], append x 1"), "future-read: c1#1 read x=[1] before it appended 1 itself"},
	{parse("r x 1, w x 1"), "future-read: c1#1 read x=1 before it wrote 1 itself"},
	{parse("append x 1, r x [1]", "append x 2, r x [2]"), "incompatible-order: c2#1 read 2 as element 1 of x, but c1#1 read 1 there"},
	{parse("append x 1, append x 2", "r x [2]"), "incompatible-order: c2#1 read x=[2], but c1#1 appended 1 before 2"},
	{parse("append x 1, r x []"), "internal: c1#1 appended [1] to x, but then read x=nil"},
	{parse("w x 1, r x"), "internal: c1#1 wrote 1 to x, but then read x=nil"},
	{parse("w x 1", "r x, r x 1"), "internal: c2#1 read x=nil, but then read x=1"},
	{parse("r x, w x 1", "r x, w x 2"), "lost-update: c1#1 and c2#1 both read x=nil, then wrote 1 and 2, and both committed"},

	{parse("append x 1, append y 1, r y [2 1]", "append x 2, append y 2, r x [1 2]"),
		"G0: c2#1 appended 2 to y before c1#1 appended 1; c1#1 appended 1 to x before c2#1 appended 2"},
	{parse("w x 1, r y 1", "w y 1, r x 1"), "G1c: c2#1 wrote 1 to y, and c1#1 read it; c1#1 wrote 1 to x, and c2#1 read it"},
	{parse("append x 1, append y 1", "r x [], r y [1]"), "G-single: c2#1 read x and missed the 1 that c1#1 appended; c1#1 appended 1 to y, and c2#1 read it"},
	{parse("w x 1", "w y 1", "r x 1, r y", "r x, r y 1"),
		"G-nonadjacent: c4#1 read x=nil and missed the 1 that c1#1 wrote; c1#1 wrote 1 to x, and c3#1 read it; c3#1 read y=nil and missed the 1 that c2#1 wrote; c2#1 wrote 1 to y, and c4#1 read it"},
	{parse("r y [], append x 1", "r x [], append y 2"), "G2-item: c2#1 read x and missed the 1 that c1#1 appended; c1#1 read y and missed the 2 that c2#1 appended"},

	{parse("append x 1, r x [2 1]", "next: append x 2"), "G0-process: c1#2 appended 2 to x before c1#1 appended 1; c1#1 came before c1#2 in the same session"},
	{parse("r x 1", "next: w x 1"), "G1c-process: c1#2 wrote 1 to x, and c1#1 read it; c1#1 came before c1#2 in the same session"},
	{parse("w x 1", "next: r y", "next: r x"), "G-single-process: c1#3 read x=nil and missed the 1 that c1#1 wrote; c1#1 came before c1#3 in the same session"},
	{during(parse("w x 1", "next: r y", "w y 1", "r y 1, r x"), 2, 3), "G-nonadjacent-process: c4#1 read x=nil and missed the 1 that c1#1 wrote; c1#1 came before c1#2 in the same session; " +
		"c1#2 read y=nil and missed the 1 that c3#1 wrote; c3#1 wrote 1 to y, and c4#1 read it"},
	{during(parse("w x 1", "next: r y", "r x, w y 1"), 2),
		"G2-item-process: c3#1 read x=nil and missed the 1 that c1#1 wrote; c1#1 came before c1#2 in the same session; c1#2 read y=nil and missed the 1 that c3#1 wrote"},

	{parse("append x 1, r x [2 1]", "then: append x 2"), "G0-realtime: c2#1 appended 2 to x before c1#1 appended 1; c1#1 completed before c2#1 began"},
	{parse("r x 1", "then: w x 1"), "G1c-realtime: c2#1 wrote 1 to x, and c1#1 read it; c1#1 completed before c2#1 began"},
	{parse("append x 1", "then: r y", "then: r x []"), "G-single-realtime: c1#1 committed its append of 1 to x, but c3#1 later read x=nil, and no read has it; no order explains that: " +
		"c3#1 read x and missed the 1 that c1#1 appended; c1#1 completed before c3#1 began"},
	{during(parse("w x 1", "then: r y", "w y 1", "r y 1, r x"), 2, 3), "G-nonadjacent-realtime: c4#1 read x=nil and missed the 1 that c1#1 wrote; c1#1 completed before c2#1 began; " +
		"c2#1 read y=nil and missed the 1 that c3#1 wrote; c3#1 wrote 1 to y, and c4#1 read it"},
	{during(parse("w x 1", "then: r y", "r x, w y 1"), 2),
		"G2-item-realtime: c3#1 read x=nil and missed the 1 that c1#1 wrote; c1#1 completed before c2#1 began; c2#1 read y=nil and missed the 1 that c3#1 wrote"},

	// These need an order of writes that no read shows.
	{parse("w x 1", "then: w x 2", "then: r x 1"),
		"G-single-realtime: c3#1 read x=1 and missed the 2 that c2#1 wrote (1 is older than 2, because c1#1 completed before c2#1 began); c2#1 completed before c3#1 began"},
	{parse("w x 1, w y 1", "w x 2, w y 2", "r x 1, r y 2"), "G-single: "},
}

func TestEachAnomalyHasAMinimalExample(t *testing.T) {
	for _, e := range examples {
		report := mustCheck(t, e.h)
		got := report.Result(txn.StrictSerializable)
		if got.Verdict != checker.Violated || !strings.HasPrefix(got.Detail, e.want) || !strings.HasPrefix(e.want, got.Anomaly+": ") {
			t.Errorf("%s\ngot  %s\nwant %s", show(e.h), got.Detail, e.want)
			continue
		}
		checkCycle(t, report.Anomalies[0], e.h)
		want := slices.DeleteFunc(txn.Levels(), func(l txn.Level) bool { return allows(l, e.h) || !report.Complete(l) })
		if !slices.Equal(report.RuledOut(), want) {
			t.Errorf("%s rules out %v, want %v", got.Detail, report.RuledOut(), want)
		}
	}
}

func TestUnreadAppendsConflictUnderSnapshotIsolation(t *testing.T) {
	skew := []string{"r y [], append x 1", "r x [], append y 2"}
	if got := mustCheck(t, parse(skew...)).Result(txn.SnapshotIsolation); got.Verdict != checker.Holds {
		t.Errorf("write skew: %s", got.Detail)
	}
	if got := mustCheck(t, parse(skew[0]+", append z 1", skew[1]+", append z 2")).Result(txn.SnapshotIsolation); got.Anomaly != "G-single" {
		t.Errorf("write skew with a key in common: %s", got.Detail)
	}
}

func TestUnknownOutcomesCountOnlyIfTheyWereRead(t *testing.T) {
	for _, h := range [][]history.Op{
		parse("unknown: append x 1", "then: r x []"),
		parse("unknown: append x 1", "then: r x []", "then: r x [1]"),
	} {
		if got := mustCheck(t, h).RuledOut(); len(got) > 0 {
			t.Errorf("%s\nrules out %v", show(h), got)
		}
	}
	if got := mustCheck(t, parse("unknown: append x 1, append y 1", "r x [1]", "then: r y []")).Result(txn.StrictSerializable); got.Anomaly != "G-single-realtime" {
		t.Errorf("half of a transaction is lost: %s", got.Detail)
	}
}

func TestIgnoredReadsAreNamed(t *testing.T) {
	report, err := txn.Check(parse("w x 2", "r x 3"), txn.Options{IgnoreUnwritten: true})
	if err != nil {
		t.Fatal(err)
	}
	const want = "no anomaly in 2 committed transactions; ignored 1 read of a value that no transaction wrote (c2#1 read x=3)"
	if got := report.Result(txn.Serializable); got.Verdict != checker.Holds || got.Detail != want || report.Complete(txn.Serializable) {
		t.Errorf("got %v, %s; want a pass that is not complete: %s", got.Verdict, got.Detail, want)
	}
}

func TestAnExhaustedBudgetIsInconclusive(t *testing.T) {
	report, err := txn.Check(parse("w x 1", "then: w x 2", "then: r x 1"), txn.Options{Budget: 1})
	if err != nil {
		t.Fatal(err)
	}
	got := report.Result(txn.StrictSerializable)
	if got.Verdict != checker.Unknown || report.Complete(txn.StrictSerializable) {
		t.Fatalf("got %v, %s", got.Verdict, got.Detail)
	}
	if got = got.Retry(checker.DefaultBudget); got.Verdict != checker.Violated {
		t.Errorf("with a larger budget: %v, %s", got.Verdict, got.Detail)
	}
}

func TestMalformedHistoriesAreRefused(t *testing.T) {
	edited := func(edit func(*history.Op)) []history.Op {
		h := parse("r x 1, w y 1")
		edit(&h[0])
		return h
	}
	for want, h := range map[string][]history.Op{
		"1 is written to x twice, by c1#1 and by c2#1": parse("w x 1", "fail: w x 1"),
		"as a register and as a list":                  parse("w x 1", "append x 2"),
		"but that key is a list":                       parse("append x 1", "r x 1"),
		"but that key is a register":                   parse("w x 1", "r x [1]"),
		"is not a step":                                parse("w x"),
		"isolation is checked on ops.Txn":              edited(func(op *history.Op) { op.Input = "get" }),
		"want an ops.TxnResult":                        edited(func(op *history.Op) { op.Output = 1 }),
		"want one value for each read":                 edited(func(op *history.Op) { op.Output = nil }),
		"completed before it was invoked":              edited(func(op *history.Op) { op.Returned = 0 }),
	} {
		if _, err := txn.Judge()(h); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestLevelsParseAsTheyPrint(t *testing.T) {
	for _, want := range txn.Levels() {
		if got, ok := txn.ParseLevel(want.String()); !ok || got != want {
			t.Errorf("%v parses as %v, %v", want, got, ok)
		}
	}
	if _, ok := txn.ParseLevel("causal"); ok {
		t.Error("causal is taken for an isolation level")
	}
}

func ExampleCheck() {
	h := parse("r bob, w alice off", "r alice, w bob off") // two concurrent transactions
	report, err := txn.Check(h, txn.Options{})
	if err != nil {
		panic(err)
	}
	for _, level := range []txn.Level{txn.SnapshotIsolation, txn.Serializable} {
		result := report.Result(level)
		fmt.Println(level, result.Verdict)
		for _, dependency := range result.Cycle {
			fmt.Println(" ", dependency.Text)
		}
	}
	// Output:
	// snapshot-isolation holds
	// serializable violated
	//   c2#1 read alice=nil and missed the off that c1#1 wrote
	//   c1#1 read bob=nil and missed the off that c2#1 wrote
}
