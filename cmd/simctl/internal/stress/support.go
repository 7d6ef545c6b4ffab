package stress

import (
	"context"
	"fmt"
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
	passes, err := s.Package.passesNatively(ctx, t.Test)
	if ctx.Err() != nil {
		return nil
	}
	if t.settled = true; passes {
		t.unsupported = s.Package.whyUnsupported(t.sorted()[0].example)
	}
	return err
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
		return "it does not end in time; try a longer --timeout"
	case o.Kind == run.HangProperty:
		return "it computes for seconds without waiting, or spins on an atomic value"
	}
	return "the reason is not known"
}

var (
	usesCollector = regexp.MustCompile(`\bruntime\.(GC|SetFinalizer|AddCleanup)\(|\bweak\.Make\b`)
	usesMemStats  = regexp.MustCompile(`\b(runtime\.ReadMemStats|testing\.AllocsPerRun)\(`)
)

// codeOf returns the source of a test's own function, if it is formatted as gofmt does.
func (p *Package) codeOf(t Test) string {
	for _, file := range slices.Concat(p.source.TestGoFiles, p.source.XTestGoFiles) {
		lines := p.sourceLines(file)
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
