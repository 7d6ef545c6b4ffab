package stress

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/child"
	"distsim/sim/run"
)

// A test fails on every seed if none of so many passes, or none of those that so much work pays for.
const probeSeeds, probeWork = 100, 10_000_000

// examine settles a test that fails on every seed, and finds out whether it does so only in a guest.
func (s *Sweep) examine(ctx context.Context, t *tally) error {
	if t.runs == 0 || t.failed < t.runs {
		return nil
	}
	for seed, work := uint64(1), uint64(0); seed <= probeSeeds && work < probeWork; seed++ {
		o, err := s.Package.Run(Stalls{Longest: s.Stalls.Longest}.Attempt(t.Test, seed))
		if err != nil || o.Kind == "" || ctx.Err() != nil {
			return err
		}
		work += o.work
	}
	reason, unsupported, err := s.Package.diagnose(ctx, t.sorted()[0].example)
	if ctx.Err() != nil {
		return nil
	}
	t.settled, t.unsupported = reason, unsupported
	return err
}

// diagnose takes a failure of a test that fails on every seed, and reports whether the test passes in another setting.
func (p *Package) diagnose(ctx context.Context, o *Outcome) (reason string, passes bool, err error) {
	if o.Kind == "timeout" {
		process := p.processOf(o.Test)
		process.Timeout *= 10
		longer, err := p.execute(p.binary, process, Attempt{Test: o.Test, Seed: o.Seed}, run.Options{})
		if err != nil || longer.Kind == "" {
			return fmt.Sprintf("it needs more time: it passes with --timeout %v", process.Timeout), true, err
		}
	}
	if passes, err = p.passesNatively(ctx, o.Test); passes {
		return "it passes with go test; " + p.whyUnsupported(o), true, nil
	}
	if o.Kind == "timeout" {
		return fmt.Sprintf("it fails on every seed, and with go test -timeout %v too", p.Timeout), false, err
	}
	return "it fails on every seed, and with go test too", false, err
}

// passesNatively runs a test once, as go test does.
func (p *Package) passesNatively(ctx context.Context, t Test) (bool, error) {
	args := []string{"test", "-count=1", "-vet=off", "-timeout=" + p.Timeout.String(), "-run=" + t.Pattern(), p.ImportPath}
	cmd := child.Command(ctx, p.from, "go", args)
	out, err := cmd.CombinedOutput()
	if err != nil && (cmd.ProcessState == nil || strings.Contains(string(out), p.ImportPath+" [build failed]")) {
		return false, fmt.Errorf("cannot run %s with go test: %w\n%s", t.Name, err, out)
	}
	return err == nil, nil
}

// whyUnsupported names the likely cause of a failure that happens only in a guest.
func (p *Package) whyUnsupported(o *Outcome) string {
	code := p.codeOf(o.Test)
	mentions := func(text string) bool {
		return slices.ContainsFunc(append([]string{o.Summary}, o.Output...), func(line string) bool { return strings.Contains(line, text) })
	}
	switch {
	case len(o.unsupported) > 0:
		return "it uses what a guest lacks: " + strings.Join(o.unsupported, "; ")
	case mentions("executable file not found"):
		return "it runs another program, which a guest cannot"
	case mentions("no such file or directory"):
		return "a file is missing: of the real files, a test sees only its testdata"
	case mentions("no such host") || mentions("network is unreachable") || mentions("no route to host"):
		return "it needs another host: a test can reach only its own listeners"
	case usesCollector.MatchString(code):
		return "it relies on the collector: in a guest, runtime.GC runs no finalizer or cleanup, and clears no weak pointer or pool"
	case usesMemStats.MatchString(code):
		return "it reads memory statistics, which are zero in a guest"
	case o.Kind == "timeout":
		return "in a guest it does not end, even with ten times the --timeout"
	case o.Kind == run.HangProperty:
		return "it computes for seconds without waiting, or spins on an atomic value"
	}
	return "the reason is not known, and may be a race that the real scheduler hides"
}

var (
	usesCollector = regexp.MustCompile(`\bruntime\.(GC|SetFinalizer|AddCleanup)\(|\bweak\.Make\b`)
	usesMemStats  = regexp.MustCompile(`\b(runtime\.ReadMemStats|testing\.AllocsPerRun)\(`)
)

// codeOf returns the source of a test's own function, if it is formatted as gofmt does.
func (p *Package) codeOf(t Test) string {
	for _, file := range slices.Concat(p.source.TestGoFiles, p.source.XTestGoFiles) {
		text, _ := os.ReadFile(filepath.Join(p.source.Dir, file)) // without it, the reason is less precise
		lines := strings.Split(string(text), "\n")
		start := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "func "+t.Name+"(") })
		if start < 0 {
			continue
		}
		if strings.HasSuffix(lines[start], "}") {
			return lines[start]
		}
		code, _, _ := strings.Cut(strings.Join(lines[start:], "\n"), "\n}")
		return code
	}
	return ""
}
