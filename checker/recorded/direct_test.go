package recorded

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// ended is an operation of process 0 that failed or timed out.
func ended(outcome, f, request string) string {
	return edn("0 invoke "+f+" "+request, "0 "+outcome+" "+f+" "+request)
}

func TestQueues(t *testing.T) {
	in := func(v string) string { return done("enqueue", v, v) }
	out := func(v string) string { return done("dequeue", "nil", v) }
	drain := func(v string) string { return done("drain", "nil", v) }
	checkReadings(t, []reading{
		{"any order", in("1") + in("2") + out("2") + out("nil") + drain("[1]"), Options{}, "queue holds: every acknowledged element came out (2)"},
		{"not acknowledged", in("1") + ended("info", "enqueue", "2") + ended("info", "enqueue", "3") + drain("[3 1]"), Options{}, "queue holds"},
		{"a duplicate", in("1") + out("1") + drain("[1]"), Options{}, "queue holds…1 duplicate"},
		{"lost", in("1") + in("2") + drain("[2]"), Options{}, "queue violated: lost element: c0#1 enqueue(1) was acknowledged, but neither a dequeue nor c0#3 drain()"},
		{"one of two is lost", in("1") + in("1") + drain("[1]"), Options{}, "queue violated: lost element: c0#2"},
		{"unexpected", in("1") + out("9"), Options{}, "queue violated: unexpected element: c0#2 dequeue() returned 9"},
		{"no drain", in("1") + in("2") + out("1"), Options{}, "queue unknown: loss cannot be judged"},
		{"no drain needed", in("1") + out("1"), Options{}, "queue holds"},
		{"an early drain", drain("[]") + in("1"), Options{}, "queue unknown: loss cannot be judged"},
		{"a drain without its result", in("1") + drain("nil"), Options{}, "queue unknown…1 operation is ok without a result"},
		{"no list", in("1") + drain("1"), Options{}, "refused: h:3:1: a drain wants a list"},
	})
}

func TestDirtyRows(t *testing.T) {
	read := func(v string) string { return done("read", "nil", v) }
	start := read("[-1 -1]") + done("write", "0", "0") + ended("fail", "write", "1") + ended("info", "write", "2")
	checkReadings(t, []reading{
		{"clean", start + read("[0 0]") + read("[2 2]"), Options{}, "dirty-rows holds"},
		{"rows differ", start + read("[0 2]"), Options{}, "dirty-rows holds…1 read has rows that differ"},
		{"dirty", start + read("[0 1]"), Options{}, "dirty-rows violated: dirty read: c0#5 read() returned [0 1], although c0#3 write(1) failed"},
		{"written again", start + done("write", "1", "1") + read("[1 1]"), Options{}, "dirty-rows holds"},
		{"no read", done("write", "1", "1"), Options{Model: dirtyRows}, "dirty-rows unknown"},
	})
}

func TestDirtyReads(t *testing.T) {
	strong := func(v string) string { return done("strong-read", "nil", v) }
	start := done("write", "0", "0") + ended("info", "write", "1") + ended("fail", "read", "1") + done("refresh", "nil", "nil")
	checkReadings(t, []reading{
		{"clean", start + done("read", "1", "1") + strong("#{0 1}") + strong("#{1 0}"), Options{}, "dirty-read holds"},
		{"never seen", start + strong("#{0}"), Options{}, "dirty-read holds"},
		{"dirty", start + done("read", "1", "1") + strong("#{0}"), Options{}, "dirty-read violated: dirty read: c0#6 strong-read() lacks 1, although c0#5 read(1)"},
		{"lost", start + strong("#{}"), Options{}, "dirty-read violated: lost write"},
		{"disagreement", start + strong("#{0}") + strong("#{0 1}"), Options{}, "dirty-read violated: strong reads disagree"},
		{"a later write", start + strong("#{0}") + done("write", "2", "2") + strong("#{0 2}"), Options{}, "dirty-read holds"},
		{"no strong read", start, Options{}, "dirty-read unknown"},
	})
}

func TestMonotonicKeys(t *testing.T) {
	read := func(v string) string { return done("read", "{0 nil, 1 nil}", v) }
	start := read("{0 -1, 1 nil}") + done("inc", "0", "{0 0}") + done("inc", "1", "{}")
	concurrent := func(a, b string) string {
		return edn("1 invoke read nil", "2 invoke read nil", "1 ok read "+a, "2 ok read "+b)
	}
	checkReadings(t, []reading{
		{"growing", start + read("{0 0, 1 0}"), Options{}, "monotonic holds"},
		{"back in time", start + read("{0 -1, 1 0}"), Options{}, "monotonic violated…c0#2 inc(0) returned before c0#4 read() began"},
		{"concurrent", start + concurrent("{0 2, 1 1}", "{0 1, 1 1}"), Options{}, "monotonic holds"},
		{"keys disagree", start + concurrent("{0 2, 1 0}", "{0 1, 1 1}"), Options{}, "monotonic violated: non-monotonic values: each of 2 operations"},
		{"no values", done("inc", "1", "{}"), Options{}, "monotonic unknown"},
		{"no integers", start + read("{0 :a}"), Options{}, "refused: h:7:1: this read wants the integers that it saw by key"},
	})
}

// The checker's chains stand for an edge between each two operations, which this closes transitively.
func TestMonotonicAgreesWithTransitiveClosure(t *testing.T) {
	const n = 6
	cyclic := 0
	for seed := range uint64(1000) {
		draw := rand.New(rand.NewPCG(seed, 3))
		var key, value [n][2]int
		var rows []string
		var at [n][]int
		for i := range n {
			first := draw.IntN(4)
			key[i], value[i] = [2]int{first, (first + 1) % 4}, [2]int{draw.IntN(2), draw.IntN(2)}
		}
		for _, slot := range draw.Perm(2 * n) {
			i, row := slot/2, "invoke read nil"
			if at[i] = append(at[i], len(rows)); len(at[i]) == 2 {
				row = fmt.Sprintf("ok read {%d %d, %d %d}", key[i][0], value[i][0], key[i][1], value[i][1])
			}
			rows = append(rows, fmt.Sprint(i, " ", row))
		}
		want := !hasCycle(n, func(a, b int) (edge bool) {
			for k := range 4 {
				edge = edge || key[a][k/2] == key[b][k%2] && value[a][k/2] < value[b][k%2]
			}
			return edge || at[a][1] < at[b][0]
		})
		if !want {
			cyclic++
		}
		got := outcome(edn(rows...), Options{Model: monotonic})
		if !strings.HasPrefix(got, "monotonic "+verdictOf(want).String()) || strings.Contains(got+";", " ;") {
			t.Fatalf("seed %d: got %s, want %v, and a reason for each edge", seed, got, verdictOf(want))
		}
	}
	if cyclic < 100 || cyclic > 900 {
		t.Errorf("%d of 1000 histories have a cycle; want many of both kinds", cyclic)
	}
}

func hasCycle(n int, edge func(a, b int) bool) bool {
	reaches := make([]uint, n)
	for range n {
		for i := range n * n {
			if a, b := i/n, i%n; edge(a, b) {
				if reaches[a] |= 1<<b | reaches[b]; reaches[a]&(1<<a) != 0 {
					return true
				}
			}
		}
	}
	return false
}

func TestFilesThatFitNoModelAreRefused(t *testing.T) {
	write, read := done("write", "1", "1"), func(v string) string { return done("read", "nil", v) }
	checkReadings(t, []reading{
		{"maps", write + read("{:x 1}"), Options{}, "refused: h:3:1: no model fits…line 1 writes the integer 1, and line 4 returns the map {:x 1}; to check it anyway, use --model register"},
		{"a growing list", write + read("[1]") + done("write", "2", "2") + read("[1 2]"), Options{}, "refused: h:3:1: no model fits"},
		{"keys", done("write", "[:k 1]", "nil") + done("read", "[:k nil]", "[:k [1]]"), Options{}, "refused: h:3:1: no model fits"},
		{"transactions", committed("[[:w :x 1]]") + done("txn", "[[:r :x nil]]", `[[:r :x "1"]]`), Options{}, "refused: h:3:1: no model fits"},
		{"a set", done("add", "1", "1") + read("[{:val 1}]"), Options{}, "refused: h:3:1: no model fits"},
		{"rows with timestamps", done("add", "nil", "{:val 1, :sts 5}"), Options{}, "refused: h:1:1: there is no model for rows with timestamps"},
		{"a chosen model", write + read("{:x 1}"), Options{Model: Register}, "register violated"},
		{"one bad read", write + read("1") + read(`"x"`), Options{}, "register violated"},
		{"the initial value", read(`"x"`) + write, Options{Initial: `"x"`}, "register holds"},
	})
}

func TestOneMissingResultSparesTheFile(t *testing.T) {
	const remark = "1 operation is ok without a result, and was not checked"
	txns := committed("[[:append :x 1]]") + done("txn", "[[:append :x 2] [:r :x nil]]", "nil")
	checkReadings(t, []reading{
		{"a counter", done("add", "1", "1") + done("read", "nil", "nil") + done("read", "nil", "1"), Options{}, "counter holds…" + remark},
		{"a transaction", txns + done("txn", "[[:r :x nil]]", "[[:r :x [1 2]]]"), Options{}, "list-append holds…" + remark},
		{"and a violation", txns + done("txn", "[[:r :x nil]]", "[[:r :x [2]]]"), Options{}, "list-append violated"},
		{"a send", done("send", "[[:send :k 1]]", "nil") + polled("[0 1]"), Options{}, "kafka holds…" + remark},
	})
}
