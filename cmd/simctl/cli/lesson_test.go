package cli_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const ownLesson = `# Mine
> minutes: 5 · scenario: split-brain · about: one-primary
## How many lead?
- [ ] one
- [ ] two
` + "`leaders at 800ms`" + `
## And later?
- [ ] one
- [ ] two
` + "`leaders at 3s`\n"

// study runs simctl with lines on its standard input.
func (i *invocation) study(input string, args ...string) result {
	i.t.Helper()
	cmd := i.command(args...)
	var stdout, stderr bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &stdout, &stderr
	return result{code: exitCode(i.t, cmd.Run()), stdout: stdout.String(), stderr: stderr.String()}
}

// A lesson is played through a pipe in two sittings, and the list shows how far it is.
func TestLesson(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	in.write("mine.md", ownLesson)
	for _, sitting := range []struct{ answers, says string }{
		{"a\nb\n", "Wrong."},
		{"a\n", "Done. 1 of 2 answers were right on the first try."},
	} {
		r := in.study(sitting.answers, "lesson", "./mine.md", "--state", "me.json")
		if r.code != 0 || r.stderr != "" || !strings.Contains(r.stdout, sitting.says) || strings.Contains(r.stdout, "your answer") {
			t.Errorf("exit %d, want %q in\n%s%s", r.code, sitting.says, r.stdout, r.stderr)
		}
	}
	if r := in.study("a\nb\na\nb\n", "lesson", "quorum", "--state", "me.json"); r.code != 0 {
		t.Errorf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	r := in.run("lesson", "--json", "--state", "me.json")
	var all []struct {
		Name, Title, Teaches string
		Minutes, Questions   int
		Done                 bool
	}
	if err := json.Unmarshal([]byte(r.stdout), &all); err != nil || len(all) < 19 || all[1].Name != "quorum" || all[1].Questions == 0 || all[1].Done {
		t.Errorf("%v, %+v", err, all)
	}
	if r := in.run("lesson", "--state", "me.json"); !strings.Contains(r.stdout, "\n… quorum ") {
		t.Errorf("quorum is not marked as begun:\n%s", r.stdout)
	}
}

// What cannot be played or kept is said in a line, and no file changes.
func TestBadLesson(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	files := map[string]string{"newer.json": `{"version":9}`, "damaged.json": `{"version":1,`, "bad.md": "# Bad\n> scenario: nowhere\n"}
	for name, text := range files {
		in.write(name, text)
	}
	for line, want := range map[string]string{
		"site":                               "needs a directory",
		"site .":                             "has other files than a site",
		"site bad.md":                        "is not a directory",
		"site new --lesson bad.md":           "bad.md:2: there is no scenario",
		"site new --lesson quorum":           `has a lesson "quorum" already`,
		"serve --port 70000":                 "invalid port; choose another with --port",
		"lesson qorum":                       `did you mean "quorum"?`,
		"lesson quorum shards":               "unexpected argument",
		"lesson quorum --json":               "--json is for the list",
		"lesson ./none.md":                   "cannot read ./none.md",
		"lesson ./bad.md":                    `./bad.md:2: there is no scenario "nowhere"`,
		"lesson --state=":                    "want a file",
		"lesson quorum --state newer.json":   "written by a newer simctl",
		"lesson quorum --state damaged.json": "damaged",
		"lesson quorum --state .":            "is a directory",
		"lesson quorum --state no/such/":     "--state: ",
	} {
		r := in.study("", strings.Fields(line)...)
		if r.code != 2 || r.stdout != "" || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d, want %q in\n%s%s", line, r.code, want, r.stdout, r.stderr)
		}
	}
	for name, text := range files {
		if now, err := os.ReadFile(filepath.Join(in.dir, name)); err != nil || string(now) != text {
			t.Errorf("%s has changed: %v\n%s", name, err, now)
		}
	}
}
