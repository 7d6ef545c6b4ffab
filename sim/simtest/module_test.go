package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unicode/utf8"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/text/shell"
)

// TestSweepFromAnotherModule follows docs/tutorial.md: a module of its own takes the
// worked example, finds the bug, replays it by the command that the failure
// names, and fixes it.
func TestSweepFromAnotherModule(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newApp(t)
	app.write(t, "hasty")
	app.setUpAsInTheManual(t)
	app.mustRun(t, "go vet ./...")
	found, ok := app.run(t, "go test ./...")
	if ok {
		t.Fatal("nothing was found")
	}
	contains(t, found, "register_test.go:", " (linearizable)\n", "Shrunk counterexample (", " steps, ", "Tested: the fault (!) is enough")
	checkIsShort(t, found)
	details, _ := app.run(t, "SIM_SEED=22 go test -v -run 'Register$' ./store")
	contains(t, details, "original: seed-22.yaml and seed-22.html in the same directory")
	_, replay, _ := strings.Cut(found, "replay: ")
	replay, _, _ = strings.Cut(replay, "\n")
	again, ok := app.run(t, replay)
	if ok {
		t.Errorf("%s passes", replay)
	}
	contains(t, again, "exact replay (trace hash matches)")
	again, _ = app.run(t, strings.Replace(replay, "-small.yaml", ".yaml", 1))
	if a, b := hashLine(details), hashLine(again); a == "" || a != b {
		t.Errorf("found with %q, replayed with %q", a, b)
	}
	app.continues(t, "go test ./store", "Tested: the fault (!) is enough")

	app.write(t, "careful")
	contains(t, app.mustRun(t, replay), ".yaml passes now", ": PASS\n", "crash: {target: ") // without -v
	contains(t, app.mustRun(t, "go test -C store"), "simtest: TestRegister: PASS, no violations in seeds 1-3000")
	contains(t, app.mustRun(t, "go test -v ./..."), ".yaml passes now", "no violations in seeds 1-3000")
}

// The README's test of Raft, with the change that it names, prints the outline that it shows.
func TestSweepOutlineOfTheREADME(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	readme, app := pageText(t, "README.md"), newApp(t)
	code := submatch(t, readme, "(?s)```go\n(.*?)```")
	write(t, filepath.Join(app.dir, "raft_test.go"), strings.Replace(code, `{"index"}`, `{"local"}`, 1))
	app.mustRun(t, "go get -t .")
	printed, _ := app.run(t, submatch(t, readme, "`(SIM_SEED=\\d+ go test)`"))
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	if shown := submatch(t, readme, "(?s)```text\n(.*?)```"); !strings.Contains(words(printed), words(shown)) {
		t.Errorf("the README shows\n%s\nbut its test prints\n%s", shown, printed)
	}
}

// checkIsShort requires of the first report in an output at most 30 lines of 120 columns, and then the commands.
func checkIsShort(t *testing.T, output string) {
	t.Helper()
	report, commands, _ := strings.Cut(output, "replay: ")
	lines := strings.Split(report, "\n")
	isWide := func(line string) bool { return utf8.RuneCountInString(line) > 120 }
	if len(lines)+2 > 30 || slices.ContainsFunc(lines[1:], isWide) || !regexp.MustCompile(`^.*\n *replay: .*simctl replay .*\n *replay: .*needs no file\n *browser: .*\n *fixed: `).MatchString(commands) {
		t.Errorf("the report is too long or too wide, or does not end with replay, browser and fixed:\n%s", output)
	}
}

// A module gets only what its test links, and simctl's command still finds all packages in each setup.
// With -n nothing is compiled; the release check setups runs the commands.
func TestSweepSimctlStartsInEachSetup(t *testing.T) {
	sweep.Only(t)
	for name, setup := range map[string]string{
		"replace":            "true",
		"vendor":             "go mod vendor",
		"workspace":          "go work init .",
		"vendored workspace": "go work init . && go work vendor",
		"vendored member":    "rm go.mod go.sum && go mod init example.com/app && go work init . " + shell.Quote(repository(t)) + " && go work vendor",
	} {
		t.Run(name, func(t *testing.T) {
			app := newApp(t)
			app.write(t, "careful")
			app.setUpAsInTheManual(t)
			if list := app.mustRun(t, "cat go.mod"); strings.Count(list, "// indirect") > 4 {
				t.Errorf("the module requires more than 4 others:\n%s", list)
			}
			t.Setenv("GOWORK", "")
			app.mustRun(t, "unset GOWORK && "+setup)
			command := strings.Replace(site{root: app.dir}.simctl(), "go run ", "go run -n ", 1)
			app.mustRun(t, "unset GOWORK && "+command+" 2>plan || { cat plan; exit 1; }")
			app.mustRun(t, "unset GOWORK && go list -deps -test ./store")
		})
	}
}

// TestSweepPropertyRunFromAnotherModule does the same with docs/testing.md: what it
// shows is what comes out.
func TestSweepPropertyRunFromAnotherModule(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newApp(t)
	app.write(t, "hasty")
	app.writeProperty(t, "hasty")
	const command = "go test -run UnderAnyPlan ./store -rapid.seed=3"
	found, ok := app.run(t, command)
	if want := shown(t, command); ok || !want.MatchString(found) {
		t.Errorf("%s: passes: %v; the page shows something else:\n%s", command, ok, found)
	}
	_, replay, _ := strings.Cut(found, "replay: ")
	replay, _, _ = strings.Cut(replay, "\n")
	again, ok := app.run(t, replay)
	if ok {
		t.Errorf("%s passes", replay)
	}
	contains(t, again, "exact replay (trace hash matches)")

	fuzzed, ok := app.run(t, "go test -run FuzzRegister ./store")
	if ok {
		t.Error("the corpus of FuzzRegister does not undo the hasty register")
	}
	contains(t, fuzzed, "FAIL: FuzzRegister/undone-1 ", "FAIL: FuzzRegister/undone-2 ", "FAIL: FuzzRegister/undone-3 ",
		"linearizable violated at ")
	_, replay, _ = strings.Cut(fuzzed, "replay: ")
	replay, _, _ = strings.Cut(replay, "\n")
	contains(t, replay, "SIM_PLAN=testdata/sim/FuzzRegister/seed-", " go test -C store -run '^FuzzRegister$'")
	again, ok = app.run(t, replay)
	if ok {
		t.Errorf("%s passes", replay)
	}
	contains(t, again, "exact replay (trace hash matches)")
	app.write(t, "careful")
	app.writeProperty(t, "careful")
	contains(t, app.mustRun(t, replay), ".yaml passes now") // without -v
	if strings.Contains(fuzzed, "FAIL: FuzzRegister/unharmed") {
		t.Errorf("inputs that should do no harm do:\n%s", fuzzed)
	}

	app.write(t, "careful")
	app.writeProperty(t, "careful")
	contains(t, app.mustRun(t, "go test -v -run 'UnderAnyPlan|Fuzz' ./store -rapid.checks=100"), "-small.yaml passes now", "[rapid] OK, passed 100 tests",
		"PASS: FuzzRegister/undone-1 ")
}

// TestSweepCommandsFromAnotherModule does what docs/tutorial.md says about simctl, with a
// scenario of one's own too, and about the lint, which has nothing against either file.
func TestSweepCommandsFromAnotherModule(t *testing.T) {
	testlevel.FurtherOnly(t)
	t.Parallel()
	app := newApp(t)
	app.writeSimctl(t)
	ran := app.mustRun(t, shellBlock(t, modulesPage, "go get -tool distsim/cmd/simctl\n"))
	contains(t, ran, "raft, seed 1: PASS", "replay: go run distsim/cmd/simctl replay raft --seed 1\n")
	app.mustRun(t, shellBlock(t, modulesPage, "go get -tool distsim/cmd/simlint\n"))
	contains(t, app.mustRun(t, "go run ./simctl list"), "counting", "a counter that forgets", "split-brain")
	contains(t, app.mustRun(t, "go run ./simctl run counting --seed 25"), "counting, seed 25: FAIL (expected)", "1 after 2")
}

// In a workspace, commands are run by their paths.
func TestSweepLintInAWorkspace(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newApp(t)
	app.write(t, "careful")
	write(t, filepath.Join(app.dir, "store", "clock.go"), "package store\n\nimport \"time\"\n\nvar Started = time.Now()\n")
	app.mustRun(t, "rm go.mod go.sum && go mod init example.com/app && go work init . "+shell.Quote(repository(t)))
	const command = "go run distsim/cmd/simlint ./..."
	if page := pageText(t, setupPage); !strings.Contains(page, "In a workspace `"+command+"`") {
		t.Errorf("%s does not say what to do in a workspace: %s", setupPage, command)
	}
	found, ok := app.run(t, "GOFLAGS= GOWORK= "+command)
	if ok {
		t.Error("the lint finds nothing in a package that asks the wall clock")
	}
	contains(t, found, "store/clock.go:5:20: clock: time.Now depends on the machine's clock")
}

// TestSweepDefinedOnceInAnotherModule follows docs/reference/simtest.md with the register as a scenario:
// its go test is all that simctl needs to run, hunt and replay it, and to break it.
func TestSweepDefinedOnceInAnotherModule(t *testing.T) {
	testlevel.FurtherOnly(t)
	t.Parallel()
	app := newApp(t)
	app.write(t, "careful")
	scenario, err := os.ReadFile("../examples/scenario_example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(app.dir, "store", "scenario_test.go"), strings.Replace(string(scenario), "package sim_test", "package store", 1))
	contains(t, app.mustRun(t, "go test -C store -run RegisterScenario"), "TestRegisterScenario: PASS, no violations in seeds 1-100", " expected violations in seeds 1-50")
	simctl := func(command string) string {
		return strings.ReplaceAll(shellBlock(t, ownPage, command), "go tool simctl", "go run distsim/cmd/simctl")
	}
	output, ok := app.run(t, simctl("go tool simctl run --test ./store.TestRegisterScenario"))
	if !ok {
		t.Error("a command of the page fails")
	}
	contains(t, output, "seed 1: PASS", "clients=5", " of 1,000 seeds", "seeds fail as expected: 8, ",
		"fault: crash: {target: dirty, was: n1} for 59.8ms", "seed 8: FAIL (expected)", "hasty=true")
}

// ownPage is about scenarios of one's own.
const ownPage = "docs/reference/simtest.md"

// writeSimctl puts the page's program into the module, with the scenario that it
// names.
func (a app) writeSimctl(t *testing.T) {
	t.Helper()
	_, program, ok := strings.Cut(pageText(t, ownPage), "\n```go\npackage main\n")
	program, _, end := strings.Cut(program, "```")
	if !ok || !end {
		t.Fatalf("%s has lost its program", ownPage)
	}
	example, err := os.ReadFile("../../scenarios/example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	scenario, _, ok := strings.Cut(string(example), "func Example() {")
	if !ok {
		t.Fatal("scenarios/example_test.go has lost its example")
	}
	if err := os.Mkdir(filepath.Join(a.dir, "simctl"), 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(a.dir, "simctl", "main.go"), "package main\n"+program)
	write(t, filepath.Join(a.dir, "simctl", "counting.go"), strings.Replace(scenario, "package scenarios_test", "package main", 1))
}

// modulesPage is about using distsim from another module.
const modulesPage = "docs/tutorial.md"

// setupPage has the other ways to do that.
const setupPage = "docs/reference/setup.md"

// shellBlock is the page's block of shell commands that begins so, as one command that
// ends where one of them fails.
func shellBlock(t *testing.T, page, begins string) string {
	t.Helper()
	_, block, ok := strings.Cut(pageText(t, page), "\n```sh\n"+begins)
	block, _, end := strings.Cut(begins+block, "\n```")
	if !ok || !end {
		t.Fatalf("%s has no block that begins with %s", page, begins)
	}
	return strings.ReplaceAll(block, "\n", " && ")
}

func pageText(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", page))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

var took = regexp.MustCompile(`\(\d+\.\d\ds\)`)

// shown is what docs/testing.md says that a command prints: … stands for anything, and
// so do times of the real clock.
func shown(t *testing.T, command string) *regexp.Regexp {
	t.Helper()
	_, block, ok := strings.Cut(pageText(t, "docs/testing.md"), "\n$ "+command+"\n")
	block, _, end := strings.Cut(block, "\n```")
	if !ok || !end {
		t.Fatalf("docs/testing.md does not show %s", command)
	}
	pattern := regexp.QuoteMeta(took.ReplaceAllString(block, "…"))
	pattern = regexp.MustCompile(`(?m)^ *$`).ReplaceAllString(pattern, " *") // go test indents empty lines
	return regexp.MustCompile("^" + strings.ReplaceAll(pattern, "…", "(?s:.*)"))
}

// app is a module somewhere else, with one package.
type app struct {
	dir      string
	complete bool // its go.mod and go.sum are as a user has them, and only a command that says so may add to those
}

func newApp(t *testing.T) app {
	distsim := repository(t)
	a := app{dir: t.TempDir()}
	if err := os.Mkdir(filepath.Join(a.dir, "store"), 0o755); err != nil {
		t.Fatal(err)
	}
	a.mustRun(t, "go mod init example.com/app")
	a.mustRun(t, "go mod edit -require=distsim@v0.0.0 -replace=distsim="+shell.Quote(distsim))
	sums, err := os.ReadFile(filepath.Join(distsim, "go.sum"))
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(a.dir, "go.sum"), string(sums))
	return a
}

// setUpAsInTheManual makes go.mod and go.sum anew, for the code that the module has.
func (a *app) setUpAsInTheManual(t *testing.T) {
	t.Helper()
	contains(t, pageText(t, "docs/programs/guests.md"), "$ go mod edit -replace=distsim=$CHECKOUT\n$ go get -t .\n")
	a.complete = true
	a.mustRun(t, "rm go.mod go.sum && go mod init example.com/app && go mod edit -replace=distsim="+shell.Quote(repository(t)))
	a.mustRun(t, "go -C store get -t .")
}

// continues gives a failing test too little time to shrink, and runs the command that goes on from there.
func (a app) continues(t *testing.T, test, want string) {
	t.Helper()
	found, _ := a.run(t, "SIM_SHRINK=1ms SIM_SEEDS=1-100 "+test)
	contains(t, a.mustRun(t, submatch(t, found, `continue: +(.*)`)), want)
}

// repository is the root of this module.
func repository(t *testing.T) string {
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	return moduleRoot(here)
}

// write puts the worked example's protocol and its test into the package.
func (a app) write(t *testing.T, version string) {
	example, err := os.ReadFile("../examples/example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	code, _, ok := strings.Cut(string(example), "// found is the first seed")
	if !ok {
		t.Fatal("sim/examples/example_test.go has lost its function found")
	}
	write(t, filepath.Join(a.dir, "store", "register_test.go"), strings.NewReplacer(
		"package sim_test", "package store", "\t\"fmt\"\n", "", "cluster(careful)", "cluster("+version+")",
	).Replace(code))
}

// writeProperty puts its property run beside them, with the corpus of its fuzz target.
func (a app) writeProperty(t *testing.T, version string) {
	property, err := os.ReadFile("../examples/property_test.go")
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(a.dir, "store", "property_test.go"), strings.NewReplacer(
		"package sim_test", "package store", "cluster(careful)", "cluster("+version+")",
	).Replace(string(property)))
	corpus := filepath.Join(a.dir, "store", "testdata", "fuzz")
	if err := os.RemoveAll(corpus); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(corpus, os.DirFS("../examples/testdata/fuzz")); err != nil {
		t.Fatal(err)
	}
}

// run runs a command as a person would, in the module's root.
func (a app) run(t *testing.T, command string) (output string, ok bool) {
	t.Helper()
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs a POSIX shell")
	}
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = a.dir
	cmd.Env = append(withoutSim(os.Environ()), "GOFLAGS=-mod=mod", "GOPROXY=off", "GOSUMDB=off", "GOWORK=off")
	if a.complete {
		cmd.Env = append(cmd.Env, "GOFLAGS=", "GOPROXY="+os.Getenv("GOPROXY"))
	}
	out, err := cmd.CombinedOutput()
	if strings.Contains(string(out), syscall.ENOEXEC.Error()) { // from go test
		t.Skipf("this kernel cannot start a program for %s by itself", runtime.GOARCH)
	}
	return string(out), err == nil
}

func (a app) mustRun(t *testing.T, command string) string {
	t.Helper()
	output, ok := a.run(t, command)
	if !ok {
		t.Fatalf("%s:\n%s", command, output)
	}
	return output
}
