package stress

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/internal/child"
	"distsim/internal/lazyregexp"
)

// A nativeRun is what a test has shown on the real machine.
type nativeRun struct {
	passed  bool
	results map[string]string // of the subtests that have started
	output  []string
}

// longestPattern is well below what Linux allows for one argument.
const longestPattern = 64 << 10

// passesNatively reports whether the test or subtest of a failure passes with go test, which runs only what the
// simulator has started. The subtests below it do not count. If it fails, output is what it has printed.
func (p *Package) passesNatively(ctx context.Context, failure *Outcome, withLeftOut bool, timeout time.Duration) (passes bool, output []string, err error) {
	a, name, subtest, names := failure.Attempt, failure.Name(), failure.Subtest, failure.started()
	if withLeftOut {
		names = append(names, strings.Fields(a.Test.leftOut)...)
		a.Test.leftOut = ""
	}
	if len(exactPattern(names)) > longestPattern {
		names = []string{name, cmp.Or(subtest, failure.culprit().Name)}
	}
	r, err := p.runNatively(ctx, a, names, timeout)
	result, started := r.results[name]
	if err != nil || r.passed || subtest != "" && (result == Pass || result == Skip) {
		return err == nil, nil, err
	}
	if subtest != "" && !started { // another has ended the process
		names = within(names, subtest)
	}
	for _, other := range slices.Sorted(maps.Keys(r.results)) {
		if isBelow(other, name) && r.results[other] == Fail {
			a.Test = a.Test.without(other)
		}
	}
	r, err = p.runNatively(ctx, a, names, timeout)
	if r.passed || subtest != "" && r.results[name] == Pass {
		return true, nil, err
	}
	return false, r.outputOf(a.Test.Name, subtest), err
}

// noInterface matches the errors of a program that has only loopback.
var noInterface = lazyregexp.New(`network is unreachable|cannot assign requested address|no such (multicast )?network interface|setsockopt: no such device`)

// lackedNetwork reports whether go test may have failed only because it was isolated: its output shows a missing
// interface, or an error of the network that the simulated failure does not.
func lackedNetwork(native []string, simulated *Outcome) bool {
	gotFurther := slices.ContainsFunc(native, unreachable.MatchString) && !slices.ContainsFunc(simulated.Output, unreachable.MatchString)
	return canIsolate() && (gotFurther || slices.ContainsFunc(native, noInterface.MatchString))
}

// outputOf returns the lines of a test, or of one of its subtests if that has printed any.
func (r nativeRun) outputOf(test, subtest string) []string {
	if own := (&Outcome{Output: r.output}).transcript(test).lines[subtest]; own != nil {
		return own
	}
	return r.output
}

// excerpt returns the first and last lines of an output.
func excerpt(lines []string) []string {
	const half = 15
	if omitted := len(lines) - 2*half; omitted > 1 {
		return slices.Concat(lines[:half], []string{fmt.Sprintf("… %d more lines", omitted)}, tail(lines, half))
	}
	return lines
}

// isolator is the name under which this executable prepares a new network namespace, and then becomes the program
// in its arguments. It also begins the message if that fails.
const isolator = "distsim-isolator"

// nativeGrace is how long after its timeout a test is killed, which may be stuck in TestMain.
const nativeGrace = time.Minute

// runNatively runs the named parts of a test as go test does, once for all of them.
func (p *Package) runNatively(ctx context.Context, a Attempt, names []string, timeout time.Duration) (nativeRun, error) {
	if p.mayReachService(a.Test) {
		return nativeRun{}, fmt.Errorf("%s is not run with go test, as it could reach a real service", a.Test.Name)
	}
	opt := p.Options
	opt.Skip = a.Test.Skip(opt.Skip)
	args := []string{"-test.v", "-test.paniconexit0", "-test.timeout=" + timeout.String(), "-test.run=" + exactPattern(names)}
	args = slices.Concat(args, opt.testFlags(a.Seed), p.Args)
	once, _ := p.native.LoadOrStore(fmt.Sprintf("%q", args), sync.OnceValues(func() (nativeRun, error) {
		binary, err := p.buildNatively(ctx)
		if err != nil {
			return nativeRun{}, fmt.Errorf("cannot run %s with go test: %w", a.Test.Name, err)
		}
		limited, cancel := context.WithTimeout(ctx, timeout+nativeGrace)
		defer cancel()
		cmd := isolatedCommand(limited, p.source.Dir, binary, args...)
		cmd.Env, cmd.OwnTemp = append(cmd.Environ(), p.Env...), true
		p.further.goTest.Add(1)
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState == nil {
			return nativeRun{}, fmt.Errorf("cannot run %s with go test: %w", a.Test.Name, err)
		}
		lines := strings.Split(strings.TrimSuffix(string(out), "\n"), "\n")
		if problem, ok := strings.CutPrefix(lines[0], isolator+": "); ok {
			return nativeRun{}, fmt.Errorf("cannot run %s with go test: %s", a.Test.Name, problem)
		}
		return nativeRun{cmd.ProcessState.Success(), resultsIn(lines), strings.Split(p.Secrets.MaskString(strings.Join(lines, "\n")), "\n")}, nil
	}))
	return once.(func() (nativeRun, error))()
}

// resultsIn returns the latest result of each test in the output of go test -v, or Fail, or "run" if it has not ended.
func resultsIn(output []string) map[string]string {
	results := map[string]string{}
	for _, line := range output {
		if m := subtestHeader.FindStringSubmatch(line); m != nil && m[1] == "RUN" && results[m[2]] != Fail {
			results[m[2]] = "run"
		} else if m := subtestEnd.FindStringSubmatch(line); m != nil && results[m[2]] != Fail {
			results[m[2]] = strings.ToLower(m[1])
		}
	}
	return results
}

// A nativeBinary is the tests of a package, compiled for the real machine.
type nativeBinary struct {
	mu   sync.Mutex
	file string // alone in a temporary folder; "": not built
}

// buildNatively returns the file of that binary, which it builds at the first call.
func (p *Package) buildNatively(ctx context.Context) (string, error) {
	p.real.mu.Lock()
	defer p.real.mu.Unlock()
	if p.real.file != "" {
		return p.real.file, nil
	}
	dir, err := child.TempDir()
	if err != nil {
		return "", err
	}
	file := filepath.Join(dir, p.process.Name)
	args := slices.Concat([]string{"test", "-c", "-vet=off", "-o", file}, p.buildFlags(), []string{p.ImportPath})
	if _, err := child.Go(ctx, p.from, p.Env, args...); err != nil {
		child.Remove(dir)
		return "", err
	}
	p.real.file = file
	return file, nil
}

// removeNativeBinaries is called when none of them runs.
func (s *Sweep) removeNativeBinaries() {
	for _, p := range s.Packages {
		if p.real.file != "" {
			child.Remove(filepath.Dir(p.real.file))
			p.real.file = ""
		}
	}
}
