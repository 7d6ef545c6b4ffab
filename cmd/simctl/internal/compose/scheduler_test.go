//go:build linux && amd64

package compose

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/report/cause"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// templated is a project whose first service is the workload w, with these shell scripts in the template main.
func templated(t *testing.T, scripts map[string]string, others ...project.Service) *project.Project {
	t.Helper()
	files := map[string]string{}
	for name, text := range scripts {
		files["main/"+name] = shebang + text
	}
	dir := folder(t, files)
	return projectOf(dir, append([]project.Service{mounting(dir, "w", "main", "main")}, others...)...)
}

// emit is a shell command that writes a record of the fallback SDK.
func emit(record string) string {
	return "echo '" + record + `' >>"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"; `
}

func alwaysRecord(message string, hit bool) string {
	return emit(fmt.Sprintf(`{"antithesis_assert":{"assert_type":"always","message":%q,"must_hit":true,"hit":%v,"condition":%[2]v}}`, message, hit))
}

var setupComplete = emit(`{"antithesis_setup":{"status":"complete","details":null}}`)

// operationOf is the first start of a command.
func operationOf(t *testing.T, o *simtest.Outcome, file string) history.Op {
	t.Helper()
	i := slices.IndexFunc(o.Result.Operations, func(op history.Op) bool { return op.Input == commandOperation("main/"+file) })
	if i < 0 {
		t.Fatalf("%s has not run; the log is\n%s", file, logOf(o))
	}
	return o.Result.Operations[i]
}

func commandsOf(o *simtest.Outcome) string {
	return strings.Join(guesttrace.CommandLines(o.Result.Trace, 0), "\n")
}

func crashAt(at time.Duration) faults.Entry {
	return faults.Entry{At: sim.Time(at), For: time.Second, Fault: faults.Crash{Target: faults.On(sim.Client(1)), Model: sim.LoseAll}}
}

func pauseAt(at, length time.Duration) faults.Entry {
	return faults.Entry{At: sim.Time(at), For: length, Fault: faults.Pause{Target: faults.On(sim.Client(1))}}
}

func TestCommandsRunInTheirPhasesOnOneDisk(t *testing.T) {
	p := templated(t, map[string]string{
		"first_a":            "echo first >/tmp/state",
		"singleton_driver_a": "sleep 3; echo driver >>/tmp/state",
		"finally_a":          "echo $(cat /tmp/state)",
	}, script("job", project.SetupJob, "sleep 0.5; echo job"), script("audit", project.Audit, "echo audit"), script("x", project.Client, "echo client"))
	o := runOf(t, p, pauseAt(2*time.Second, 5*time.Second))
	requireLog(t, o, "setup: job", "x: client", "audit: audit", "w: first driver")
	first, driver, last := operationOf(t, o, "first_a"), operationOf(t, o, "singleton_driver_a"), operationOf(t, o, "finally_a")
	if !first.Setup || driver.Setup || driver.Audit || !last.Audit || first.InvokedAt < 500*time.Millisecond || driver.ReturnedAt < 7*time.Second {
		t.Errorf("the commands are %+v, %+v and %+v", first, driver, last)
	}
}

func TestACrashKeepsTheFilesAndRepeatsNoCommand(t *testing.T) {
	scripts := map[string]string{
		"first_a":            "echo first >>/tmp/state",
		"singleton_driver_a": "echo driver >>/tmp/state; sleep 3",
		"finally_a":          "echo finally $(cat /tmp/state)",
	}
	busy := script("x", project.Client, "sleep 10")
	requireLog(t, runOf(t, templated(t, scripts, busy), crashAt(5*time.Second)), "w: finally first driver")
	if o := runOf(t, templated(t, scripts), crashAt(2*time.Second)); o.Failed() || logOf(o) != "" || !strings.Contains(commandsOf(o), "killed by the crash") {
		t.Errorf("after a crash of the driver, the findings are %v, the log is %q, and there are these %s", o.Findings, logOf(o), commandsOf(o))
	}
	scripts["eventually_a"] = "echo eventually $(cat /tmp/state)"
	requireLog(t, runOf(t, templated(t, scripts), crashAt(2*time.Second)), "w: eventually first driver")
}

func TestDriversOverlapOnlyIfTheyMay(t *testing.T) {
	dir := folder(t, map[string]string{
		"a/parallel_driver_a": shebang + "sleep 1", "a/serial_driver_a": shebang + "sleep 1",
		"b/parallel_driver_b": shebang + "sleep 1", "b/anytime_b": shebang + "sleep 1",
	})
	o := runOf(t, projectOf(dir, mounting(dir, "a", "a", "main"), mounting(dir, "b", "b", "main")))
	overlaps := map[string]bool{}
	for _, x := range o.Result.Operations {
		for _, y := range o.Result.Operations {
			overlaps[x.Call()+y.Call()] = overlaps[x.Call()+y.Call()] || x.ID != y.ID && x.InvokedAt < y.ReturnedAt && y.InvokedAt < x.ReturnedAt
		}
	}
	for pair, want := range map[[2]string]bool{
		{"parallel_driver_a", "parallel_driver_b"}: true, {"parallel_driver_a", "anytime_b"}: true,
		{"serial_driver_a", "parallel_driver_a"}: false, {"serial_driver_a", "parallel_driver_b"}: false,
	} {
		if got := overlaps[operationOf(t, o, pair[0]).Call()+operationOf(t, o, pair[1]).Call()]; got != want || o.Failed() {
			t.Errorf("%v overlap: %v; the findings are %v", pair, got, o.Findings)
		}
	}
	if a, b := operationOf(t, o, "parallel_driver_a"), operationOf(t, o, "parallel_driver_b"); a.ID.Client != 1 || b.ID.Client != 2 {
		t.Errorf("the commands have run on the clients %d and %d", a.ID.Client, b.ID.Client)
	}
}

func TestAnExitStatusIsAViolationOfItsCommand(t *testing.T) {
	for _, file := range []string{"first_1", "parallel_driver_2", "serial_driver_3", "singleton_driver_4", "anytime_5", "eventually_6", "finally_7"} {
		o := runOf(t, templated(t, map[string]string{file: "echo earlier; echo no row $$ >&2; sleep 0.5; exit 3", "anytime_noise": "sleep 0.4; echo noise"}))
		requireFailure(t, o, "command: main/"+file, "main/"+file+` exited with status 3 after printing "no row `)
		if causes := cause.Of(o.Result, nil); len(causes) != 1 || causes[0].Released != "command: main/"+file {
			t.Errorf("the causes of %s are %v", file, causes)
		}
		if !strings.Contains(file, "parallel") && strings.Count(logOf(o), "earlier") != 1 {
			t.Errorf("%s has run again:\n%s", file, logOf(o))
		}
	}
}

func TestAReportSaysWhenTheCommandsRan(t *testing.T) {
	o := runOf(t, templated(t, map[string]string{"first_a": "sleep 1", "singleton_driver_a": "sleep 2; false", "anytime_a": "sleep 9"}))
	want := regexp.MustCompile(`test commands:
 +0.00\ds  main/first_a begins; at 1.00\ds it exited with status 0
 +1.00\ds  main/singleton_driver_a begins; at 3.00\ds it exited with status 1
 +1.\d+s  main/anytime_a begins, and is still running
`)
	if report := o.Report(); !want.MatchString(report) {
		t.Errorf("the report is\n%s", report)
	}
}

func TestACommandThatNeverEndsIsNamed(t *testing.T) {
	for _, file := range []string{"first_a", "singleton_driver_a", "finally_a"} {
		o := runOf(t, templated(t, map[string]string{file: "sleep 100000", "anytime_a": ""}))
		requireFailure(t, o, "command-ends: main/"+file, "main/"+file+" has not ended after")
		if len(o.Findings) != 1 || o.Findings[0].Verdict != checker.Stalled {
			t.Errorf("the findings are %v", o.Findings)
		}
		if report := o.Report(); !strings.Contains(report, "(sleep)") || strings.Contains(report, "(sh)") {
			t.Errorf("want the stack of the command in\n%s", report)
		}
	}
	late := templated(t, map[string]string{"singleton_driver_a": "sleep 600; sleep 100000 &", "finally_a": "echo last"})
	requireLog(t, runOf(t, late), "w: last")
	late.Recovery = time.Minute
	requireFailure(t, runOf(t, late), "command-ends: main/singleton_driver_a")
}

func TestAPlanCannotCutACommandShort(t *testing.T) {
	test, err := Open(t.Context(), templated(t, map[string]string{"anytime_a": ""}), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	plan := faults.Plan{Version: faults.Version, Seed: 1, Quotas: []faults.Quota{{Client: 1, Ops: 1}}}
	if _, err := simtest.Replay(test.Config, plan, test.Build); err == nil || !strings.Contains(err.Error(), "runs test commands") {
		t.Errorf("the error is %v", err)
	}
}

func TestANewCommandMakesAnotherBuild(t *testing.T) {
	p := templated(t, map[string]string{"anytime_a": ""})
	before := runOf(t, p).Result.Build
	link(t, p.Dir, "main/anytime_b", "anytime_a")
	if runOf(t, p).Result.Build == before {
		t.Errorf("the build is still %s", before)
	}
}

func TestCommandsWaitForSetupComplete(t *testing.T) {
	for _, c := range []struct {
		own, server string
		begins      time.Duration
	}{
		{"", "", 0},
		{"sleep 3; " + setupComplete + "sleep 100000", "", 3 * time.Second},
		{"sleep 100000", "sleep 5; " + setupComplete, 5 * time.Second},
		{"sleep 2", "", 2 * time.Second},
		{"sleep 100000", "", time.Minute},
	} {
		p := templated(t, map[string]string{"first_a": "", "anytime_a": ""}, script("server", "", c.server+"sleep 100000"))
		if c.own != "" {
			p.Services[0].Command = []string{"sh", "-c", c.own}
		}
		o := runOf(t, p)
		noted := strings.Contains(fmt.Sprint(o.Result.Coverage.Doubts), "which no service signalled")
		if at := operationOf(t, o, "first_a").InvokedAt; o.Failed() || at.Truncate(time.Second) != c.begins || noted != (c.begins == time.Minute) {
			t.Errorf("%+v: first_a begins at %v, with a note: %v; the findings are %v", c, at, noted, o.Findings)
		}
	}
}

func TestTheOwnCommandOfAWorkloadMustNotFail(t *testing.T) {
	p := templated(t, map[string]string{"anytime_a": ""})
	p.Services[0].Command = []string{"sh", "-c", "echo no config; exit 2"}
	requireFailure(t, runOf(t, p), "exit", `w exited with status 2 after printing "no config"`)
}

func TestACommandHasItsOwnProcessGroupAndSignals(t *testing.T) {
	requireLog(t, runOf(t, templated(t, map[string]string{
		"singleton_driver_a": "trap 'echo interrupted' INT; kill -INT $$; sleep 100 & trap '' TERM; kill 0",
		"anytime_a":          "sleep 1; echo alive",
	})), "w: interrupted", "w: alive")
}

func TestACommandCanStopTheFaults(t *testing.T) {
	for call, stops := range map[string]bool{`"$ANTITHESIS_STOP_FAULTS" 10`: true, "": false} {
		p := templated(t, map[string]string{"first_a": `"$ANTITHESIS_STOP_FAULTS" 1`, "singleton_driver_a": call + "\nsleep 3"})
		o := runOf(t, p, pauseAt(3*time.Second, 5*time.Second))
		if paused := operationOf(t, o, "singleton_driver_a").ReturnedAt > 7*time.Second; o.Failed() || paused == stops {
			t.Errorf("%q: paused is %v, and the findings are %v", call, paused, o.Findings)
		}
	}
}

func TestTheFaultsResume(t *testing.T) {
	p := templated(t, map[string]string{"singleton_driver_a": `sleep 1; "$ANTITHESIS_STOP_FAULTS" 2; sleep 5`}, idle())
	crashAt := func(at time.Duration) faults.Entry {
		return faultAt(at, time.Minute, faults.Crash{Target: firstServer})
	}
	for version, want := range map[int]int{semantics.SuspendFaults.Since(): 3, semantics.SuspendFaults.Before(): 2} {
		o := runUnder(t, version, p, crashAt(1500*time.Millisecond), crashAt(3*time.Second), crashAt(5*time.Second))
		if boots := o.World.Internals().Guest(1).Boots; o.Failed() || len(boots) != want || boots[1] > 2100*time.Millisecond {
			t.Errorf("under semantics %d the server boots at %v, want %d times and again at 2s; the findings are %v", version, boots, want, o.Findings)
		}
	}
	o := runOf(t, templated(t, map[string]string{"singleton_driver_a": `"$ANTITHESIS_STOP_FAULTS" soon`}))
	requireFailure(t, o, "command: main/singleton_driver_a", "want a number of seconds")
}

func TestThePauseOfTheFaultsBeginsAfterAShutdown(t *testing.T) {
	p := templated(t, map[string]string{"singleton_driver_a": `sleep 2; "$ANTITHESIS_STOP_FAULTS" 2; echo calm; sleep 4`}, script("s", project.Server, drains))
	o := runOf(t, p, faultAt(1500*time.Millisecond, time.Minute, faults.Terminate{Target: firstServer}), // it ends 5 seconds later
		faultAt(8*time.Second, time.Millisecond, faults.Crash{Target: firstServer}), faultAt(10*time.Second, time.Millisecond, faults.Crash{Target: firstServer}))
	requireLog(t, o, "s: up", "w: distsim: ANTITHESIS_STOP_FAULTS suspends the faults for 2s", "s: terminated", "s: up", "w: calm", "s: up")
}

func TestThePlanOfASeedWaitsForTheServersToo(t *testing.T) {
	late := script("late", project.Server, "sleep 0.3; "+listen("9999"))
	p := templated(t, map[string]string{"first_a": "", "singleton_driver_a": `sleep 1; "$ANTITHESIS_STOP_FAULTS" 1; sleep 3`}, late, idle())
	test := opened(t, p, "crash")
	for seed := range uint64(3) {
		o := simtest.Try(test.Config, seed+1, test.Build)
		again, err := simtest.Replay(test.Config, o.Plan, test.Build)
		if err != nil || again.Hash() != o.Hash() {
			t.Errorf("the plan of seed %d gives another run; the error is %v", seed+1, err)
		}
	}
}

func TestFilesOfRecordsAreRegular(t *testing.T) {
	p := templated(t, map[string]string{"singleton_driver_a": `set -e
		for file in "$ANTITHESIS_OUTPUT_DIR/sdk.jsonl" "$ANTITHESIS_SDK_LOCAL_OUTPUT" "$SIM_HISTORY"; do
			touch $file; test -f $file; flock $file sh -c "! flock -n $file true"
		done
		touch /dev/null
		echo '{"antithesis_assert":{"assert_type":"always","message":"copied","hit":true}}' >/tmp/record
		cat /tmp/record >"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"`})
	requireFailure(t, runOf(t, p), "always: copied")
	requireFailure(t, runUnder(t, 2, p), "command: main/singleton_driver_a", "Invalid argument")
}

func TestCommandsRecordOperationsForAChecker(t *testing.T) {
	const record = `op() {
		printf '{"process":%s,"type":"%s","f":"%s","value":%s}\n' $$ "$@" >>"$SIM_HISTORY"
		sleep 0.1
	}
	`
	for listed, fails := range map[string]bool{"cat": false, "sed 1d": true} {
		p := templated(t, map[string]string{
			"parallel_driver_a": record + `id=\"$SIM_NODE\"; op invoke submit $id; echo $id >>/tmp/done; op ok submit $id`,
			"finally_a":         record + `op invoke effects null; op ok effects "[$(` + listed + ` /tmp/done | paste -sd,)]"`,
		})
		p.Check = "exactly-once"
		o := runOf(t, p)
		isCommand := func(op history.Op) bool { return strings.HasPrefix(op.Call(), "run(") }
		if o.Failed() != fails || fails && !o.Findings[0].Verdict.Broken() || slices.ContainsFunc(o.Result.Operations, isCommand) {
			t.Errorf("with %s, the findings are %v, and the operations %v", listed, o.Findings, o.Result.Operations)
		}
		if lines := commandsOf(o); !strings.Contains(lines, "main/finally_a begins; at ") {
			t.Errorf("there are these %s", lines)
		}
	}
}

func TestTheSummaryNamesWhatWasNeverReached(t *testing.T) {
	o := runOf(t, templated(t, map[string]string{
		"singleton_driver_a": alwaysRecord("kept", false) + alwaysRecord("kept", true) + alwaysRecord("sorted", false),
		"finally_a":          "", "finally_b": "",
	}))
	summary := strings.Join(o.Result.Coverage.Lines(), "\n") + "\n"
	if !strings.Contains(summary, "never reached: \"always: sorted\"\n") || !strings.Contains(summary, "never run: main/finally_") || strings.Count(summary, "main/") != 1 {
		t.Errorf("the summary is\n%s", summary)
	}
}

func TestATestWhoseAssertionsAreNeverEvaluatedProvesNothing(t *testing.T) {
	loads := emit(`{"antithesis_sdk":{"protocol_version":"1.1.0"}}`)
	for text, vacuous := range map[string]bool{
		loads: true, alwaysRecord("kept", false): true,
		"true": false, setupComplete: false, loads + alwaysRecord("kept", true): false,
	} {
		o := runOf(t, projectOf(folder(t, nil), script("client", project.Client, text)))
		if why, found := o.Result.Coverage.Vacuous(); (found && strings.Contains(why.Text, "no assertion was evaluated")) != vacuous {
			t.Errorf("%s: the reason is %q", text, why)
		}
	}
}

func TestTheExampleFindsALossWithoutFsync(t *testing.T) {
	powerLoss := faults.Entry{At: sim.Time(2 * time.Second), For: time.Second, Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}}
	for _, fsync := range []string{"no", "always"} {
		p, err := project.Load(project.Request{Dir: "../../../../testdata/compose/template", Variables: map[string]string{"FSYNC": fsync}})
		if err != nil {
			t.Fatal(err)
		}
		if o := runOf(t, p, powerLoss); fsync == "no" {
			requireFailure(t, o, "always: acknowledged orders are kept")
		} else if o.Failed() || operationOf(t, o, "finally_check.py").Outcome != history.OK {
			t.Errorf("with fsync, the findings are %v", o.Findings)
		}
	}
}
