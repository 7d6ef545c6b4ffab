package stress

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/internal/child"
)

// A nativeRun is what go test has shown on the real machine.
type nativeRun struct {
	passed  bool
	results map[string]string // of the subtests that have started
}

// passesNatively reports whether the test of a failure, or one of its subtests, passes with go test. The subtests
// below it do not count.
func (p *Package) passesNatively(ctx context.Context, a Attempt, subtest string, timeout time.Duration) (bool, error) {
	r, err := p.runNatively(ctx, a, timeout)
	name, narrower := cmp.Or(subtest, a.Test.Name), a.Test
	result, started := r.results[name]
	if err != nil || r.passed || subtest != "" && (result == Pass || result == Skip) {
		return err == nil, err
	}
	if subtest != "" && !started { // another has ended the process
		narrower = narrower.alone(subtest)
	}
	for _, other := range slices.Sorted(maps.Keys(r.results)) {
		if isBelow(other, name) && r.results[other] == Fail {
			narrower = narrower.without(other)
		}
	}
	a.Test = narrower
	r, err = p.runNatively(ctx, a, timeout)
	return r.passed || subtest != "" && r.results[name] == Pass, err
}

// runNatively runs a test as go test does, once for all its subtests.
func (p *Package) runNatively(ctx context.Context, a Attempt, timeout time.Duration) (nativeRun, error) {
	if p.mayReachService(a.Test) {
		return nativeRun{}, fmt.Errorf("%s is not run with go test, as it could reach a real service", a.Test.Name)
	}
	opt := p.Options
	opt.Skip = a.Test.Skip(opt.Skip)
	args := []string{"test", p.ImportPath, "-json", "-count=1", "-vet=off", "-timeout=" + timeout.String(), "-run=" + a.Test.Pattern()}
	args = slices.Concat(args, p.buildFlags(), opt.testFlags(a.Seed), []string{"-args"}, p.Args)
	once, _ := p.native.LoadOrStore(fmt.Sprintf("%q", args), sync.OnceValues(func() (nativeRun, error) {
		cmd := child.GoCommand(ctx, p.from, p.Env, args...)
		out, err := cmd.CombinedOutput()
		results, text := readEvents(string(out))
		if err != nil && (cmd.ProcessState == nil || strings.Contains(text, p.ImportPath+" [build failed]")) {
			return nativeRun{}, fmt.Errorf("cannot run %s with go test: %w\n%s", a.Test.Name, err, text)
		}
		return nativeRun{err == nil, results}, nil
	}))
	return once.(func() (nativeRun, error))()
}

// readEvents returns the latest action of each test in the output of go test -json, or Fail, and the plain text.
func readEvents(output string) (results map[string]string, text string) {
	results = map[string]string{}
	var plain strings.Builder
	for line := range strings.Lines(output) {
		var e struct{ Action, Test, Output string }
		if json.Unmarshal([]byte(line), &e) != nil {
			e.Output = line
		}
		plain.WriteString(e.Output)
		if slices.Contains([]string{"run", Pass, Fail, Skip}, e.Action) && results[e.Test] != Fail {
			results[e.Test] = e.Action
		}
	}
	return results, plain.String()
}
