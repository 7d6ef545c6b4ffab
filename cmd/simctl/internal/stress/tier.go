package stress

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/golist"
	"distsim/internal/guests/testbinary"
	"distsim/internal/lazyregexp"
)

// The values of Options.Tier. The code calls a test of the native tier traced, as native.go is about go test.
const (
	TierAuto   = "auto"   // a Go guest, unless the test needs child processes or cgo
	TierGuest  = "guest"  // always a Go guest
	TierNative = "native" // always a native program in the simulator
)

// NativeLimits describes the native tier in reports.
const NativeLimits = "a native program, which explores fewer schedules than a Go guest: no stalls, leak check or interleaving, and a print can change the run"

// Tier is TierNative, or "" for a Go guest.
func (t Test) Tier() string {
	if t.traced {
		return TierNative
	}
	return ""
}

// tiers says which tests of a package start in the native tier.
type tiers struct {
	filter   Filter
	sources  []golist.Package // the packages of modules that the tests are built from
	peers    []string         // see suite.NativeTarget
	starters map[string]bool  // the declarations that lead to one of those
	all      bool             // the package has no Go guest
}

func (o *Options) checkTier() error {
	if !slices.Contains([]string{"", TierAuto, TierGuest, TierNative}, o.Tier) {
		return fmt.Errorf("--tier %s: want auto, guest or native", o.Tier)
	}
	if o.Tier != TierNative {
		return nil
	}
	if err := testbinary.CanRunNative(); err != nil {
		return fmt.Errorf("--tier native: %w", err)
	}
	return nil
}

// mayTrace reports whether tests may move to the native tier.
func (o *Options) mayTrace() bool {
	return o.Tier != TierGuest && len(o.Servers) == 0 && testbinary.CanRunNative() == nil
}

// chooseTiers reads the source, and reports whether a selected test needs the Go guest.
func (p *Package) chooseTiers(ctx context.Context) (needsGuest bool) {
	t := &p.tiers
	if p.isLab() && p.mayTrace() {
		t.peers, t.starters = p.findPeers()
	}
	t.all = p.Tier == TierNative || p.allStartPeers() || p.mayTrace() && p.requiresCgo(ctx)
	return !t.all
}

// allStartPeers reports whether each selected test does.
func (p *Package) allStartPeers() bool {
	t := &p.tiers
	if len(t.peers) == 0 {
		return false
	}
	if t.starters["TestMain"] {
		return true
	}
	for _, m := range testFunction.FindAllStringSubmatch(p.sourceText(), -1) {
		name := m[1]
		selected := name != "TestMain" && !p.skips(name) && (t.filter.top == nil || t.filter.top.MatchString(name))
		if selected && !t.starters[name] {
			return false
		}
	}
	return true
}

var testFunction = lazyregexp.New(`(?m)^func ((Test|Example|Fuzz)[\pL\pN_]*)\(`)

// inTier puts a test into the tier in which it starts.
func (p *Package) inTier(t Test) Test {
	starts := func(name string) bool { return p.tiers.starters[name] }
	t.traced = p.tiers.all || starts(t.Name) || slices.ContainsFunc(strings.Fields(t.members), starts)
	return t
}

// tracesAfter moves all tests to the native tier if their guest has not built for lack of cgo, and reports whether it has.
func (p *Package) tracesAfter(err error) bool {
	p.tiers.all = errors.Is(err, errors.ErrUnsupported) && strings.Contains(err.Error(), "needs cgo") && p.mayTrace()
	return p.tiers.all
}

const refusedFork = "starting a process"

var lacksProgramOrCgo = lazyregexp.New(`executable file not found|requires cgo|CGO_ENABLED=0`)

// wantsTracing reports whether a Go guest has failed because it was refused a process or cgo. A client of a real service
// would fail in the native tier too.
func (o *Outcome) wantsTracing() bool {
	if o.Test.traced || o.ran() || slices.ContainsFunc(o.Output, showsClient) {
		return false
	}
	if len(o.culprits) < len(strings.Fields(o.Test.members)) { // the other tests of its process would lose their stalls
		return false
	}
	passed := func(line string) bool { return strings.Contains(line, "--- PASS: ") }
	if o.Test.members != "" && slices.ContainsFunc(o.Output, passed) { // so would the subtests that work
		return false
	}
	output := o.Output
	if o.Subtest != "" && o.printedLines != nil {
		output = o.printedLines
	}
	if len(o.errors) > 0 { // what it has only logged, it may have done without
		output = o.errors
	}
	text := o.Summary + "\n" + strings.Join(output, "\n")
	refused := slices.Contains(o.unsupported, refusedFork)
	return lacksProgramOrCgo.MatchString(text) || refused && refusal.MatchString(text)
}

// wantsTracing reports whether the runs of a test have shown nothing else. If one of its subtests works in a Go guest,
// the test stays there.
func (t *tally) wantsTracing() bool {
	if t.runs == 0 || t.anyFailed < t.runs {
		return false
	}
	for _, x := range t.all() {
		if x != t && x.failed+x.skipped < x.runs {
			return false
		}
		if slices.ContainsFunc(x.sorted(), func(g *group) bool { return !g.example.wantsTracing() }) {
			return false
		}
	}
	return true
}

// Fallback returns the test of a run in the native tier, and whether it should run there instead.
func (p *Package) Fallback(o *Outcome) (Test, bool) {
	t := newTally(o.Test, nil)
	t.add(o)
	t.traced = true
	return t.Test, t.wantsTracing() && p.mayTrace()
}

// fallBack moves tests to the native tier after their seeds up to last, and runs those again.
func (s *Sweep) fallBack(ctx context.Context, tallies []*tally, last uint64) error {
	var moved []*tally
	for _, t := range tallies {
		if t.wantsTracing() && t.pkg.mayTrace() && t.pkg.buildsTraced() {
			s.mu.Lock()
			s.runs -= t.runs
			s.mu.Unlock()
			*t = *newTally(t.Test, t.pkg)
			t.traced = true
			moved = append(moved, t)
		}
	}
	return s.seeds(ctx, moved, s.From, last)
}

// tierAdvice continues the reason of an unsupported test, if the native tier could run it.
func (p *Package) tierAdvice(o *Outcome) string {
	if !o.wantsTracing() {
		return ""
	}
	if len(p.Servers) > 0 {
		return "; the native tier cannot be combined with --with"
	}
	if err := testbinary.CanRunNative(); err != nil {
		return "; the native tier is unavailable: " + err.Error()
	}
	return "; try --tier native"
}
