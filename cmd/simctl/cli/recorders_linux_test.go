package cli_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/run"
	"distsim/sim/guest"
)

const recorders = "../../../testdata/recorders"

// Each client submits work that succeeds, is refused and times out, and lists the effect of the first. Some also
// append a comment in the usual way of their language.
var recordingClients = map[string]string{
	"client.py": `import asyncio, threading
from history import op, unique, Failed
def submit(process, id, error=None):
    with op(process, "submit", id):
        if error:
            raise error
async def wait():
    with op(2, "submit", unique()):
        await asyncio.sleep(99)
async def cancel():
    task = asyncio.create_task(wait())
    await asyncio.sleep(0)
    task.cancel()
    await asyncio.wait([task])
    assert task.cancelled()
first = unique()
thread = threading.Thread(target=submit, args=(1, first))
thread.start()
thread.join()
submit(0, unique(), Failed("refused"))
asyncio.run(cancel())
with op(0, "effects", key="mail") as o:
    o.value = {first.encode()}
assert o.ok
`,
	"client.mjs": `import { op, unique, Failed } from "./history.js";
import { appendFileSync } from "node:fs";
const first = unique();
await op(0, "submit", first, async () => {});
await Promise.all([new Failed("refused"), new Error("timeout")].map((e, i) => op(i, "submit", unique(), () => Promise.reject(e))));
appendFileSync(process.env.SIM_HISTORY ?? "history.jsonl", "# audit\n", { flush: true });
(await import("./audit.cjs")).default(first);
`,
	"audit.cjs": `module.exports = id => require("./history.js").op(1, "effects", null, async () => [id], { key: "mail" });`,
	"Client.java": `import java.nio.file.*;
import static java.nio.file.StandardOpenOption.*;
public class Client {
    public static void main(String[] args) throws Exception {
        String first = History.unique();
        History.op(0, "submit", null, first, () -> java.util.Map.of(1, true));
        History.op(0, "submit", null, History.unique(), () -> { throw new History.Failed("\"refused\"\n"); });
        History.op(0, "submit", null, History.unique(), () -> { throw new Exception("timeout"); });
        Files.write(Path.of(System.getenv().getOrDefault("SIM_HISTORY", "history.jsonl")), "# audit\n".getBytes(), CREATE, APPEND, SYNC);
        History.op(0, "effects", "mail", null, () -> java.util.List.of(first));
    }
}`,
	"client.sh": `set -eu
. "${0%/*}/history.sh"
first=$(unique)
op 0 submit '' "\"$first\"" true
op 0 submit '' "\"$(unique)\"" exit $FAILED
op 0 submit '' "\"$(unique)\"" false
op 0 effects mail null printf '[\n"%s"\n]\n' "$first"
`,
}

func TestRecorders(t *testing.T) {
	testlevel.Costly(t)
	in := fixtureIn(t, t.TempDir())
	if err := os.CopyFS(in.dir, os.DirFS(recorders)); err != nil {
		t.Fatal(err)
	}
	for name, text := range recordingClients {
		in.write(name, text)
	}
	outside := func(command ...string) {
		cmd := exec.Command(command[0], command[1:]...)
		cmd.Dir = in.dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", command, err, out)
		}
	}
	outside("javac", "-J-XX:TieredStopAtLevel=1", "-XDstringConcat=inline", "Client.java", "History.java")
	for _, command := range [][]string{
		{"python3", "-SB", filepath.Join(in.dir, "client.py")},
		{"node", filepath.Join(in.dir, "client.mjs")},
		{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", in.dir, "Client"},
		{"sh", filepath.Join(in.dir, "client.sh")},
	} {
		wantRecorded(t, in.dir, command)
		outside(command...)
	}
	// All have appended to one file, and the last read misses the work of the others.
	for model, want := range map[string]string{
		"at-most-once": `PASS, no violation in 8 successful operations \(at-most-once; 16 operations: 8 ok, 4 failed, 4 unknown\)`,
		"exactly-once": `FAIL, missing effect: ".*" was acknowledged but has no mail`,
		"auto":         `submit is an operation on a service, so name the guarantee to check with --model: exactly-once, at-least-once, at-most-once`,
	} {
		if r := in.run("check", "--model", model, "history.jsonl"); !regexp.MustCompile(want).MatchString(r.stdout + r.stderr) {
			t.Errorf("--model %s: got %s%s, want %s", model, r.stdout, r.stderr, want)
		}
	}
}

// wantRecorded runs one of the recordingClients in the simulator.
func wantRecorded(t *testing.T, dir string, command []string) {
	t.Helper()
	p := guest.Native(t, command[0])
	p.Mounts = []string{dir}
	node := p.Node(command[1:]...)
	system := &run.System{Chaos: time.Minute, Build: func(s *run.Setup) { s.World.AddClient(node) }}
	r, err := system.Run(faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Faults: []faults.Entry{}}, run.Options{})
	if err != nil || len(r.Findings) > 0 {
		t.Fatalf("%s: %v %+v", command[0], err, r)
	}
	h := r.World.History()
	want := regexp.MustCompile(`^\[c1#1 submit\("(c1\.1\..*)"\) -> ok c1#2 submit\S* -> failed c1#3 submit\S* -> unknown c1#4 effects\(mail\) -> \[(.*)\]\]$`)
	if m := want.FindStringSubmatch(fmt.Sprint(h)); m == nil || m[1] != m[2] || h[0].Input == h[1].Input || h[2].Note == "" {
		t.Errorf("%s has recorded %v, want %v with unique ids and an error", command[0], h, want)
	}
}
