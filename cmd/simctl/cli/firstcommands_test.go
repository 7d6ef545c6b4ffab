package cli_test

import (
	"bufio"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/self"
)

var exampleLine = regexp.MustCompile(`(?m)^  simctl (\S+(?: \S+)*)`)

// Each example of the help shows what it promises, in an empty folder.
func TestExamplesOfTheHelp(t *testing.T) {
	testlevel.Costly(t)
	shows := map[string]string{
		"hunt raft --seeds 1-100":                             `^raft: PASS.* partitions, \S+ crashes`,
		"hunt twopc --seeds 1-100":                            `^twopc: PASS`,
		"hunt lock --seeds 1-100":                             `^lock: PASS`,
		"run twopc-blocking":                                  `the coordinator, crashes.*in doubt.* locked`,
		"run livelock":                                        `start an election.*first leader: never`,
		"run split-brain --seed 2 --set keys=1000":            `takes over as primary.*put\(k\d+,"c\d#\d+"\) = ok.*get\(k\d+\) = nil`,
		"replay split-brain --seed 1 --from 690ms --to 700ms": `backup→primary`,
		"serve": `has the lessons and scenarios`,
	}
	examples := exampleLine.FindAllStringSubmatch(simctl(t, "help").stdout, -1)
	if len(examples) != len(shows) {
		t.Errorf("the help has %d examples, want %d", len(examples), len(shows))
	}
	for _, example := range examples {
		line := example[1]
		r := tryExample(t, line)
		if want, ok := shows[line]; !ok || r.code != 0 || !regexp.MustCompile("(?s)"+want).MatchString(r.stdout) {
			t.Errorf("%s: exit %d, want %q in\n%s%s", line, r.code, want, r.stdout, r.stderr)
		}
	}
}

// The examples of the commands for one run work in an empty folder, unless they name a file or a test.
func TestExamplesOfTheCommands(t *testing.T) {
	testlevel.Costly(t)
	slow := []string{"run livelock-spread", "run twopc-exhaustive"} // TestSweepOwnScenarios has one run of each
	for _, command := range []string{"run", "replay", "explain", "shrink", "export", "list"} {
		_, help, _ := strings.Cut(simctl(t, command, "--help").stdout, "Examples:")
		help, _, _ = strings.Cut(help, "\n\n")
		tried := 0
		for _, example := range exampleLine.FindAllStringSubmatch(help, -1) {
			line, _, _ := strings.Cut(example[1], " | ")
			if strings.Contains(line, "/") || slices.Contains(slow, line) {
				continue
			}
			tried++
			if r := tryExample(t, line); r.code != 0 || r.stdout == "" {
				t.Errorf("%s: exit %d\n%s%s", line, r.code, r.stdout, r.stderr)
			}
		}
		if tried == 0 {
			t.Errorf("%s has no example that works without a file", command)
		}
	}
}

// tryExample runs a command line. It stops a server after its first line.
func tryExample(t *testing.T, line string) result {
	if line != "serve" {
		return simctl(t, strings.Fields(line)...)
	}
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	cmd := in.command("serve", "--port", "0")
	out, err := cmd.StdoutPipe()
	in.do(err)
	in.do(cmd.Start())
	defer cmd.Wait()
	defer cmd.Process.Kill()
	first, err := bufio.NewReader(out).ReadString('\n')
	in.do(err)
	return result{stdout: first}
}

func TestSlipsNameTheRightForm(t *testing.T) {
	for line, want := range map[string]string{
		"run 2pc":                     `did you mean "twopc"?`,
		"list 2PC-blocking":           `did you mean "twopc-blocking"?`,
		"run paxos":                   `"paxos"; 'simctl list' shows them all`,
		"list blocking":               "simctl list --problem blocking",
		"replay 57":                   "SCENARIO --seed 57",
		"run raft 57":                 "write --seed 57",
		"replay raft seed=57":         "write --seed 57",
		"hunt raft 100":               "--seeds 100",
		"hunt raft 5-9":               "write --seeds 5-9",
		"run raft nodes=5":            "write --set nodes=5",
		"run raft --nodes 5":          "write --set nodes=",
		"run raft -seed 57":           "write --seed",
		"hunt raft -json":             "write --json",
		"run raft --skew 10":          "simctl run raft --out plan.yaml",
		"list --skew":                 "(there are: ",
		"run raft --seeds 1-5":        "simctl hunt raft --seeds",
		"replay raft -rapid.seed=3":   "is a flag of go test",
		"run lock-skew --set ppm=10%": "write 100000",
		"test raft":                   "'simctl hunt raft'",
		"check raft":                  "'simctl hunt raft'",
		"raft":                        "'simctl run raft'",
		"help raft":                   "'simctl list raft'",
	} {
		r := simctl(t, strings.Fields(line)...)
		if r.code != 2 || strings.Count(r.stderr, "\n") != 1 || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d, want 2 and one line with %q, got\n%s", line, r.code, want, r.stderr)
		}
	}
}

func TestVersionFlag(t *testing.T) {
	if got, want := simctl(t, "--version"), simctl(t, "version"); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got := simctl(t, "version").stdout; !strings.HasPrefix(got, "version   "+self.Version+"\n") {
		t.Errorf("got %q, want the version %s first", got, self.Version)
	}
}

func TestWeakenSaysHowToReplay(t *testing.T) {
	if r := simctl(t, "weaken", "raft", "--only", "smaller-quorum", "--seeds", "1-4"); !strings.Contains(r.stdout, "save its plan with --out DIR") {
		t.Errorf("want --out in\n%s%s", r.stdout, r.stderr)
	}
}

func TestMergedShardsNameTheReplayOfTheirHunt(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	for _, k := range []string{"1", "2"} {
		r := in.run("hunt", "raft-joint-naive", "--seeds", "8-9", "--set", "nodes=5", "--shard", k+"/2", "--json")
		in.do(os.WriteFile(filepath.Join(in.dir, k), []byte(r.stdout), 0o644))
	}
	const want = "replay: simctl replay raft-joint-naive --seed 8 --set nodes=5\n"
	if r := in.run("merge", "1", "2"); !strings.HasSuffix(r.stdout, want) {
		t.Errorf("want %q at the end of\n%s%s", want, r.stdout, r.stderr)
	}
}

func TestBlackBoxHuntSaysHowToReplay(t *testing.T) {
	if r := simctl(t, "hunt", "stale-read", "--black-box", "--seeds", "1-10"); !strings.Contains(r.stdout, "--declared N") {
		t.Errorf("want --declared in\n%s", r.stdout)
	}
}
