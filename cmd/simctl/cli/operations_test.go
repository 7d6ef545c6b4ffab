package cli_test

import (
	"regexp"
	"strings"
	"testing"
)

// The list of a drawn run is a plan to edit, and what it expects is true of it.
func TestListedOperationsOfADrawnRun(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	if r := in.run("run", "raft", "--seed", "3", "--shape", "default", "--set", "ops=12", "--out", "r.yaml", "--list-operations"); r.code != 0 {
		t.Fatalf("run: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	plan := in.read("r.yaml")
	if n := len(regexp.MustCompile(`(?m)^  - \{op: c[123]#\d+, \w+: \{key: k\d.*\}, at: .*s\}$`).FindAllString(plan, -1)); n != 12 {
		t.Errorf("%d operations are listed, want 12:\n%s", n, plan)
	}
	if r := in.run("replay", "r.yaml"); r.code != 0 || !strings.Contains(r.stdout, "Exact replay") {
		t.Errorf("replay: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestOperationsThatCannotBeListedOrRead(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	in.write("get.yaml", "version: 1\nscenario: livelock\nseed: 1\nworkload:\n  - {op: c1#1, get: {key: k1}, at: 50ms}\n")
	in.write("lock.yaml", "version: 1\nscenario: raft\nseed: 1\nworkload:\n  - {op: c1#1, acquire: {lock: l1}, at: 50ms}\n")
	for _, c := range []struct{ args, want string }{
		{"run livelock --plan get.yaml", "get.yaml:5:3: the clients of this scenario cannot take a list of operations"},
		{"replay lock.yaml", "lock.yaml:5:25: c1#1: the clients of this scenario cannot acquire; want one of get,"},
		{"run raft --list-operations", "add --out FILE"},
		{"run livelock --list-operations --out x.yaml", "the clients of livelock cannot take a list of operations"},
	} {
		if r := in.run(strings.Fields(c.args)...); r.code != 2 || r.stdout != "" || !strings.Contains(r.stderr, c.want) {
			t.Errorf("%s: exit %d\n%s%s\nwant exit 2 and %s", c.args, r.code, r.stdout, r.stderr, c.want)
		}
	}
	if r := on(t, "run", "calm", "--list-operations", "--out", "x.yaml"); r.code != 2 || !strings.Contains(r.stderr, "a plan cannot list c1#1 ask: string does not implement ops.Operation") {
		t.Errorf("operations without a spelling: exit %d\n%s", r.code, r.stderr)
	}
}
