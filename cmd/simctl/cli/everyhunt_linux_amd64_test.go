package cli_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A huntKind is a column of the table. All hunt the same bugs; see colors.
type huntKind struct {
	name   string
	goTest string // "": it has only simctl
	simctl string
}

func goKind(name, test string) huntKind {
	return huntKind{name, test, "hunt --no-explain --test ./cli." + test}
}

var huntKinds = []huntKind{
	goKind("Run", "TestColorsRun"),
	goKind("Check", "TestColorsCheck"),
	goKind("CheckWith", "TestColorsCheckWith"),
	goKind("CheckStateMachine", "TestColorsCheckStateMachine"),
	goKind("Fuzz", "FuzzColors"),
	{name: "scenario", simctl: "hunt colors --no-explain"},
	{name: "Compose", simctl: "test"},
	{name: "Maelstrom", simctl: "maelstrom test -w unique-ids --bin colors.sh --node-count 1 --time-limit 1 --no-explain"},
}

// huntSettings are tried with every kind of test.
var huntSettings = []struct {
	name        string
	try         func(*huntCell)
	needsSimctl bool              // also for a Go test
	not         map[string]string // why a kind has nothing to set
}{
	{name: "rounds", try: (*huntCell).rounds, not: map[string]string{
		"CheckStateMachine": "its actions are all its faults", "Compose": "guests have themes", "Maelstrom": "--nemesis names its faults"}},
	{name: "repeats", try: (*huntCell).repeats},
	{name: "one seed", try: (*huntCell).oneSeed},
	{name: "limits of time", try: (*huntCell).limits},
	{name: "known causes", try: (*huntCell).known},
	{name: "keep going", try: (*huntCell).keepGoing},
	{name: "saved plans", try: (*huntCell).saved},
	{name: "variants of a guest's saved plan", try: (*huntCell).nearby},
	{name: "shards", try: (*huntCell).shards},
	{name: "simctl merge", try: (*huntCell).merge, needsSimctl: true},
	{name: "resume", try: (*huntCell).resume, needsSimctl: true},
	{name: "junit", try: (*huntCell).junit, needsSimctl: true},
}

func TestEveryHuntHasEverySetting(t *testing.T) {
	needs(t, "bash")
	if r := on(t, "try", "--", "true"); r.code == 2 {
		t.Skip(r.stderr)
	}
	for _, s := range huntSettings {
		for _, k := range huntKinds {
			if s.not[k.name] == "" {
				t.Run(s.name+"/"+k.name, func(t *testing.T) {
					s.try(newHuntCell(t, k, s.needsSimctl))
				})
			}
		}
	}
}

func (c *huntCell) rounds() {
	c.write("bugs", "omission no-rounds")
	c.hunt(c.upTo(30)).exits(0)
	c.write("bugs", "omission")
	c.hunt(c.upTo(30)).exits(1, "no heartbeats")
}

func (c *huntCell) repeats() {
	c.write("bugs", "unsteady")
	switch c.name { // only a real file can make a guest differ
	case "Compose":
		c.hunt(c.upTo(2)).exits(2, "two runs of one plan differ")
	case "Maelstrom":
		c.hunt(c.upTo(20)).exits(2, "two runs of one plan differ")
	default:
		c.hunt(c.upTo(20)).exits(1, "deterministic")
	}
}

func (c *huntCell) oneSeed() {
	c.hunt(c.either("SIM_SEED=1", "--seed 1")).exits(0, `in seed 1\n`)
	c.hunt(c.either("SIM_SEED=3", "--seed 3")).finds("indigo")
}

// A limit takes the place of the last seed, so only it can end these hunts.
func (c *huntCell) limits() {
	c.write("bugs", "")
	if c.goTest == "" {
		out := c.hunt("--for 1ns")
		out.exits(out.code, `no seed was run|PASS, .* in seed 1\n`)
	} else {
		c.hunt("SIM_TIME=1ns").exits(0, `in (seed 1|1 plan|10 plans with 1 input)\n`)
		c.hunt("SIM_CPU_TIME=1ns").exits(0, "the budget of 1ns of CPU time")
	}
	c.goTest = ""
	c.hunt("--cpu-time 1ns").exits(0, `in (seed 1|seeds 1-\d{1,3})\b`)
}

func (c *huntCell) known() {
	out := c.hunt(c.upTo(3), c.goOn()).finds("crimson", "indigo")
	c.forgetFailures()
	known := "version: 1\n"
	accept := func(color string) huntOutput {
		known += regexp.MustCompile(`cause: .*`+color+`.*\n *reason:`).FindString(out.text) + " tracked\n"
		c.write(c.plans()+"/known.txt", known)
		return c.hunt(c.upTo(3), c.either("", "--known "+c.plans()+"/known.txt"))
	}
	accept("crimson").exits(1, c.either("panics: indigo", "cause: .*indigo"))
	c.forgetFailures()
	accept("indigo").exits(0, "PASS, only known failures")
}

func (c *huntCell) keepGoing() {
	if out := c.hunt(c.upTo(3)).exits(1); len(out.colors()) != 1 {
		c.t.Errorf("by default it finds %v, want one cause", out.colors())
	}
	c.forgetFailures()
	c.hunt(c.upTo(3), c.goOn()).finds("crimson", "indigo")
}

// The seeds would find the other cause.
func (c *huntCell) saved() {
	c.savePlan("3")
	c.hunt(c.either("", "--plans "+c.plans())).exits(1, `kept\.yaml`).finds("indigo")
}

func TestTheHuntOfAGoTestRunsItsSavedPlans(t *testing.T) {
	const folder = "testdata/sim/TestColorsRun"
	c := newHuntCell(t, huntKinds[0], true)
	c.hunt("--seed 3 --out " + folder).exits(1)
	c.hunt("--seeds 1-1").exits(1, "the saved plan "+folder).finds("indigo")
	c.hunt("--seed 1").exits(0)

	c.forgetFailures()
	const plan = "version: 1\nscenario: go-test/distsim/cmd/simctl/cli.TestColorsRun\nseed: 1\nfaults: [{filter: {type: %s}, at: 0s}]\n"
	c.write(folder+"/p.yaml", fmt.Sprintf(plan, "cli_test.huntCell")) // a type of the program
	c.hunt("--seeds 1-1").exits(0, "1 passed")
	c.write("a_test.go", "func TestColorsRun(t *testing.T) {}\n")
	c.write("testdata/sim/TestOld/p.yaml", c.read(folder+"/p.yaml"))
	c.hunt("--seeds 1-1").exits(2, "TestOld/p.yaml never runs")
	c.forgetFailures()
	c.write(folder+"/p.yaml", fmt.Sprintf(plan, "cli_test.missing"))
	c.hunt("--seeds 1-1").exits(2, "p.yaml: the plan is stale")
}

func (c *huntCell) nearby() {
	c.write("bugs", "guest crimson indigo none")
	found := c.savePlan("2")
	color := regexp.MustCompile(`error: (\w+)`).FindStringSubmatch(found.exits(1, `error: \w`).text)[1]
	c.write("bugs", strings.Replace(c.read("bugs"), color, "", 1)) // which fixes only that seed
	c.hunt(c.either("", "--plans "+c.plans())).exits(1, `kept\.yaml passes, but fails with seed`)
}

func (c *huntCell) shards() {
	c.hunt(c.either("SIM_SHARD=1/2", "--shard 1/2")).finds("indigo").exits(1, `seed 3\b`)
}

func (c *huntCell) merge() {
	c.write("1.json", c.hunt("--seeds 2-3 --shard 1/2 --json").finds("indigo").stdout)
	c.write("2.json", c.hunt("--seeds 2-3 --shard 2/2 --json").finds("crimson").stdout)
	c.start("merge 1.json 2.json").exits(1, "2 of 2 seeds").finds("crimson", "indigo")
}

// A hunt that cannot write its results keeps its journal.
func (c *huntCell) resume() {
	const progress = "1 of 2 seeds after"
	first := c.hunt("--seeds 1-2 --junit /dev/full").exits(2, progress, "add --resume")
	resumed := c.hunt("--seeds 1-2 --resume").finds("crimson")
	if resumed.stdout != first.stdout || strings.Contains(resumed.text, progress) {
		c.t.Error("want the same report, without running the seeds again")
	}
}

func (c *huntCell) junit() {
	out := c.hunt("--seed 2 --junit sim.xml")
	out.text = c.read("sim.xml")
	out.exits(1, `<failure .*crimson`)
}

func TestHuntCountsEachSeedThatFailsTheTestItself(t *testing.T) {
	needs(t, "sh")
	for _, k := range huntKinds {
		if k.goTest != "" {
			c := newHuntCell(t, k, true)
			c.write("bugs", "asserts crimson")
			c.hunt("--seeds 1-11 --keep-going").exits(1, `3 seeds fail this way: 2, 6, 10\n`)
		}
	}
}

// A huntCell is a folder with the subject of every kind.
type huntCell struct {
	*invocation
	huntKind
}

// builtGo stands in for go, so that simctl need not link this executable again.
const builtGo = `#!/bin/sh
[ "$1" = list ] && exec printf '{"ImportPath": "distsim/cmd/simctl/cli", "Dir": "%s"}' "$PWD"
while [ "$1" != -run ]; do shift || exit; done
` + asSimctl + `= exec "$BUILT_TEST" -test.run "$2"
`

const colorsProject = `x-sim: {faults: [pause], accept: [no-faults, failing-operations]}
services:
  server: {command: sleep 100000}
  client: {command: ./colors.sh, x-sim: {role: client}}
`

func newHuntCell(t *testing.T, k huntKind, bySimctl bool) *huntCell {
	c := &huntCell{fixtureIn(t, t.TempDir()), k}
	if bySimctl {
		c.goTest = ""
	}
	c.write("bugs", "crimson indigo")
	c.write("compose.yaml", colorsProject)
	for name, text := range map[string]string{"bin/go": builtGo, "colors.sh": fixtureIn(t, "testdata").read("colors.sh")} {
		c.write(name, text)
		c.do(os.Chmod(filepath.Join(c.dir, name), 0o755))
	}
	c.env = []string{asSimctl + "=colors", "BUILT_TEST=" + simctlPath, "PATH=" + c.dir + "/bin:/usr/bin:/bin", "SIM_SHRINK=0", "GOMAXPROCS=1", "GOGC=800"}
	return c
}

// either chooses between variables of go test and flags of simctl.
func (c *huntCell) either(variables, flags string) string {
	if c.goTest != "" {
		return variables
	}
	return flags
}

// upTo leaves a Go test its own runs, since SIM_SEEDS would replace those of rapid.
func (c *huntCell) upTo(seed int) string { return c.either("", fmt.Sprint("--seeds 1-", seed)) }

func (c *huntCell) goOn() string { return c.either("SIM_KEEP_GOING=1", "--keep-going") }

func (c *huntCell) plans() string { return "testdata/sim/" + cmp.Or(c.goTest, "plans") }

func (c *huntCell) forgetFailures() { c.do(os.RemoveAll(filepath.Join(c.dir, "testdata"))) }

// savePlan keeps the plan of a failing seed as kept.yaml.
func (c *huntCell) savePlan(seed string) huntOutput {
	out := c.hunt(c.either("SIM_SEED="+seed, "--seed "+seed+" --out "+c.plans())).exits(1)
	files, _ := filepath.Glob(filepath.Join(c.dir, c.plans(), "*.yaml"))
	if len(files) != 1 {
		c.t.Fatalf("the plans are %v, want one", files)
	}
	c.do(os.Rename(files[0], filepath.Join(c.dir, c.plans(), "kept.yaml")))
	return out
}

func (c *huntCell) hunt(settings ...string) huntOutput {
	c.t.Helper()
	words := strings.Join(settings, " ")
	if c.goTest == "" {
		return c.start(c.simctl + " " + words)
	}
	return c.start("-test.run ^"+c.goTest+"$ -rapid.seed 1 -rapid.checks 12 -rapid.shrinktime 0", strings.Fields(asSimctl+"= "+words)...)
}

func (c *huntCell) start(line string, env ...string) huntOutput {
	c.t.Helper()
	c.write("stderr", "\n") // see colors.sh; if it were empty, every run would count as having read it
	stderr, err := os.OpenFile(filepath.Join(c.dir, "stderr"), os.O_WRONLY|os.O_APPEND, 0)
	c.do(err)
	defer stderr.Close()
	cmd := c.with(env...).command(strings.Fields(line)...)
	cmd.Stderr = stderr
	stdout, err := cmd.Output()
	out := huntOutput{t: c.t, code: exitCode(c.t, err), stdout: string(stdout), text: string(stdout) + c.read("stderr")}
	c.t.Logf("$ %s %s\n%s", strings.Join(env, " "), line, out.text)
	return out
}

type huntOutput struct {
	t            *testing.T
	code         int
	stdout, text string
}

func (o huntOutput) exits(code int, patterns ...string) huntOutput {
	o.t.Helper()
	if o.code != code {
		o.t.Fatalf("exit %d, want %d", o.code, code)
	}
	for _, p := range patterns {
		if !regexp.MustCompile(p).MatchString(o.text) {
			o.t.Fatalf("the output lacks %q", p)
		}
	}
	return o
}

func (o huntOutput) colors() (found []string) {
	for _, color := range []string{"crimson", "indigo"} {
		if strings.Contains(o.stdout, color) {
			found = append(found, color)
		}
	}
	return found
}

// finds wants a failure with exactly these causes.
func (o huntOutput) finds(colors ...string) huntOutput {
	o.t.Helper()
	if fmt.Sprint(o.colors()) != fmt.Sprint(colors) {
		o.t.Fatalf("it finds %v, want %v", o.colors(), colors)
	}
	return o.exits(1)
}
