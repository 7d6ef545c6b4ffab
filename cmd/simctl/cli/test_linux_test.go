package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/compose"
	composefiles "distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/sim/simtest"
)

// lockingProject has a server that does not start again after a crash, because its lock is still there.
const lockingProject = `x-sim: {check: kv, faults: [crash]}
services:
  store:
    command: sh store.sh
    environment: {NOTE: "${NOTE:-}"}
  writer:
    command: sh writer.sh
    x-sim: {role: client}
`

const (
	lockingStore = "mkdir /var/tmp/lock || exit 3\nsync\nexec sleep 100000\n"
	fixedStore   = "sync\nexec sleep 100000\n"
	writer       = `for value in a b c; do
	echo '{"process":0,"type":"invoke","f":"put","key":"k","value":"'$value'"}'
	echo '{"process":0,"type":"ok","f":"put"}'
	echo '{"process":0,"type":"invoke","f":"get","key":"k"}'
	echo '{"process":0,"type":"ok","f":"get","value":"'$value'"}'
	sleep 1
done >>$SIM_HISTORY
`
)

// inProject is projectFolder for all tests but the smoke test.
func inProject(t *testing.T, store string) *invocation {
	testlevel.Costly(t)
	return projectFolder(t, store)
}

// projectFolder has lockingProject. The only go in its PATH fails the test if it is started.
func projectFolder(t *testing.T, store string) *invocation {
	if r := on(t, "try", "--", "true"); r.code == 2 {
		t.Skip(r.stderr)
	}
	in := fixtureIn(t, t.TempDir())
	in.write("compose.yaml", lockingProject)
	in.write("store.sh", store)
	in.write("writer.sh", writer)
	trap := t.TempDir()
	in.do(os.WriteFile(filepath.Join(trap, "go"), []byte("#!/bin/sh\necho \"$@\" >\"$0.started\"\nexit 1\n"), 0o755))
	in.env = []string{"PATH=" + trap + ":/usr/bin:/bin"}
	t.Cleanup(func() {
		if args, err := os.ReadFile(filepath.Join(trap, "go.started")); err == nil {
			t.Errorf("simctl has started go %s", args)
		}
	})
	return in
}

// elsewhere is the same invocation in an empty folder.
func (i *invocation) elsewhere() *invocation {
	other := *i
	other.dir = i.t.TempDir()
	return &other
}

// failingPlan runs simctl test, which must fail, and returns its output and the plan.
func (i *invocation) failingPlan(args ...string) (out, plan string) {
	i.t.Helper()
	r := i.run(append([]string{"test"}, args...)...)
	m := regexp.MustCompile(`(?m)^replay: simctl replay (\S+)$`).FindStringSubmatch(r.stdout)
	if r.code != 1 || m == nil {
		i.t.Fatalf("test %v: exit %d, want 1 and a plan\n%s%s", args, r.code, r.stdout, r.stderr)
	}
	return r.stdout, m[1]
}

var goAdvice = regexp.MustCompile(`Config\.|cfg\.|guest\.[A-Z]|Program\.|SIM_SEEDS|go test|(?m)^(debug|lines):`)

func TestComposeFailureFromItsSeedToAnEdit(t *testing.T) {
	in := inProject(t, lockingStore)
	out, plan := in.failingPlan("--shrink", "--junit", "sim.xml")
	small := strings.TrimSuffix(plan, ".yaml") + "-small.yaml"
	for _, want := range []string{"violates exit", "shrunk to 1 fault", "exited with status 3", "explain: simctl explain " + small} {
		if !strings.Contains(out, want) {
			t.Errorf("the report lacks %q:\n%s", want, out)
		}
	}
	if xml := in.read("sim.xml"); !strings.Contains(xml, `name="compose.yaml" tests="2" failures="2"`) || !strings.Contains(xml, "simctl replay "+plan) {
		t.Errorf("sim.xml lacks the failure:\n%s", xml)
	}
	if r := in.run("explain", small, "--records", "1000", "-o", "explained.yaml"); r.code != 0 || !strings.Contains(r.stdout, "crash") || goAdvice.MatchString(r.stdout+out) {
		t.Errorf("explain: exit %d, want a crash and no advice for Go\n%s%s", r.code, r.stdout, r.stderr)
	}
	in.prints("replay "+plan+" --history history.jsonl", 0, "Exact replay")
	in.prints("check history.jsonl", 0, "PASS")
	in.prints("diff "+plan+" "+small, 1)
	for _, format := range []string{"jsonl", "perfetto", "shiviz", "mermaid", "jepsen", "porcupine", "html"} {
		in.prints("export "+plan+" --format "+format, 0)
	}
	in.prints("hunt "+small+" --out again --html pages", 1, strings.Replace(plan, "failures", "again", 1))
	in.mode("pages/index.html")
	in.prints("explain --against HEAD "+small, 2, "simctl diff")
	in.prints("fixed --against HEAD "+small, 2, "simctl shrink")
	in.prints("replay --break 5 "+small, 2, "with -i")
	in.prints("fixed "+small, 1, "not fixed")

	in.write("store.sh", fixedStore)
	in.prints("replay "+small, 1, "changed since the plan was recorded: /opt/guest/store.sh")

	in.write("store.sh", lockingStore)
	in.write(".env", "STALE=/var/tmp/lock\n")
	in.write("compose.yaml", strings.Replace(lockingProject, "sh store.sh", "sh -c 'rm -rf ${STALE}; . ./store.sh'", 1))
	in.prints("replay "+small, 1, ": PASS", "changed since the plan was recorded: the Compose files")
}

// This is the smoke test of simctl test and of native programs.
func TestComposeSeedIsThatOfAGoTest(t *testing.T) {
	in := projectFolder(t, lockingStore)
	t.Setenv("PATH", strings.TrimPrefix(in.env[0], "PATH="))
	out, file := in.failingPlan("-j", "2", "--seeds", "2-20")
	plan, err := planfile.Read(filepath.Join(in.dir, file))
	in.do(err)
	p, err := composefiles.Load(composefiles.Request{Dir: in.dir})
	in.do(err)
	test, err := compose.Open(t.Context(), p, nil)
	in.do(err)
	for seed := uint64(2); seed < plan.Seed; seed++ {
		if o := simtest.Try(test.Config, seed, test.Build); o.Failed() {
			t.Errorf("simctl test has passed %v", o)
		}
	}
	o := simtest.Try(test.Config, plan.Seed, test.Build)
	withoutRecords := regexp.MustCompile(`  last \d+ trace records.*\n(    .*\n)+`).ReplaceAllString(o.Report(), "")
	unwrapped := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	if got := fmt.Sprintf("%016x", o.Hash()); got != plan.Expect.Hash || !strings.Contains(unwrapped(out), unwrapped(withoutRecords)) {
		t.Errorf("simctl test has the trace hash %s and prints\n%s\nsimtest.Try has\n%s", plan.Expect.Hash, out, o.Report())
	}
}

func TestComposePlansCarryTheirProject(t *testing.T) {
	const note = "a \"b\", 100%\n\tü\u202e"
	in := inProject(t, lockingStore)
	in.write("store.sh", `printf %s "$NOTE" | cksum >/var/tmp/note`+"\n"+lockingStore)
	plain := in.env
	in.write("compose.sim.yaml", "services: {store: {environment: [NUMBER, NOTHING, EMPTY, SPACED]}}\nx-sim: {public: [NOTE, NUMBER, NOTHING, SPACED]}")
	in.env = append(plain, "NOTE="+note, "NUMBER=007", "NOTHING=null", "EMPTY=", "SPACED= a ")
	_, plan := in.failingPlan()
	in.env = plain
	in.prints("replay "+plan, 0, "Exact replay")
	in.write(".env", "NOTE=other\n")
	in.prints("replay "+plan, 0, "Exact replay", "differs from the plan in NOTE")

	other := in.elsewhere()
	other.prints("replay "+filepath.Join(in.dir, plan), 0, "Exact replay", "using the project in")
	other.write("plan.yaml", in.read(plan))
	other.prints("replay plan.yaml", 2, "needs compose.yaml")
	other.do(os.CopyFS(other.dir, os.DirFS(in.dir)))
	other.prints("replay plan.yaml", 0, "Exact replay")

	in.prints("hunt compose.yaml", 2, "simctl test -f compose.yaml")
	const head = "version: 1\nscenario: compose\nseed: 1\nsemantics: 2\n"
	in.write("hand.yaml", head+"faults:\n  - crash: {target: store}\n    at: 1s\n    for: 1s\n")
	in.prints("run hand.yaml", 1, "exited with status 3")
	in.write("client.yaml", "version: 1\nscenario: compose\nseed: 1\nsemantics: 3\nfaults:\n  - pause: {target: writer}\n    at: 1s\n    for: 1s\n")
	in.prints("run client.yaml", 0, "1 pause")
	in.do(os.Symlink(filepath.Join(other.dir, "compose.yaml"), filepath.Join(in.dir, "link.yaml")))
	in.write("bind.yaml", "services: {store: {command: sleep 9, volumes: ['${FROM:-.}:/mnt'], x-sim: {role: client}}}")
	for params, want := range map[string]string{
		"{files: ../compose.yaml}":                        "hand.yaml:5:",
		"{files: " + other.dir + "/compose.yaml}":         "is not below the project's folder",
		"{files: link.yaml}":                              "link.yaml",
		"{format: 4}":                                     "this simctl reads 1 to 3",
		"{env.NOTE: 5%}":                                  "%25",
		"{files: bind.yaml, env.FROM: " + other.dir + "}": "outside the project",
	} {
		in.write("hand.yaml", head+"params: "+params+"\n")
		in.prints("run hand.yaml", 2, want)
	}
}

func TestComposeSummary(t *testing.T) {
	in := inProject(t, fixedStore)
	r := in.run("test", "--seeds", "1-3")
	want := `^compose.yaml: PASS, no violations in seeds 1-3\n(?s:.*)\nchecked +.*linearizable(?s:.*)\nnot tested +disk errors.*x-sim.faults: \[default, sync_fail`
	if r.code != 0 || !regexp.MustCompile(want).MatchString(r.stdout) || goAdvice.MatchString(r.stdout) {
		t.Errorf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if want := `(?s)of CPU time: \w+ \d+%, \w+ \d+%\n.*a seed usually takes.*3 seeds in .* with the preparation`; !regexp.MustCompile(want).MatchString(r.stderr) {
		t.Errorf("stderr lacks the cost:\n%s", r.stderr)
	}
	var doc struct {
		Test struct {
			Checked   []string
			NotTested []string `json:"not_tested"`
		}
	}
	r = in.run("test", "--seeds", "1-2", "--json")
	if err := json.Unmarshal([]byte(r.stdout), &doc); err != nil || len(doc.Test.Checked) == 0 || len(doc.Test.NotTested) == 0 || goAdvice.MatchString(r.stdout) {
		t.Errorf("--json: %v\n%s", err, r.stdout)
	}
	advised := regexp.MustCompile(`x-sim.faults: (\[.*?\])`).FindStringSubmatch(r.stdout)[1]
	in.write("compose.yaml", strings.Replace(lockingProject, "[crash]", advised, 1))
	in.prints("test --seeds 1", 0, "PASS")
	in.write("compose.yaml", strings.Replace(lockingProject, "[crash]", "[]", 1))
	in.prints("test --for 1ms -j 1", 0, "PASS", "no run had any fault; list some kinds", "only 1 seed ran")
}

func TestAReplaySaysThatANewFileCanChangeARun(t *testing.T) {
	in := inProject(t, "echo *\necho broken\nexit 1\n")
	_, plan := in.failingPlan()
	in.prints("replay "+plan, 0, "Exact replay")
	in.write("new.log", "a line\n")
	in.prints("replay "+plan, 1, "MISMATCH", "lists the project's folder")
}

func TestComposeFailsWithoutAnyFault(t *testing.T) {
	in := inProject(t, "echo starting\nstoer --listen\n")
	const headline = "compose.yaml: FAIL, even without any fault"
	out, plan := in.failingPlan("--shrink")
	if !strings.HasPrefix(out, headline) || !regexp.MustCompile(`log of .*store.* ends with:\n  starting\n.*stoer: not found`).MatchString(out) || strings.Contains(out, "shrunk") {
		t.Errorf("a typo in a server is reported as\n%s", out)
	}
	in.prints("replay "+plan, 0, "Exact replay", "no faults")

	in.prints("test --no-faults", 1, headline)

	in.write("store.sh", fixedStore)
	in.prints("test --no-faults", 0, "PASS, no violations in a run without faults")
	if out := in.says(0, "test --no-faults --json", `"no_faults": true`); strings.Contains(out, "fails_without_faults") {
		t.Errorf("a run that has passed is reported as\n%s", out)
	}
	in.write("audit.yaml", "services: {audit: {command: sh -c 'echo no module; exit 1', x-sim: {role: audit}}}")
	in.prints("test -f compose.yaml -f audit.yaml", 1, "audit.yaml: FAIL, even without any fault", "no module")
	in.write("writer.sh", "echo forgot to record")
	in.prints("test", 1, headline, "no operation was recorded", "$SIM_HISTORY", "forgot to record")
	in.prints("test --seeds 1 --keep-going", 1, headline, "no operation was recorded")
	in.write("writer.sh", strings.ReplaceAll(writer, `"ok"`, `"fail"`))
	in.prints("test", 1, headline, "no operation succeeded")

	in.write("standby.sh", in.read("writer.sh"))
	in.write("writer.sh", writer)
	in.write("standby.yaml", "services: {standby: {command: sh standby.sh, x-sim: {role: client}}}")
	in.prints("test -f compose.yaml -f standby.yaml --seeds 1-2", 3, "note: without any fault", "INCONCLUSIVE, no operation of ", "in 2 runs)", "add no-success to x-sim.accept")
	in.prints("test -f compose.yaml -f standby.yaml --seeds 1-2 --accept no-success", 0, "PASS")
	in.write("accept.yaml", "x-sim: {accept: [no-success]}")
	in.prints("test -f compose.yaml -f standby.yaml -f accept.yaml --seeds 1-2", 0, "PASS")
	in.prints("test -f compose.yaml -f standby.yaml --no-faults", 0, "PASS")
	in.prints("test -f compose.yaml -f standby.yaml --for 1ms -j 1", 3, "INCONCLUSIVE, no operation of ", "in 1 run)")

	in.write("compose.yaml", "services: {suite: {command: sh -c 'exit 1', x-sim: {role: client}}}")
	if r := in.run("test"); r.code != 1 || strings.Contains(r.stdout+r.stderr, "no operation succeeded") {
		t.Errorf("a client that fails, without a checker: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestComposeResumeRefusesAnEditedProject(t *testing.T) {
	in := inProject(t, lockingStore)
	in.prints("test --seeds 1-4 --keep-going --junit /dev/full", 2, "add --resume")
	in.write("compose.yaml", lockingProject+"    environment: {NEW: x}\n")
	in.prints("test --seeds 1-4 --keep-going --resume", 2, "runs may differ")
}

func TestComposeResumeNeedsTimeLeft(t *testing.T) {
	in := inProject(t, fixedStore)
	in.prints("test --for 1ms -j 1 --junit /dev/full", 2, "add --resume")
	journals, _ := filepath.Glob(filepath.Join(in.dir, "failures", "*.journal"))
	if len(journals) != 1 {
		t.Fatalf("the journals are %v, want one", journals)
	}
	name := filepath.Join("failures", filepath.Base(journals[0]))
	in.write(name, strings.Replace(in.read(name), `"over":true`, `"over":false`, 1)) // as if a seed had been given up
	if r := in.run("test", "--for", "1ms", "--resume"); r.code != 2 || !strings.Contains(r.stderr, "raise --for above") || strings.Contains(r.stderr, "to measure it") {
		t.Errorf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestEachVerdictOfAProjectHasItsCaveats(t *testing.T) {
	const project = `x-sim: {faults: [crash]}
services:
  store: {command: sh store.sh, mem_limit: 1g, volumes: [".:/app"]}
  user: {command: sleep 3, volumes: [".:/app"], x-sim: {role: client}}
`
	caveats := []string{"keys that are not simulated: services.store.mem_limit", "store wrote to a bind mount that Docker would share with user"}
	in := inProject(t, "echo >/app/new\n"+fixedStore)
	in.write("compose.yaml", project)
	in.prints("test --seeds 1-2", 0, caveats...)

	in.write("store.sh", "echo >/app/new\nexit 3")
	in.prints("test --seeds 1", 1, append(caveats, "even without any fault")...)

	in.write("store.sh", "echo >/app/new\n"+lockingStore)
	out, plan := in.failingPlan()
	if !strings.Contains(out, caveats[0]) || !strings.Contains(out, caveats[1]) {
		t.Errorf("the report lacks a caveat:\n%s", out)
	}
	in.prints("replay "+plan, 0, caveats...)
	in.prints("test --plans "+filepath.Dir(plan), 1, append(caveats, "the saved plan")...)
}
