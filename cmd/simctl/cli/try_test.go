package cli_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/try"
)

func TestTry(t *testing.T) {
	if r := simctl(t, "try", "true"); strings.Contains(r.stderr, "native programs") {
		t.Skip(r.stderr)
	}
	conf := t.TempDir() + "/conf"
	if err := os.WriteFile(conf, []byte("{ip}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		flags, script, want string
		code                int
	}{
		{"--env A=b --file /c=" + conf + " --mount " + conf, "echo $A $(cat /c " + conf + ")", "b 10.0.0.1 {ip}\n", 0},
		{"--duration 1m", "sleep 99", "PASS at 60.000s: sh is still running\nrepeats     yes", 0},
		{"", "printf un%s finished; sleep 99", "unfinished\n", 0},
		{"", "sleep 2; exit 3", "sh exited with status 3", 1},
		{"", "sleep 99 &", "\nnote        only a client may exit: a node ends with its first process", 0},
		{"--duration 0", "", "want a positive duration", 2},
		{"--env A", "", "want NAME=VALUE", 2},
		{"--file c=" + conf, "", "want an absolute path", 2},
		{"--file /etc=" + conf, "", "which is a directory", 2},
		{"--mount nothing", "", "it does not exist", 2},
	} {
		r := simctl(t, append(strings.Fields("try "+c.flags+" -- sh -c"), c.script)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.want) {
			t.Errorf("%s %q: got %+v, want status %d and %q", c.flags, c.script, r, c.code, c.want)
		}
	}
	needs(t, "perl")
	var doc try.Report
	r := simctl(t, "try", "--json", "perl", "-e", "syscall 139, 3")
	if err := json.Unmarshal([]byte(r.stdout), &doc); err != nil || doc.End != "finished" || !doc.Repeats || !strings.Contains(strings.Join(doc.Unsupported, " "), "sysfs") {
		t.Errorf("got %+v (%v), want a finished run in which sysfs is refused", r, err)
	}
}
