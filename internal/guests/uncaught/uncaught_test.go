package uncaught

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// printed runs a program, and returns the lines of its output.
func printed(t *testing.T, file, source string, command ...string) []string {
	t.Helper()
	if _, err := exec.LookPath(command[0]); err != nil {
		t.Skipf("%s is not installed", command[0])
	}
	path := filepath.Join(t.TempDir(), "shop", file) // java wants a source in the folder of its package
	if err := errors.Join(os.Mkdir(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(source), 0o644)); err != nil {
		t.Fatal(err)
	}
	out, _ := exec.Command(command[0], append(command[1:], path)...).CombinedOutput() // most fail
	return strings.Split(strings.TrimSpace(string(out)), "\n")
}

// read is the name of the exception in some lines, after "thread: " if it has ended one; "" if there is none.
func read(lines []string) string {
	if i := slices.IndexFunc(lines, func(line string) bool { return EndsThread([]byte(line)) }); i >= 0 {
		x, _ := OfThread(lines[i:])
		return "thread: " + x.Name()
	}
	if x, found := OfExit(lines); found {
		return x.Name()
	}
	return ""
}

const pythonFunctions = `import asyncio, json, logging, sys, threading
def load(): return json.loads("{")
def work():
    try: load()
    except ValueError: {}["key"]
`

func TestReportsOfRealRuntimes(t *testing.T) {
	testlevel.Costly(t)
	python, node, java := []string{"python3", "-S"}, []string{"node"}, []string{"java", "-XX:TieredStopAtLevel=1"}
	for _, c := range []struct {
		file, source string
		command      []string
		want         string
	}{
		{"main.py", pythonFunctions + "load()", python, "json.decoder.JSONDecodeError, in load, called by <module>"},
		{"thread.py", pythonFunctions + "threading.Thread(target=work).start()", python, "thread: KeyError, in work"},
		{"task.py", pythonFunctions + "async def job(): work()\nasync def main():\n    asyncio.create_task(job())\n    await asyncio.sleep(0)\nasyncio.run(main())",
			python, "thread: KeyError, in work, called by job"},
		{"caught.py", pythonFunctions + "try: work()\nexcept KeyError: logging.exception('failed')\nprint('a\\n' * 9)\nsys.exit(1)", python, ""},
		{"main.js", "function load() { null.key }\nfunction work() { load() }\nsetImmediate(work)", node, "TypeError, in load, called by Immediate.work"},
		{"socket.js", "require('net').connect('/nowhere')", node, "Error ENOENT"},
		{"value.js", "throw 7", node, "a thrown value"},
		{"exit.js", "console.error(new Error('caught')); process.exit(1)", node, ""},
		{"Main.java", "package shop;\nclass Main {\nstatic void load() { Integer.parseInt(\"x\"); }\npublic static void main(String[] a) { new Thread(Main::load).start(); }\n}",
			java, "thread: java.lang.NumberFormatException, in Main.load"},
	} {
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			if lines := printed(t, c.file, c.source, c.command...); read(lines) != c.want {
				t.Errorf("got %q, want %q, from:\n%s", read(lines), c.want, strings.Join(lines, "\n"))
			}
		})
	}
}

func TestReportsOfRustAndGo(t *testing.T) {
	for want, lines := range map[string][]string{
		"panic, in main.rs":          {"thread 'main' panicked at src/main.rs:2:5:", "no key", "note: run with `RUST_BACKTRACE=1`"},
		"thread: panic, in queue.rs": {"thread '<unnamed>' (81) panicked at src/queue.rs:9:1:", "no key"},
	} {
		if got := read(lines); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	stack := "goroutine 7 [running]:\nstrconv.Atoi(0x1)\n\t/go/atoi.go:1\nexample.com/app/store.(*Log).At(0xc0, 0x1)\n\t/log.go:3\nmain.serve()\n\t/main.go:9"
	if got := OfPanic("panic: no key", strings.Split(stack, "\n")).Name(); got != "panic, in store.(*Log).At, called by main.serve" {
		t.Errorf("got %q", got)
	}
}
