//go:build linux && amd64

package stress

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/golist"
)

func TestSweepGoTestRunsOnlyWhatTheSimulatorHas(t *testing.T) {
	sweep.Only(t)
	opt := Options{Timeout: time.Minute, Env: []string{realService(t)}}
	got := verdicts(t, services(t, opt, nil), "Unseen")
	wantMatch(t, "the subtest", got, `TestUnseenLaterSubtest/ends fail: [^\n]*but go test passes`)
	wantMatch(t, "the setup", got, `TestUnseenAfterSetup fail: [^\n]*but go test passes`)
	opt.Count = 2
	wantMatch(t, "one process", verdicts(t, services(t, opt, nil), "Shared"), `TestSharedEnds fail: [^\n]*but go test passes`)
}

func TestSweepGoTestHasItsOwnNetwork(t *testing.T) {
	sweep.Only(t)
	if !canIsolate() {
		t.Skip("this machine allows no network namespace")
	}
	got := verdicts(t, services(t, Options{Timeout: time.Minute, Env: []string{realService(t)}}, nil), "EndsBefore|BindsAddress")
	wantMatch(t, "a real service", got, `TestEndsBeforeItDials fail: [^\n]*with go test it needs the network`)
	wantMatch(t, "a long output", got, `TestEndsBeforeLongOutput fail: [^\n]*with go test it needs the network`)
	wantMatch(t, "a missing interface", got, `TestBindsAddress unsupported: it needs an address or interface`)
	wantMatch(t, "its own server", got, `TestEndsBeforeItListens fail: [^\n]*but go test passes`)
}

func TestSweepDialAfterTheTimeoutIsNoError(t *testing.T) {
	sweep.Only(t)
	got := verdicts(t, services(t, Options{Timeout: time.Second, Env: []string{realService(t)}}, nil), "DialsLate")
	wantMatch(t, "the result", got, `TestDialsLate fail: [^\n]*go test was not run`)
}

func TestNativeBinaryThatCannotStartIsAnError(t *testing.T) {
	p := &Package{source: golist.Package{Dir: t.TempDir()}}
	p.real.file = filepath.Join(p.source.Dir, "absent.test")
	_, err := p.runNatively(t.Context(), Attempt{Test: Test{Name: "TestA"}}, []string{"TestA"}, time.Minute)
	wantMatch(t, "the error", fmt.Sprint(err), `^cannot run TestA with go test: .*absent.test: no such file`)
}

func TestVariablesAreRecognized(t *testing.T) {
	for code, want := range map[string]bool{
		`os.Getenv("DB_URL")`: true, "URL string `env:\"DB_URL,required\"`": true, `os.ExpandEnv("${DB_URL}/shop")`: true,
		`"reset $DB_URL"`: true, `os.Getenv("DB_URL_2")`: false, `const DB_URL = 1`: false,
	} {
		if got := namesVariable(code, "DB_URL"); got != want {
			t.Errorf("%s names the variable: got %v, want %v", code, got, want)
		}
	}
	if !ofService.MatchString("ETCD_ENDPOINTS") {
		t.Error("a list of addresses is not taken for a service")
	}
}

func TestSweepClientIsNeverStarted(t *testing.T) {
	sweep.Only(t)
	mock := filepath.Join(t.TempDir(), "psql")
	if err := os.WriteFile(mock, []byte("#!/bin/sh\n: >\"$0.ran\"\n"), 0o777); err != nil {
		t.Fatal(err)
	}
	got := verdicts(t, services(t, Options{Timeout: time.Minute, Env: []string{"CLIENT=" + mock}}, nil), "RunsClient")
	wantMatch(t, "the result", got, `unsupported: [^\n]*starting a process`)
	if _, err := os.Stat(mock + ".ran"); err == nil {
		t.Error("go test has started the client")
	}
}

func TestClientsAreRecognized(t *testing.T) {
	for code, want := range map[string]bool{
		`exec.Command("redis-cli", "flushall")`: true, `exec.CommandContext(ctx, "/usr/bin/docker", "rm")`: true,
		`exec.Command("sh", "-c", "psql -f reset.sql")`: true, `exec.LookPath("pg_dump")`: true,
		`exec.Command("go", "build")`: false, `// exec.Command("psql")`: false, `sql.Open("mysql", dsn)`: false,
		"exec.Command(\n\t\"docker\",\n)": true, "exec.CommandContext(ctx, // reset\n\t\"sudo\",\n\t\"psql\")": true,
		"exec.Command(\"go\")\nsql.Open(\"mysql\", dsn)": false,
	} {
		p := &Package{source: golist.Package{Dir: t.TempDir(), TestGoFiles: []string{"a_test.go"}}}
		if err := os.WriteFile(filepath.Join(p.source.Dir, "a_test.go"), []byte(code), 0o666); err != nil {
			t.Fatal(err)
		}
		if got := p.mayReachService(Test{Name: "TestA"}); got != want {
			t.Errorf("%s may reach a service: got %v, want %v", code, got, want)
		}
	}
	for program, want := range map[string]bool{"docker": true, "git": false} {
		if line := `exec: "` + program + `": executable file not found in $PATH`; showsClient(line) != want {
			t.Errorf("%s shows a client: want %v", line, want)
		}
	}
}

func TestResultsWithoutGoTest(t *testing.T) {
	p := services(t, Options{Timeout: time.Minute}, nil)
	for test, want := range map[string]string{
		"TestSignA": Inconclusive, "TestDialsTooEarly": Fail, "TestDialsAndEnds": Unsupported, "TestDialsBesideListener": Inconclusive,
	} {
		o := must(p.Run(Attempt{Test: Test{Name: test}, Seed: 1}))(t)
		if got, reason, err := p.diagnoseAlone([]*group{{example: o}}, notRunNatively); got != want || err != nil {
			t.Errorf("%s: got %s (%s) and the error %v, want %s", test, got, reason, err, want)
		}
	}
	if !p.mayReachService(Test{Name: "TestDialsTooEarly"}) {
		t.Error("go test may dial a fixed port")
	}
}

func TestSignInTheCodeJoinsNoFailures(t *testing.T) {
	p := &Selection{Package: services(t, Options{Timeout: time.Minute}, nil)}
	for _, result := range []string{Unsupported, Inconclusive} {
		var entries []string
		for _, name := range []string{"TestSignA", "TestSignB"} {
			x := newTally(Test{Name: name}, p)
			x.add(must(p.Run(Attempt{Test: x.Test, Seed: 1}))(t))
			x.settle(x, result, "it relies on file permissions")
			entries = append(entries, x.entryOf(x.sorted()[0]))
		}
		if entries[0] == entries[1] {
			t.Errorf("both are %s in the entry %q", result, entries[0])
		}
	}
}

func TestSweepFlakyTestAtTheLineOfAnotherGetsItsSeeds(t *testing.T) {
	sweep.Only(t)
	p := services(t, Options{Timeout: time.Minute}, nil)
	last := 0
	for inARow := 0; inARow < firstSeeds && last < probeSeeds; {
		last++
		inARow++
		if o := must(p.Run(usual.Attempt(Test{Name: "TestOneLineOften"}, uint64(last))))(t); o.Kind == "" {
			inARow = 0
		}
	}
	often := must(newSweep(t, p, "OneLine", last-firstSeeds+1, last).Run(t.Context()))(t)[0].Tests[1]
	if often.Failed != firstSeeds || often.Result != Fail || often.Reason != "" {
		t.Errorf("got %s (%s) on %d seeds, want a plain failure on all the first", often.Result, often.Reason, often.Failed)
	}
}
