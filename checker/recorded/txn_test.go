package recorded

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/sim/history/ops"
)

// committed is a transaction of process 0 whose response repeats its invocation.
func committed(steps string) string { return done("txn", steps, steps) }

// readOf is a transaction of process 0 that reads key :x.
func readOf(value string) string { return done("txn", "[[:r :x nil]]", "[[:r :x "+value+"]]") }

func TestTransactionsInAllFormats(t *testing.T) {
	const table = "0\t:invoke\t:txn\t[[:append 1 2]]\n0\t:ok\t:txn\t[[:append 1 2]]\n1\t:invoke\t:txn\t[[:r 1 nil]]\n1\t:ok\t:txn\t[[:r 1 []]]\n"
	text := edn("0 invoke txn [[:append 1 2]]", "0 ok txn [[:append 1 2]]", "1 invoke txn [[:r 1 nil]]", "1 ok txn [[:r 1 nil]]")
	for name, text := range map[string]string{
		"EDN":           text,
		"without f":     strings.ReplaceAll(text, ":f :txn,", ""),
		"another f":     strings.ReplaceAll(text, ":f :txn,", ":f :read,"),
		"spaces":        strings.NewReplacer("[[", "( [", "]]", ",] )").Replace(text),
		"history.txt":   table,
		"f printed nil": strings.ReplaceAll(table, ":txn", "nil"),
		"jepsen.log":    "INFO jepsen.util - " + strings.Join(strings.SplitAfter(table, "\n"), "INFO jepsen.util - "),
		"JSON": `{"process":0,"type":"invoke","value":[["append",1,2]]}
{"process":0,"type":"ok"}
{"process":1,"type":"invoke","value":[["r",1]]}
{"process":1,"type":"ok","value":[["r",1.0,[]]]}`,
	} {
		checkReadings(t, []reading{{name, text, Options{}, "list-append violated: G-single-realtime: c0#1 committed its append of 2 to 1, but c1#1 later read 1=nil"}})
	}
}

func TestTransactionModels(t *testing.T) {
	write, appended := committed("[[:w :x 1]]"), committed("[[:append :x 1]]")
	checkReadings(t, []reading{
		{"lists", appended + readOf("[1]"), Options{}, "list-append holds"},
		{"only reads of lists", readOf("[1]"), Options{}, "list-append violated: garbage-read"},
		{"registers", write + readOf("1"), Options{}, "rw-register holds"},
		{"a register that holds a list", committed("[[:w :x [1]]]") + readOf("[1]"), Options{}, "rw-register holds"},
		{"lists and registers", committed("[[:append :y 1]]") + write + readOf("1"), Options{}, "list-append holds"},
		{"an unwritten value that is ignored", write + readOf("2"), Options{IgnoreUnwritten: true}, "rw-register holds…ignored 1 read"},
		{"an unwritten value", write + readOf("2"), Options{}, "rw-register violated: garbage-read: c0#2 read :x=2"},
		{"a string for a number", appended + readOf(`["1"]`), Options{}, `list-append violated…no transaction appended "1"`},
		{"64 bits", committed("[[:append :x 9007199254740993]]") + readOf("[9007199254740992]"), Options{}, "list-append violated…appended 9007199254740992"},
		{"an abort", edn("1 invoke txn [[:append :x 1]]", "1 fail txn [[:append :x 1]]") + readOf("[1]"), Options{}, "list-append violated: G1a"},
		{"a timeout", edn("1 invoke txn [[:append :x 1]]", "1 info txn nil") + readOf("[1]"), Options{}, "list-append holds"},
		{"no steps", committed("[]") + appended, Options{}, "list-append holds"},
		{"no invocations", edn("0 ok txn [[:append :x 1]]", "1 ok txn [[:r :x nil]]"), Options{}, "list-append holds…real-time order were not checked"},
		{"no invocations, and a cycle", edn("0 ok txn [[:append :x 1] [:r :y [1]]]", "1 ok txn [[:append :y 1] [:r :x [1]]]"), Options{}, "list-append violated: G1c"},
	})
}

func TestMistakesInTransactions(t *testing.T) {
	write, appended := committed("[[:w :x 1]]"), committed("[[:append :x 1]]")
	checkReadings(t, []reading{
		{"appended twice", appended + appended, Options{}, "refused: h:3:1: 1 is appended to key :x twice, here and in line 1"},
		{"written twice", write + write, Options{}, "refused: h:3:1: 1 is written to key :x twice, here and in line 1…--model multi-register"},
		{"list and register", appended + committed("[[:w :x 2]]"), Options{}, "refused: h:3:1: key :x is both appended to and written, here and in line 1"},
		{"another model", appended, Options{Model: RWRegister}, "refused: h:1:1: the rw-register model has no append"},
		{"another value", done("txn", "[[:w :x 1]]", "[[:w :x 2]]"), Options{}, "refused: h:1:1: step 1 of this transaction is [:w :x 1], but its response in line 2 has [:w :x 2]"},
		{"another key", done("txn", "[[:r :x nil]]", "[[:r :y 1]]"), Options{}, "refused: h:1:1: step 1 of this transaction is [:r :x nil]"},
		{"more steps", done("txn", "[[:w :x 1]]", "[[:w :x 1] 5]"), Options{}, "refused: h:1:1: the number of steps is 1 in this transaction, but 2 in its response in line 2"},
		{"no reads", done("txn", "[[:r :x nil]]", "nil"), Options{}, "refused: h:1:1: the response in line 2 has the value nil; want the steps"},
		{"no list", appended + readOf("1"), Options{}, "refused: h:3:1: the response in line 4 reads key :x as 1; want a list"},
		{"another step", committed("[[:cas :x 1]]"), Options{}, "refused: h:1:1: [:cas :x 1] is not a step"},
		{"a write of nil", committed("[[:w :x nil]]"), Options{}, "refused: h:1:1: [:w :x nil] is not a step"},
		{"no steps", committed("3"), Options{}, "refused: h:1:1: a transaction wants a list of steps"},
		{"some invocations", edn("1 ok txn [[:w :x 2]]") + write, Options{}, "refused: h:1:1: this response has no invocation"},
		{"a response without f", "{:process 0 :type :invoke :f :read} {:process 0 :type :ok}", Options{}, "refused: h:1:37: the operation has no f"},
	})
}

func TestInitialValueOfRegisters(t *testing.T) {
	multi := Options{Model: MultiRegister}
	write := committed("[[:write :x 1]]")
	checkReadings(t, []reading{
		{"values repeat", write + write + readOf("1"), Options{}, "multi-register holds"},
		{"inferred", readOf("1") + write, multi, "multi-register holds…assuming that all registers start as 1, which c0#1 read"},
		{"given", readOf(`"a"`), Options{Initial: "a"}, "multi-register holds"},
		{"given as nil", readOf("1") + write, Options{Model: MultiRegister, Initial: "nil"}, "multi-register violated"},
		{"two values", readOf(`"0"`) + readOf("0"), multi, `multi-register violated…assuming that all registers start as "0"`},
		{"nil was read", readOf("0") + done("txn", "[[:r :y nil]]", "[[:r :y nil]]"), multi, "multi-register violated"},
		{"overwritten", write + readOf(`"0"`), multi, `multi-register violated…:x="0",`},
		{"an aborted write", edn("1 invoke txn [[:w :x 1]]", "1 fail txn [[:w :x 1]]") + readOf("1"), multi, "multi-register violated"},
		{"nil is unknown", write + readOf("nil"), Options{NilIsUnknown: true}, "multi-register holds"},
	})
}

func TestRealTimeIsNotProvedWithoutInvocations(t *testing.T) {
	h, err := Read(strings.NewReader(edn("0 ok txn [[:append :x 1]]", "1 ok txn [[:r :x [1]]]")), Options{})
	if err != nil {
		t.Fatal(err)
	}
	iso, err := h.JudgeIsolation(0)
	if err != nil {
		t.Fatal(err)
	}
	if !iso.Complete(txn.Serializable) || iso.Complete(txn.StrictSerializable) {
		t.Errorf("complete: serializable %v, strict %v; want true and false", iso.Complete(txn.Serializable), iso.Complete(txn.StrictSerializable))
	}
}

func TestListReadsShareTheirPrefixes(t *testing.T) {
	lists := []string{"[1 2 3]", "[1 2]", "[1 4]", "[1 2 3 5]", "[1 4 6 7 8]", "[1 2]", "[]", "[1 4 6 7 8 9]"}
	var col column
	var got [][]string
	for _, l := range lists {
		got = append(got, col.list(Value(l)))
	}
	for i, l := range lists {
		if fmt.Sprint(got[i]) != l {
			t.Errorf("%s was read as %v", l, got[i])
		}
	}
	if &got[0][0] != &got[1][0] {
		t.Error("a prefix has an array of its own")
	}
}

// serialAppends is a list-append history of one to four steps a transaction, on ten keys at a time that
// get 32 elements each.
func serialAppends(transactions int) []byte {
	var text bytes.Buffer
	random := rand.New(rand.NewPCG(1, 2))
	keys, lists := []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}, make([][]int, 10)
	for i := range transactions {
		var asked, answered []string
		for range 1 + random.IntN(4) {
			k := random.IntN(len(keys))
			if random.IntN(2) == 0 {
				asked, answered = append(asked, fmt.Sprintf("[:r %d nil]", keys[k])), append(answered, fmt.Sprintf("[:r %d %v]", keys[k], lists[k]))
				continue
			}
			lists[k] = append(lists[k], len(lists[k])+1)
			step := fmt.Sprintf("[:append %d %d]", keys[k], len(lists[k]))
			if asked, answered = append(asked, step), append(answered, step); len(lists[k]) == 32 {
				keys[k], lists[k] = slices.Max(keys)+1, nil
			}
		}
		const line = "{:index %d, :time %[1]d000, :type :%s, :process %d, :f :txn, :value %v}\n"
		fmt.Fprintf(&text, line, 2*i, "invoke", i%10, asked)
		fmt.Fprintf(&text, line, 2*i+1, "ok", i%10, answered)
	}
	return text.Bytes()
}

// The file is several buffers long, so some vectors take the general reader.
func TestLongListAppendHistory(t *testing.T) {
	r, h := verdict(t, string(serialAppends(2000)), Options{})
	if _, ok := h[0].Input.(ops.Txn); r.Verdict != checker.Holds || r.Checked != 2000 || !ok {
		t.Errorf("%v of %d transactions: %s", r.Verdict, r.Checked, r.Detail)
	}
}

func BenchmarkReadListAppend(b *testing.B) {
	text := serialAppends(100_000)
	b.SetBytes(int64(len(text)))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Read(bytes.NewReader(text), Options{}); err != nil {
			b.Fatal(err)
		}
	}
}
