package maelstrom_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// A folder is a user's, with a copy of server.py in app.
type folder struct {
	*testing.T
	dir string
}

func newFolder(t *testing.T) folder {
	needs(t, "python3", "bash")
	code, err := os.ReadFile(filepath.Join(root, serverPath))
	if err != nil {
		t.Fatal(err)
	}
	f := folder{t, t.TempDir()}
	f.write("app/server.py", string(code))
	return f
}

func (f folder) write(name, content string) { write(f.T, filepath.Join(f.dir, name), content) }

// expect runs simctl in the folder. Words of the form NAME=VALUE may precede the arguments.
func (f folder) expect(line string, status int, want ...string) (output string) {
	f.Helper()
	words := strings.Fields(line)
	n := 0
	for strings.Contains(words[n], "=") {
		n++
	}
	cmd := command(words[n:]...)
	cmd.Dir, cmd.Env = f.dir, append(cmd.Env, words[:n]...)
	out, _ := cmd.CombinedOutput()
	for _, text := range append(want, "") {
		if cmd.ProcessState.ExitCode() != status || !strings.Contains(string(out), text) {
			f.Errorf("%s: %v, want status %d and %q:\n%s", line, cmd.ProcessState, status, text, out)
			break
		}
	}
	return string(out)
}

const (
	testEcho = "maelstrom test -w echo --time-limit 1 --seeds 1 --no-explain "
	oneEcho  = testEcho + "--node-count 1 "
	replay   = "replay failures/echo-server-1.yaml"
)

func TestNodesGetTheirNames(t *testing.T) {
	f := newFolder(t)
	f.write("names", "east\nwest\n")
	f.expect(testEcho+"--bin app/server.py --log-stderr --nodes n1", 0, "n1: init n1 n1")
	f.expect(testEcho+"--bin app/server.py --nodes-file names --nodes n1 -n n0 --nemesis partition --log-stderr -- hello", 1, "west: init west east west n1 n0", "echoed")
	f.expect(replay+" --trace", 0, "Exact replay", "partition", "east")
	f.expect(testEcho+"--bin app/server.py --nodes n1,c7", 2, "--nodes n1,c7: want different names")
}

// leaky logs its secrets, sends them to itself, also as the type of a message, and answers with an error that quotes them. It exits if they do not arrive.
const leaky = `import json, os, sys
keys = os.environ["KEYS"].split(",") + [os.environ["API_TOKEN"]]
def send(dest, **body): print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)
for line in sys.stdin:
    m = json.loads(line)
    body = m["body"]
    print("using", *keys, file=sys.stderr, flush=True)
    if body["type"] == "init":
        send(m["src"], type="init_ok", in_reply_to=body["msg_id"])
    elif body["type"] == "echo":
        send("n0", type=keys[2], keys=keys, client=m["src"], request=body["msg_id"])
    else:
        assert body["keys"] == keys and all(key.startswith("hun" + "ter") for key in keys)
        send(body["client"], type="echo_ok", in_reply_to=body["request"], echo=keys[1])
`

func TestSecretsStayOutOfAllOutputs(t *testing.T) {
	f := newFolder(t)
	f.write("app/leaky.py", leaky)
	f.write("app/run.sh", "python3 app/leaky.py\n")
	const keys, replay = "KEYS=hunter1a,hunter2b ", "replay failures/echo-leaky-1.yaml"
	outputs := []string{
		f.expect(keys+oneEcho+"--bin app/run.sh --env KEYS --env API_TOKEN=hunter3c --log-stderr --junit failures/junit.xml", 1, "echoed", "using <KEYS> <KEYS> <API_TOKEN>", `API_TOKEN="${API_TOKEN:?`),
		f.expect(keys+"API_TOKEN=hunter3c "+replay+" --trace --html failures/page.html", 0, "Exact replay", `keys=["<KEYS>"`),
		f.expect(keys+"API_TOKEN=hunter3c "+replay+" --json", 0),
		f.expect(keys+"API_TOKEN=hunter4d run failures/echo-leaky-1.yaml", 1, "your value of API_TOKEN differs"),
		f.expect(keys+replay, 2, "the value of API_TOKEN"),
	}
	files, _ := filepath.Glob(f.dir + "/failures/*")
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		outputs = append(outputs, string(text))
	}
	for _, text := range outputs {
		if i := strings.Index(text, "hunter"); i >= 0 {
			t.Errorf("an output has a secret: %.200s", text[max(i-100, 0):])
		}
	}
}

func TestVariablesAreInThePlan(t *testing.T) {
	f := newFolder(t)
	f.expect("QUIRK=private "+oneEcho+"--bin app/server.py -- hello", 1, "only --env QUIRK masks it")
	if plan, err := os.ReadFile(f.dir + "/failures/echo-server-1.yaml"); err != nil || strings.Contains(string(plan), "private") {
		t.Errorf("want a plan without the value of the shell, got %v:\n%s", err, plan)
	}
	f.dir = newFolder(t).dir
	f.expect("UNRELATED=private "+oneEcho+"--bin app/server.py --env GIVEN=1 --env QUIRK=hello", 1, "GIVEN=1 QUIRK=hello")
	f.expect(replay, 0, "Exact replay")
	if plan, _ := os.ReadFile(f.dir + "/failures/echo-server-1.yaml"); strings.Contains(string(plan), "UNRELATED") {
		t.Errorf("the plan has a variable that the program does not name:\n%s", plan)
	}
	f.write("app/hidden.py", "import os, runpy\nos.environ['QU' 'IRK'] = os.environ.get('MO' 'DE', '')\nrunpy.run_path('app/server.py')\n")
	f.expect("MODE=hello "+oneEcho+"--bin app/hidden.py", 1, "echoed")
	f.expect("replay failures/echo-hidden-1.yaml", 1, "MISMATCH", "--env NAME")
	for prefix, flag := range map[string]string{"": " --env MODE=hello", "MODE=hello ": ""} { // the shell has the same value
		f.write("app/run.sh", prefix+"python3 app/hidden.py\n")
		f.expect("MODE=hello "+oneEcho+"--bin app/run.sh"+flag, 1, "MODE=hello python3")
	}
	f.expect(oneEcho+"--bin app/server.py --env NOT_SET", 2, "not set")
}

func TestWrappersStartTheirPrograms(t *testing.T) {
	f := newFolder(t)
	for _, script := range []string{
		"#!/bin/sh\nexport QUIRK=hello\nexec python3 -u \"$(dirname \"$0\")/server.py\" \"$@\"\n",
		"#!/usr/bin/env bash\nset -eu\ncd \"$(dirname \"${BASH_SOURCE[0]}\")\" && QUIRK='hello' ./server.py 2>&1\n# the end\n",
		"#!/bin/bash\nif true; then\n  exec env QUIRK=hello python3 \\\n app/server.py\nfi\n",
		"python3 app/server.py hello # plain & simple\n",
	} {
		f.write("app/run.sh", script)
		f.expect(oneEcho+"--bin app/run.sh", 1, `got "hello" back`, "app/server.py")
	}
	f.expect(replay, 0, "Exact replay")
	for script, want := range map[string]string{
		"exec no-such-program":               "no-such-program, was not found",
		"echo no disk >&2; exit 3\nexec cat": "(exit status 3) before its last command: no disk",
	} {
		f.write("app/run.sh", script)
		f.expect(oneEcho+"--bin app/run.sh", 2, want)
	}
}

func TestBuildSettingsAndVariablesReachAGoProgram(t *testing.T) {
	f := newFolder(t)
	code, err := os.ReadFile(root + "/testdata/maelstrom/bad/main.go")
	if err != nil {
		t.Fatal(err)
	}
	f.write("go.mod", "module example.com/echo\n\ngo 1.27.0\n")
	f.write("main.go", strings.Replace(string(code), `strings.Join(os.Args[1:], " ")`, `strings.TrimSpace(first + second + os.Getenv("DEFECT"))`, 1)+"\nvar first, second string\n")
	f.write("tagged.go", "//go:build payload\n\npackage main\n\nfunc init() { second = `load` }\n")
	f.expect("DEFECT=exit "+oneEcho+"--bin . --env DEFECT", 1, "exited with status 3", "--env NAME=VALUE")
	for _, trim := range []string{"-trimpath=false", "-trimpath"} {
		if out, err := exec.Command("go", "build", "-C", f.dir, trim, "-buildvcs=false", "-tags=payload", "-ldflags=-w -X 'main.first=wrong pay'", "-o", "echo").CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		f.expect(oneEcho+"--bin echo", 1, `got "hello" back`, "-tags=payload", "-X=main.first=wrong pay")
	}
	f.expect("DEFECT=exit replay failures/echo-"+filepath.Base(f.dir)+"-1.yaml", 0, "Exact replay")
}

func TestAPlanRunsNothingOutsideTheWorkingDirectory(t *testing.T) {
	f, elsewhere := newFolder(t), t.TempDir()
	marker := filepath.Join(elsewhere, "marker")
	write(t, elsewhere+"/python3", "#!/bin/sh\ntouch "+marker+"\n")
	for link, target := range map[string]string{"python": elsewhere + "/python3", "linked": elsewhere, "inside.py": "app/server.py"} {
		if err := os.Symlink(target, filepath.Join(f.dir, link)); err != nil {
			t.Fatal(err)
		}
	}
	plan := func(params string) {
		f.write("plan.yaml", fmt.Sprintf("version: 1\nscenario: maelstrom\nparams: {workload: echo, node-count: 1, time-limit: 1s, %s}\nseed: 1\n", params))
	}
	plan("bin: python, lockstep: true")
	for _, line := range []string{"replay", "run --plan", "hunt", "shrink", "explain", "fixed", "export --format jepsen", "diff plan.yaml"} {
		f.expect(line+" plan.yaml", 2, "a link leads outside", "SIM_BIN=python")
	}
	for params, want := range map[string]string{
		"bin: linked/python3, lockstep: true":                            "a link leads outside",
		"bin: app/server.py, dir: linked":                                "runs its program in linked",
		`bin: app/server.py, interpreter: '["linked/python3"]'`:          "names the interpreter",
		`bin: app/server.py, interpreter: '["python3", "-c", "exit()"]'`: "names the interpreter",
		`bin: app/server.py, env: '["PYTHONPATH=linked"]'`:               "sets PYTHONPATH",
		`bin: app/server.py, build: '["-toolexec=linked/python3"]'`:      "want -tags=LIST or -X=NAME=VALUE",
	} {
		plan(params)
		f.expect("replay plan.yaml", 2, want)
	}
	if _, err := os.Stat(marker); err == nil {
		t.Error("the program outside has run")
	}
	plan("bin: inside.py")
	f.expect("replay plan.yaml", 0)
}
