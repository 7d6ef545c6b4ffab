package stress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/child"
	"distsim/sim/run"
)

// A test fails on every seed if none of so many passes, or none of those that so much work pays for.
const probeSeeds, probeWork = 100, 10_000_000

// examine settles a test that fails on every seed, and finds out whether it does so only in a guest.
func (s *Sweep) examine(ctx context.Context, t *tally) error {
	if t.runs == 0 || t.failed < t.runs || slices.ContainsFunc(t.sorted(), func(g *group) bool { return g.example.ran() }) {
		return nil
	}
	for seed, work := uint64(1), uint64(0); seed <= probeSeeds && work < probeWork; seed++ {
		o, err := t.pkg.Run(Stalls{Longest: s.Stalls.Longest, Late: s.Stalls.Late}.Attempt(t.Test, seed))
		if err != nil || o.ran() || ctx.Err() != nil {
			return err
		}
		work += o.work
	}
	result, reason, err := t.pkg.diagnose(ctx, t.sorted())
	if ctx.Err() != nil {
		return nil
	}
	t.settled, t.verdict = reason, result
	return err
}

// diagnose takes the failures of a test that fails on every seed. The test is unsupported only if each of them has a
// known cause. That go test passes is no such cause: the real scheduler may hide a race.
func (p *Package) diagnose(ctx context.Context, groups []*group) (result, reason string, err error) {
	var cause string
	var unexplained []*Outcome
	onlySlow := true
	for _, g := range groups {
		why, err := p.needsMoreTime(g.example)
		if err != nil {
			return Fail, "", err
		}
		if why == "" {
			why, onlySlow = p.causeOf(g.example), false
		}
		if cause = cmp.Or(cause, why); why == "" {
			unexplained = append(unexplained, g.example)
		}
	}
	if onlySlow {
		return Unsupported, cause, nil
	}
	first, timeout := groups[0].example, p.Timeout
	if first.Kind == "deadlock" && p.possibleCauseOf(first) == "" { // it fails whatever go test says, which would wait for all that time
		timeout = min(timeout, 5*time.Second)
	}
	switch passes, err := p.passesNatively(ctx, first.Attempt, timeout); {
	case !passes && (first.Kind == "timeout" || timeout < p.Timeout):
		return Fail, fmt.Sprintf("it fails on every seed, and with go test -timeout %v too", timeout), err
	case !passes:
		return Fail, "it fails on every seed, and with go test too", err
	case unexplained == nil:
		return Unsupported, "it passes with go test; " + cause, nil
	case !slices.ContainsFunc(unexplained, func(o *Outcome) bool { return p.possibleCauseOf(o) == "" }):
		return Inconclusive, "it fails on every seed, but go test passes: the real scheduler may hide a race, or it may matter that " + p.possibleCauseOf(unexplained[0]), nil
	case slices.ContainsFunc(unexplained, func(o *Outcome) bool { return o.Kind != "timeout" && o.Kind != run.HangProperty }):
		return Fail, "it fails on every seed, but go test passes: the real scheduler may hide a race, or the test needs something that a guest lacks, such as an environment variable", nil
	case unexplained[0].Kind == "timeout":
		return Inconclusive, "it passes with go test; in a guest it does not pass even with ten times the --timeout, and the cause is not known", nil
	}
	return Inconclusive, "it passes with go test; in a guest it computes for seconds without waiting: it may be slow, or loop forever", nil
}

// needsMoreTime says so if a run that timed out passes with a longer timeout. Otherwise it returns "".
func (p *Package) needsMoreTime(o *Outcome) (cause string, err error) {
	if o.Kind != "timeout" {
		return "", nil
	}
	process := p.processOf(o.Attempt)
	process.Timeout *= 10
	longer, err := p.execute(p.binary, process, o.Attempt, run.Options{})
	if err != nil || !longer.ran() {
		return "", err
	}
	return fmt.Sprintf("it needs more time: it passes with --timeout %v", process.Timeout), nil
}

// passesNatively runs a test once, as go test does.
func (p *Package) passesNatively(ctx context.Context, a Attempt, timeout time.Duration) (bool, error) {
	args := []string{"test", p.ImportPath, "-count=1", "-vet=off", "-timeout=" + timeout.String(), "-run=" + a.Test.Pattern()}
	cmd := child.GoCommand(ctx, p.from, p.Env, slices.Concat(args, p.buildFlags(), p.testFlags(a.Seed), []string{"-args"}, p.Args)...)
	out, err := cmd.CombinedOutput()
	if err != nil && (cmd.ProcessState == nil || strings.Contains(string(out), p.ImportPath+" [build failed]")) {
		return false, fmt.Errorf("cannot run %s with go test: %w\n%s", a.Test.Name, err, out)
	}
	return err == nil, nil
}
