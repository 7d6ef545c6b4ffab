//go:build linux && amd64

package stress

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/testbinary"
)

const processesModule = "testdata/processes"

// selectIn builds the tests of a package that match a pattern.
func selectIn(t *testing.T, module, name, pattern string, opt Options) *Selection {
	t.Helper()
	sweep.Only(t)
	opt.Timeout, opt.RealMachine = 10*time.Second, true
	all := must(Find(t.Context(), module, []string{name}, opt))(t)
	err := Build(t.Context(), all, must(ParseFilter(pattern))(t), 1, func(uint64) {})
	if err != nil || all[0].Err != nil {
		t.Fatal(err, all[0].Err)
	}
	return all[0]
}

// tiersOf runs some seeds, and returns a line for each test and subtest.
func tiersOf(t *testing.T, p *Selection, seeds uint64) (lines string) {
	t.Helper()
	s := Sweep{Packages: []*Selection{p}, From: 1, To: seeds, Stalls: usual, Workers: 2}
	for _, test := range must(s.Run(t.Context()))(t)[0].Tests {
		for _, part := range test.Parts() {
			lines += fmt.Sprintf("%s [%s] %s", part.Name, part.Tier, part.Result)
			for _, f := range part.Failures {
				lines += ": " + f.Summary + "; " + part.Reason
			}
			lines += "\n"
		}
	}
	return lines
}

func TestSweepTierIsNativeOnlyForTestsWithProcesses(t *testing.T) {
	p := selectIn(t, processesModule, "./peer", "AnyOrder|NoProcess|Mixed", Options{})
	wantMatch(t, "the results", tiersOf(t, p, 4),
		`^TestAnyOrder \[native\] pass\nTestNoProcess \[\] pass\nTestMixed \[\] pass\nTestMixed/children \[\] unsupported.*try --tier native`)
}

func TestSweepTierNativeTellsFailuresApart(t *testing.T) {
	p := selectIn(t, processesModule, "./peer", "", Options{Tier: TierNative})
	result := func(name string) string {
		o := must(p.Run(usual.Attempt(p.inTier(Test{Name: name}), 1)))(t)
		return o.Kind + ": " + o.Summary
	}
	wantMatch(t, "a pass", result("TestNoProcess"), `^: $`)
	wantMatch(t, "a panic", result("TestPanics"), `^panic: peer_test.go:\d+: broken$`)
	wantMatch(t, "a long sleep", result("TestSleeps"), `^timeout: .* it waits at peer_test.go:\d+$`)
	p.Env = []string{"STUCK=1"}
	wantMatch(t, "a TestMain that never returns", result("TestNoProcess"), `^timeout: `)
}

func TestTierNativeReadsARace(t *testing.T) {
	kind, detail, _ := testbinary.Crash(`WARNING: DATA RACE
Read at 0x01 by goroutine 7:
  shop.get()
      shop/a.go:3 +0x1

Previous write at 0x01 by goroutine 8:
  shop.put()
      shop/a.go:9 +0x1
`)
	wantMatch(t, "the failure", kind+": "+detail, `^race: data race: read at \S*a.go:3 .*write at \S*a.go:9 `)
}

func TestSweepTierNativeReachesNothingReal(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "s")
	var opt Options
	for network, address := range map[string]string{"tcp": "127.0.0.1:0", "unix": socket} {
		l := must(net.Listen(network, address))(t)
		defer l.Close()
		must(net.Dial(network, l.Addr().String()))(t).Close() // a real process reaches it
		opt.Env = append(opt.Env, network+"="+l.Addr().String())
	}
	p := selectIn(t, processesModule, "./peer", "Outside", opt)
	wantMatch(t, "the result", tiersOf(t, p, 1), `\[native\] inconclusive: .*no server for tcp.*`+notRunNatively)
	o := must(p.Run(Attempt{Test: Test{Name: "TestOutside", traced: true}}))(t)
	wantMatch(t, "the output", strings.Join(o.Output, "\n"), `no server for unix`)
	for _, file := range []string{socket + ".written", processesModule + "/peer/written"} {
		if exists(file) {
			t.Errorf("the test has written the real file %s", file)
		}
	}
}

func TestSweepTierIsNativeOnlyIfCgoIsRequired(t *testing.T) {
	p := selectIn(t, processesModule, "./cgo", "", Options{})
	wantMatch(t, "with required cgo", tiersOf(t, p, 1), `^TestTwice \[native\] pass`)
	if needsGuest := p.chooseTiers(t.Context()); needsGuest {
		t.Error("the tier is not known before the build")
	}
	p = selectIn(t, processesModule, "./optional", "", Options{})
	wantMatch(t, "with optional cgo", tiersOf(t, p, 1), `^TestTwice \[\] pass`)
}

func TestSweepTierNativeRebuildsThePeersOfALab(t *testing.T) {
	module := t.TempDir()
	if err := os.CopyFS(module, os.DirFS(processesModule)); err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(module, "main", "serverd")
	write := func(file, text string) {
		if err := os.WriteFile(file, []byte(text), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	const stale = "#!/bin/sh\nprintf stale\n"
	write(program, stale)
	p := selectIn(t, module, "./lab", "Server", Options{})
	wantMatch(t, "beside a stale program", tiersOf(t, p, 1), `^TestServer \[native\] pass`)
	if p.binary != nil {
		t.Error("a Go guest was built, which no selected test needs")
	}
	if p.tiers.starters["TestUnit"] {
		t.Error("a test without a peer would lose its Go guest")
	}
	source := string(must(os.ReadFile(program + ".go"))(t))
	write(program+".go", strings.Replace(source, "right", "wrong", 1))
	p = selectIn(t, module, "./lab", "Server", Options{})
	wantMatch(t, "after an edit", tiersOf(t, p, 1), `^TestServer \[native\] fail: .*the answer is wrong`)
	if string(must(os.ReadFile(program))(t)) != stale {
		t.Error("the real program was changed")
	}
}

func TestAToleratedForkKeepsAFailureInTheGuest(t *testing.T) {
	const missing = `exec: "git": executable file not found in $PATH`
	o := &Outcome{Kind: "assertion", Output: []string{missing}, errors: []string{"the balance is -40"}, unsupported: []string{refusedFork}, after: &suite.After{}}
	tolerated := o.wantsTracing()
	o.errors = o.Output
	needed := o.wantsTracing()
	o.Test.members, o.culprits = "TestA TestB", []string{"TestA"}
	if tolerated || !needed || o.wantsTracing() {
		t.Errorf("it moves for a logged refusal: %t; for an error: %t; with a test that passes: %t", tolerated, needed, o.wantsTracing())
	}
}
