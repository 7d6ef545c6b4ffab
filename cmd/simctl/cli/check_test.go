package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

const (
	sound = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n"
	lost  = sound + "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 0}\n"
)

func TestCheck(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.write("sound.edn", strings.Replace(lost, ":value 0", ":value 1", 1))
	in.write("unread.edn", sound)
	in.write("lost.edn", lost)
	in.write("silent.edn", "{:process 0, :type :invoke, :f :put, :key 1, :value 1}")
	in.write("ids.edn", strings.ReplaceAll(sound, ":write", ":generate"))
	in.write("bank.edn", "{:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value {0 -1, 1 1}}")
	if err := os.Mkdir(filepath.Join(in.dir, "folder"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"sound.edn", 0, "sound.edn: PASS, "},
		{"unread.edn sound.edn", 3, "unread.edn: INCONCLUSIVE, no violation, but that proves nothing (linearizable; 1 operation: 1 ok)\n  Record a history"},
		{"unread.edn lost.edn", 1, "lost.edn: FAIL"},
		{"unread.edn --accept checker-cannot-fail", 0, "unread.edn: PASS, the only operation on the register is legal (linearizable; 1 operation: 1 ok)\n  accepted "},
		{"lost.edn sound.edn --initial 0", 1, "lost.edn: FAIL, stale read: c1#1 read() returned 0"},
		{"lost.edn --nil unknown --model cas-register --format EDN", 1, "phantom value"},
		{"lost.edn --model kv", 2, "lost.edn:1:1: write has no key"},
		{"lost.edn --model stack", 2, `--model stack: there is no checker "stack"; want one of register, kv, mutex, bank, ids, list-append,`},
		{"lost.edn --model register:0", 1, "stale read"},
		{"lost.edn --model register:0 --initial 1", 2, "leave out --initial"},
		{"silent.edn --model kv:causal", 3, "(causal;"},
		{"silent.edn --model kv:causal --level causal", 2, "leave out --level"},
		{"lost.edn --format xml", 2, "--format xml: want edn, log, jsonl or auto"},
		{"lost.edn --nil none", 2, "--nil none: want value or unknown"},
		{"silent.edn", 3, "INCONCLUSIVE, no operation succeeded, so the history is inconclusive (linearizable; 1 operation: 1 unknown)"},
		{"silent.edn --level strongest", 3, "INCONCLUSIVE, no operation succeeded"},
		{"silent.edn --json", 3, `"unknown": 1`},
		{"silent.edn --level causal --initial 0", 2, "--initial applies to linearizability only"},
		{"ids.edn --initial 0", 2, "ids.edn: --initial does not apply to the ids model"},
		{"ids.edn --nil unknown", 2, "--nil unknown does not apply"},
		{"bank.edn --refusals-tell", 2, "--refusals-tell does not apply to the bank model"},
		{"sound.edn --negative-balances", 2, "--negative-balances does not apply"},
		{"bank.edn --negative-balances --accept checker-cannot-fail", 0, "PASS"},
		{"missing.edn", 2, "cannot read missing.edn: " + syscall.ENOENT.Error()},
		{"folder", 2, "folder is a directory"},
		{"missing.edn folder sound.edn", 2, "sound.edn: PASS"},
		{"missing.edn folder sound.edn", 2, syscall.ENOENT.Error() + "\nfolder is a directory"},
		{"missing.edn sound.edn --json", 2, `"error": "cannot read missing.edn: ` + syscall.ENOENT.Error() + `"`},
		{"", 2, "needs a history file"},
	} {
		r := in.run(append([]string{"check"}, strings.Fields(c.args)...)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.want) {
			t.Errorf("check %s: exit code %d, want %d and %q:\n%s%s", c.args, r.code, c.code, c.want, r.stdout, r.stderr)
		}
	}
	if r := in.run("check", "a\nb\x1b.edn"); r.code != 2 || !strings.Contains(r.stderr, `a\nb\x1b.edn`) {
		t.Errorf("a name is not escaped: exit code %d, %q", r.code, r.stderr)
	}
	r := in.run("check", "--json", "sound.edn", "lost.edn")
	var all []struct {
		File, Model, Verdict, Anomaly, Detail string
		Operations                            int
	}
	if err := json.Unmarshal([]byte(r.stdout), &all); err != nil || len(all) != 2 || all[0].Verdict != "holds" || all[1].Anomaly == "" || all[1].Operations != 2 || r.code != 1 {
		t.Errorf("exit code %d, %v: %s", r.code, err, r.stdout)
	}
}

// A map can be judged by less than linearizability.
func TestCheckLevels(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.write("old.edn", `{:process 0, :type :invoke, :f :put, :key 1, :value 1} {:process 0, :type :ok, :f :put, :key 1, :value 1}
{:process 1, :type :invoke, :f :get, :key 1} {:process 1, :type :ok, :f :get, :key 1, :value nil}`)
	in.write("register.edn", lost)
	twice := strings.ReplaceAll(sound, ":value", ":key 1, :value")
	in.write("twice.edn", twice+twice+`{:process 1, :type :invoke, :f :get, :key 1} {:process 1, :type :ok, :f :get, :key 1, :value nil}`)
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"old.edn", 1, "FAIL, stale read"},
		{"old.edn --level sequential --accept checker-cannot-fail", 0, "PASS, the 2 operations have a legal order that preserves each client's order"},
		{"old.edn --level strongest", 0, "old.edn: PASS, strongest level: sequential; not linearizable: stale read: c1#1 get(1) returned nil"},
		{"twice.edn --level strongest", 3, "twice.edn: INCONCLUSIVE, undecided"},
		{"old.edn --level strict", 2, "--level strict: want read-your-writes,"},
		{"register.edn --level causal", 2, "register.edn: --level causal does not apply to the register model; want linearizable"},
		{"old.edn --level serializable", 2, "old.edn: --level serializable does not apply to the kv model; want read-your-writes,"},
	} {
		r := in.run(append([]string{"check"}, strings.Fields(c.args)...)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.want) {
			t.Errorf("check %s: exit code %d, want %d and %q:\n%s%s", c.args, r.code, c.code, c.want, r.stdout, r.stderr)
		}
	}
}

// What a run writes can be judged again.
func TestHistoryOfARun(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	for scenario, code := range map[string]int{"raft": 0, "stale-read": 1} {
		if r := in.run("run", scenario, "--history", "h.jsonl"); r.code != 0 {
			t.Fatalf("run: exit code %d: %s", r.code, r.stderr)
		}
		first := in.read("h.jsonl")
		if r := in.run("check", "h.jsonl"); r.code != code {
			t.Errorf("%s: exit code %d, want %d: %s%s", scenario, r.code, code, r.stdout, r.stderr)
		}
		in.run("replay", scenario, "--seed", "1", "--history", "h.jsonl")
		if in.read("h.jsonl") != first {
			t.Errorf("%s: replay writes another history", scenario)
		}
	}
	if r := in.run("run", "raft", "--history", ""); r.code != 2 || !strings.Contains(r.stderr, "--history: want a file") {
		t.Errorf("exit code %d: %s", r.code, r.stderr)
	}
}

// Knossos misjudges a history with keys, so export says how to get one without.
func TestExportForKnossos(t *testing.T) {
	for _, c := range []struct {
		args           string
		code           int
		stdout, stderr string
	}{
		{"--format jepsen", 0, `:value ["k`, "for Knossos, export one key, such as --key k"},
		{"--format jepsen --key k1", 0, `:f :read, :value nil, :key "k1"`, ""},
		{"--format jsonl --key k1", 2, "", "--key applies to --format jepsen only"},
	} {
		r := simctl(t, strings.Fields("export stale-read-index --seed 1 "+c.args)...)
		if r.code != c.code || !strings.Contains(r.stdout, c.stdout) || !strings.Contains(r.stderr, c.stderr) || c.stderr == "" && r.stderr != "" {
			t.Errorf("%s: exit code %d: %.200s%s", c.args, r.code, r.stdout, r.stderr)
		}
	}
}

// The checkers of these files look for something that is missing or has failed, so no successful write affects an answer.
func TestCheckDoubtsOnlyAFileThatCouldNotHaveFailed(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir()}
	const skew = "txn [[:r :x nil] [:w :y 1]] > ok [[:r :x nil] [:w :y 1]]; txn [[:r :%s nil] [:w :x 2]] > fail [[:r :%[1]s nil] [:w :x 2]]"
	for _, c := range []struct {
		flags, calls string
		code         int
	}{
		{"--model dirty-read", "write 1 > ok 1; strong-read nil > ok #{1}", 0},
		{"--model dirty-read", "strong-read nil > ok #{}; write 1 > ok 1", 3},
		{"--model dirty-rows", "write 1 > fail 1; read nil > ok [0 0]; write 2 > ok 2", 0},
		{"--model dirty-rows", "read nil > ok [0 0]; write 1 > fail 1; write 2 > ok 2", 3},
		{"--model monotonic", "inc 0 > ok {0 1}; read nil > ok {0 1}", 0},
		{"--model monotonic", "read nil > ok {0 1}; read nil > ok {0 1}", 3},
		{"--model rw-register --level serializable", fmt.Sprintf(skew, "y"), 0},
		{"--model rw-register --level serializable", fmt.Sprintf(skew, "z"), 3},
	} {
		var text strings.Builder
		for call := range strings.SplitSeq(c.calls, "; ") {
			request, response, _ := strings.Cut(call, " > ")
			f, asked, _ := strings.Cut(request, " ")
			outcome, got, _ := strings.Cut(response, " ")
			const line = "{:process 0, :type :%s, :f :%s, :value %s}\n"
			fmt.Fprintf(&text, line+line, "invoke", f, asked, outcome, f, got)
		}
		in.write("h.edn", text.String())
		if r := in.run(strings.Fields("check h.edn " + c.flags)...); r.code != c.code {
			t.Errorf("%s: exit %d, want %d\n%s%s", c.calls, r.code, c.code, r.stdout, r.stderr)
		}
	}
}
