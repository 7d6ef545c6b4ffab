//go:build unix

package cli_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

const testNode = "maelstrom test --node-count 1 --time-limit 1 --seeds 1 --bin node.py "

// withNode is a folder with testdata/node.py.
func withNode(t *testing.T) *invocation {
	needs(t, "python3")
	in := fixtureIn(t, t.TempDir())
	in.write("node.py", fixtureIn(t, "testdata").text("node.py"))
	return in
}

func (i *invocation) text(name string) string {
	i.t.Helper()
	data, err := os.ReadFile(filepath.Join(i.dir, name))
	i.do(err)
	return string(data)
}

// prints runs a command, which must exit with a code and print some texts.
func (i *invocation) prints(line string, code int, texts ...string) {
	i.t.Helper()
	r := i.run(strings.Fields(line)...)
	if r.code != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(r.stdout+r.stderr, text) }) {
		i.t.Errorf("%s: exit %d, want %d and %q\n%.3000s%s", line, r.code, code, texts, r.stdout, r.stderr)
	}
}

func TestHeadlineDocumentAndExitStatusAgree(t *testing.T) {
	testlevel.Costly(t)
	in := withNode(t)
	in.write("h.jsonl", `{"process":0,"type":"invoke","f":"read"}`+"\n"+`{"process":0,"type":"ok","f":"read","value":1}`)
	for _, c := range []struct {
		args               string
		code               int
		headline, document string
	}{
		{testNode + "-w broadcast", 0, "broadcast: PASS, Maelstrom's checks find no violation in seed 1\n", `"verdict": "pass"`},
		{testNode + "-w broadcast --no-explain --strict", 1, "broadcast: FAIL, seed 1 violates extra/only-inserted-items (Maelstrom's own checks hold)\n", `"verdict": "fail"`},
		{"run doomed", 0, ": FAIL (expected), ", `"as_declared": true`},
		{"run spared", 1, ": FAIL (unexpected pass), ", `"as_declared": false`},
		{"run undecided", 3, ": INCONCLUSIVE, ", `"verdict": "unknown"`},
		{"hunt calm --seeds 1", 0, ": PASS, ", `"failures": []`},
		{"hunt broken", 1, ": FAIL, ", `"seed": 7`},
		{"fixed failures/broken-7.yaml", 1, ": not fixed\n", `"verdict": "still there"`},
		{"check h.jsonl", 1, ": FAIL, ", `"verdict": "violated"`},
	} {
		in.prints(c.args, c.code, c.headline)
		in.prints(c.args+" --json", c.code, c.document)
	}
}

func TestASavedPlanFailsForAnExtraCheckOnlyIfStrict(t *testing.T) {
	in := withNode(t)
	in.prints(testNode+"-w broadcast --out saved", 0)
	in.prints(testNode+"-w broadcast --plans saved", 0, "find no violation in seed 1")
	in.prints(testNode+"-w broadcast --plans saved --strict", 1, "FAIL, the saved plan")
}

func TestMessagesNameWhatWasTyped(t *testing.T) {
	in := withNode(t)
	const plan = " failures/echo-node-1.yaml"
	in.prints(testNode+"-w echo --no-explain", 1, "hunt echo: ", "replay: simctl replay"+plan)
	in.prints("replay --node n0"+plan, 0, "Exact replay")
	in.prints("explain --against HEAD"+plan, 2, "SIM_BIN=OTHER-PROGRAM")
	in.prints("fixed --against HEAD"+plan, 2, "for a Maelstrom program, run 'simctl shrink'")
	in.write("other.py", "pass\n")
	in.prints("replay"+plan, 0, "note: node.py or a Python file beside it has changed")
	in.prints("explain calm", 1, "passes, so there is nothing to explain")
	in.prints("shrink calm", 1, "passes, so there is nothing to shrink")
	in.prints("run maelstrom", 2, "simctl: scenario maelstrom: bin=: want the program")
	in.run("run", "calm", "--out", "calm.yaml")
	in.prints("run maelstrom --plan calm.yaml", 2, "calm.yaml is a plan for calm, not for maelstrom")
	in.prints("run calm --set asks=0", 2, "simctl: --set: scenario calm: asks=0")
}

func TestFailuresKeepTheirFiles(t *testing.T) {
	in := withNode(t)
	in.do(os.Mkdir(filepath.Join(in.dir, "other"), 0o777))
	in.write("other/node.py", in.text("node.py"))
	in.prints(testNode+"--no-explain -w echo", 1, "report: failures/echo-node-1.html")
	first := in.text("failures/echo-node-1.yaml") + in.text("failures/echo-node-1.html")
	in.prints(testNode+"--no-explain -w broadcast --strict", 1, "report: failures/broadcast-node-1.html")
	in.prints(testNode+"--no-explain -w echo --bin other/node.py", 1, "replay failures/echo-node.2-1.yaml", "report: failures/echo-node.2-1.html")
	in.prints(testNode+"--no-explain -w echo --env A=1", 1, "replay failures/echo-node.3-1.yaml")
	in.prints(testNode+"-w echo --rate 9 --json", 1, "failures/echo-node.4-1.yaml")
	in.prints(testNode+"--no-explain -w echo", 1, "replay failures/echo-node-1.yaml")
	if in.text("failures/echo-node-1.yaml")+in.text("failures/echo-node-1.html") != first {
		t.Error("another failure has changed the files of the first")
	}
	in.write("node.py", in.text("node.py")+"# an edit that keeps the run\n")
	in.prints(testNode+"--no-explain -w echo", 1, "replay failures/echo-node-1.yaml")
	in.write("maelstrom-1.yaml", in.text("failures/echo-node-1.yaml"))
	in.prints("replay maelstrom-1.yaml", 0, "echo, seed 1: FAIL", "Exact replay")
	in.prints("hunt maelstrom-1.yaml --seeds 1 --no-explain", 1, "echo: FAIL")
}
