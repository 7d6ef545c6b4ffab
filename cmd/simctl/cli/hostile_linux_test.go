package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"distsim/internal/dev/testlevel"
)

// hostile clears the screen, reverses the text, and tries to start a line of its own.
const hostile = "x\x1b[2J\r\u009b\u202e\nFORGED"

const stepperInput = "story\nto 1s\nnext 30\nmessages\nwhy\n" + hostile

// unescaped matches what is left of it where it is printed as it is. Tables wrap at a deeper indentation.
var unescaped = regexp.MustCompile(`[\x00-\x08\x0b-\x1f\x7f-\x9f\x{202e}]|202e\n {0,20}FORGED`)

// hostileFiles writes a file of each kind, with hostile text in its name and wherever else it may be.
func hostileFiles(t *testing.T) *invocation {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	asJSON, _ := json.Marshal(hostile)
	fill := strings.NewReplacer("TEXT", fmt.Sprintf("%+q", hostile), "JSON", string(asJSON))
	const head = "version: 1\nscenario: split-brain\nseed: 1\n"
	run := in.run("export", "split-brain", "--set", "ops=4", "--format", "jsonl").stdout
	for name, text := range map[string]string{
		hostile + ".yaml": head + "workload:\n- {op: c1#1, put: {key: TEXT, value: TEXT}, at: 900ms}\n" +
			"- {op: c3#1, put: {key: TEXT}, at: 1100ms}\n- {op: c2#1, get: {key: TEXT}, at: 1500ms}\n",
		"unapplied.yaml": head + "params: {ops: 4}\nfaults:\n- {filter: {type: TEXT}, at: 1ms}\noverrides:\n- {message: {from: c1, to: n1, type: TEXT, k: 1}, lost: true}\n",
		"expect.yaml":    head + "params: {ops: 4}\nexpect: {verdict: violated, properties: {TEXT: violated}, hash: 0123456789abcdef, build: TEXT}\n",
		"scenario.yaml":  "version: 1\nscenario: TEXT\nseed: 1\n",
		"param.yaml":     head + "params: {nodes: TEXT}\n",
		"key.yaml":       head + "TEXT: 1\n",
		"twice.yaml":     head + "params: {TEXT: 1, TEXT: 2}\n",
		"go.mod":         "module m\n",
		"run.jsonl":      run,
		hostile + ".run": regexp.MustCompile(`"(scenario|build|verdict|name|text|call|answer|detail|property)":"[^"\\]*"`).ReplaceAllString(run, `"$1":JSON`),
		hostile + ".jsonl": `{"process":0,"type":"invoke","f":"read","key":JSON}` + "\n" +
			`{"process":0,"type":"ok","f":"read","key":JSON,"value":JSON}` + "\n",
		hostile + ".shard": `{"ran":1,"shards":[{"index":1,"count":1,"from":1,"ran":1}],"test":{"not_tested":[JSON]},` +
			`"failures":[{"seed":1,"property":JSON,"detail":JSON,"artifact":JSON}],` +
			`"coverage":{"runs":1,"matrix":{"cells":[{"row":JSON,"column":JSON,"result":"failed","plan":JSON}]}}}`,
		hostile + ".md":    "# T\n> scenario: split-brain\n" + hostile,
		hostile + ".state": `{"version":1,"lessons":{JSON:{"right":1}}}`,
		hostile + ".patch": "Zoo: 1\nShows: s\nSource: s\nScenario: raft\nSet: nodes=\x1b[2J\nBreaks: b\ndiff --git a/x b/x\n",
	} {
		if err := os.WriteFile(filepath.Join(in.dir, name), []byte(fill.Replace(text)), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return in
}

// hostileCommands have an exit code, and @ for the hostile text.
const hostileCommands = `
0 run @.yaml --out @.out --html @.html --history /dev/stdout
0 run @.yaml --json
0 run unapplied.yaml
2 run scenario.yaml
2 run param.yaml
2 run key.yaml
2 run twice.yaml
2 run @
2 run raft --set nodes=@
2 run raft --set @=1
2 run raft --seed @
2 run raft --@
2 run --plan @.missing
2 run --test @
2 run raft --out /dev/null/@/plan.yaml
0 hunt split-brain --set ops=4 --seeds 1 --out @.dir --shrink --html @.dir
0 hunt raft --set ops=4 --seeds 1 --out @.dir --resume
2 weaken raft --only @
2 maelstrom test --bin @
2 maelstrom test --bin @.yaml --nemesis @
2 try -- @.missing
2 try --mount @.missing -- true
2 stress @
2 stress . --stall-at @
0 replay @.yaml
0 replay @.yaml --prose
0 replay @.yaml --events
0 replay @.yaml -i
1 replay expect.yaml
0 shrink @.yaml --property linearizable -o @.small
0 explain @.yaml --property linearizable
0 explain @.yaml --property linearizable --format mermaid
1 fixed @.yaml --property linearizable
2 fixed @.yaml
1 diff @.yaml unapplied.yaml
1 diff run.jsonl @.run
1 diff @.run run.jsonl --json
0 export @.yaml --format jsonl
0 export @.yaml --format mermaid
0 export @.yaml --format shiviz
0 export @.yaml --format perfetto
0 export @.yaml --format jepsen
1 check @.jsonl
2 check @.jsonl --model @
2 merge @.yaml
1 merge @.shard
2 list @
2 zoo @.patch
2 lesson @.md
2 lesson --state @.state
2 exercise new @
2 site @.yaml
2 serve @
2 cache @
2 version @
2 help @
2 completion bash @
2 @`

// No text from a file or an argument controls the terminal or starts a line, in any command.
func TestHostileTextIsEscapedByEveryCommand(t *testing.T) {
	testlevel.Costly(t)
	in := hostileFiles(t)
	for line := range strings.SplitSeq(strings.TrimSpace(hostileCommands), "\n") {
		words := strings.Split(strings.ReplaceAll(line, "@", hostile), " ")
		cmd := in.command(words[1:]...)
		cmd.Stdin = strings.NewReader(stepperInput)
		out, err := cmd.CombinedOutput()
		if code := exitCode(t, err); fmt.Sprint(code) != words[0] {
			t.Errorf("%s: exit code %d: %.300q", line, code, out)
		}
		if at := unescaped.FindIndex(out); at != nil || !utf8.Valid(out) {
			at = append(at, 0)
			t.Errorf("%s: not escaped: %q", line, out[max(0, at[0]-100):min(len(out), at[0]+50)])
		}
	}
	for _, m := range regexp.MustCompile(`(?m)^  ([a-z]+)  +[A-Z]`).FindAllStringSubmatch(in.run("help").stdout, -1) {
		if !strings.Contains(hostileCommands, " "+m[1]+" ") {
			t.Errorf("the command %s is not tried", m[1])
		}
	}
}

// Output with colors bypasses the filter, and escapes its texts itself.
func TestHostileTextIsEscapedAmongColors(t *testing.T) {
	in := hostileFiles(t)
	for _, line := range []string{"run @.yaml", "run unapplied.yaml", "replay @.yaml --trace", "replay @.yaml --prose", "replay @.yaml -i"} {
		cmd := in.command(strings.Split(strings.ReplaceAll(line, "@", hostile), " ")...)
		cmd.Stdin = strings.NewReader(stepperInput)
		out := terminalOutput(t, cmd)
		text := regexp.MustCompile(`\x1b\[\d+m`).ReplaceAllString(out, "")
		if found := unescaped.FindString(strings.ReplaceAll(text, "\r\n", "\n")); text == out || found != "" {
			t.Errorf("%s: no colors, or %q is not escaped:\n%s", line, found, out)
		}
	}
}

// A shell reads the escaped name in a replay command as the file's name.
func TestReplayCommandWithHostileFileName(t *testing.T) {
	testlevel.Costly(t)
	r := on(t, "run", "calm", "--out", hostile+"'\\.yaml")
	_, word, _ := strings.Cut(r.stdout, "simctl replay ")
	name, err := exec.Command("bash", "-c", "printf %s "+word).Output()
	if err != nil || string(name) != hostile+"'\\.yaml" {
		t.Errorf("bash reads %s as %q (%v)", word, name, err)
	}
}
