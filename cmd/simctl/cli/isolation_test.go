package cli_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

const (
	writeSkew = `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append "y" 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r "y" nil] [:append :x "1"]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append "y" 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r "y" []] [:append :x "1"]]}
`
	readsBoth = `{:process 2, :type :invoke, :f :txn, :value [[:r :x nil] [:r "y" nil]]}
{:process 2, :type :ok, :f :txn, :value [[:r :x ["1"]] [:r "y" [1]]]}
`
	written = `{:process 1, :type :invoke, :value [[:w :x 1]]} {:process 1, :type :ok, :value [[:w :x 1]]}
{:process 1, :type :invoke, :value [[:r :x nil]]} {:process 1, :type :ok, :value [[:r :x 1]]}
`
	unwritten = "{:process 0, :type :invoke, :value [[:r :x nil]]} {:process 0, :type :ok, :value [[:r :x 3]]}"

	skewEdges = `  rw  c1#1 read "y" and missed the 1 that c0#1 appended
  rw  c0#1 read :x and missed the "1" that c1#1 appended
`
	skewRulesOut = "  rules out: repeatable-read, serializable, strong-session-serializable, strict-serializable\n"
)

func TestCheckTransactions(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.write("skew.edn", writeSkew)
	in.write("read.edn", writeSkew+readsBoth)
	in.write("unwritten.edn", written+unwritten)
	in.write("knossos.edn", strings.ReplaceAll(unwritten, ":r ", ":read "))
	in.write("silent.edn", "{:process 0, :type :invoke, :value [[:append :x 1]]}")
	in.write("set.edn", strings.ReplaceAll(sound, ":write", ":add"))
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"skew.edn", 1, "skew.edn: FAIL, G2-item: a cycle of 2 transactions (strict-serializable; 2 operations: all ok)\n" + skewEdges + skewRulesOut},
		{"skew.edn --level linearizable", 1, "(strict-serializable;"},
		{"skew.edn --level strong-serializable", 1, "(strict-serializable;"},
		{"read.edn --level snapshot-isolation", 0, "(snapshot-isolation; 3 operations: all ok)\n  anomalies that this level allows: G2-item\n" + skewRulesOut},
		{"skew.edn --level snapshot-isolation", 3, "pass --accept checker-cannot-fail"},
		{"skew.edn --level snapshot-isolation --json", 3, `"complete": false`},
		{"skew.edn --level snapshot-isolation --html none.html", 3, "INCONCLUSIVE"},
		{"skew.edn --accept nothing", 2, `no doubt has the name "nothing"`},
		{"skew.edn --level strongest", 0, "PASS, strongest level: strong-snapshot-isolation; not repeatable-read: G2-item: a cycle of 2 transactions (2 operations: all ok)\n" + skewEdges},
		{"skew.edn --level causal", 2, "skew.edn: --level causal does not apply to the list-append model; want read-uncommitted,"},
		{"skew.edn --unwritten fail", 2, "--unwritten does not apply to the list-append model"},
		{"skew.edn --initial 0", 2, "--initial does not apply to the list-append model"},
		{"unwritten.edn", 1, "pass --accept unwritten-read"},
		{"unwritten.edn --accept unwritten-read", 0, "ignored 1 read of a value that no transaction wrote (c0#1 read :x=3)"},
		{"unwritten.edn --unwritten ignore --level strongest", 0, "ignored 1 read"},
		{"unwritten.edn --unwritten ignore --json", 0, `"complete": false`},
		{"unwritten.edn --unwritten fail --accept unwritten-read", 2, "contradicts"},
		{"unwritten.edn --unwritten fail", 1, "FAIL, garbage-read"},
		{"unwritten.edn --level strongest", 1, "FAIL, no consistency level holds; not read-uncommitted: garbage-read"},
		{"unwritten.edn --unwritten no", 2, "--unwritten no: want ignore or fail"},
		{"knossos.edn --accept checker-cannot-fail", 0, "assuming that all registers start as 3"},
		{"knossos.edn --initial nil", 1, "FAIL"},
		{"knossos.edn --level strict-serializable --initial 3 --accept checker-cannot-fail", 0, "PASS"},
		{"knossos.edn --level strongest", 2, "does not apply to the multi-register model; want linearizable, strict-serializable"},
		{"silent.edn", 3, "INCONCLUSIVE, no operation succeeded"},
		{"silent.edn --level strongest --json", 3, `"complete": false`},
		{"set.edn", 3, "INCONCLUSIVE"},
		{"set.edn --level linearizable", 2, "does not apply to the set model, which has no levels"},
		{"skew.edn set.edn --html a.html", 2, "--html takes one history, not 2"},
		{"skew.edn --html=", 2, "--html: want a file"},
	} {
		r := in.run(append([]string{"check"}, strings.Fields(c.args)...)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.want) {
			t.Errorf("check %s: exit code %d, want %d and %q:\n%s%s", c.args, r.code, c.code, c.want, r.stdout, r.stderr)
		}
	}
}

func TestCheckTransactionsAsJSONAndHTML(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.write("skew.edn", writeSkew)
	in.write("sound.edn", sound)
	r := in.run("check", "--json", "--html", "skew.html", "skew.edn")
	type edge struct{ From, To, Kind, Key string }
	var all []struct {
		Anomalies []struct{ Name string }
		Cycle     []edge
		RuledOut  []string `json:"ruled_out"`
		Complete  bool
	}
	if err := json.Unmarshal([]byte(r.stdout), &all); err != nil || r.code != 1 || len(all) != 1 {
		t.Fatalf("exit code %d, %v: %s%s", r.code, err, r.stdout, r.stderr)
	}
	cycle := []edge{{"c1#1", "c0#1", "rw", `"y"`}, {"c0#1", "c1#1", "rw", ":x"}}
	if c := all[0]; !slices.Equal(c.Cycle, cycle) || len(c.Anomalies) != 1 || c.Anomalies[0].Name != "G2-item" || len(c.RuledOut) != 4 || !c.Complete {
		t.Errorf("got %+v, want one G2-item with the cycle %v", c, cycle)
	}
	if page := in.read("skew.html"); !strings.Contains(page, "<title>skew.edn") {
		t.Errorf("the report begins with %.300q, want the file as its title", page)
	}
	if r := in.run("check", "--json", "sound.edn"); strings.Contains(r.stdout, "anomalies") || strings.Contains(r.stdout, "complete") {
		t.Errorf("a register has the keys of transactions: %s", r.stdout)
	}
}
