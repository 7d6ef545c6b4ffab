package stress

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/testbinary"
	"distsim/internal/run"
	"distsim/sim"
)

// A tracedBinary is the tests of a package, compiled for the native tier when the first one runs there.
type tracedBinary struct {
	once   sync.Once
	binary suite.Binary
	err    error
}

func (p *Package) buildTraced() (suite.Binary, error) {
	b := &p.tracedBinary
	b.once.Do(func() {
		b.binary, b.err = testbinary.BuildNative(suite.NativeTarget{
			Target:  p.target(false),
			Name:    p.process.Name,
			WorkDir: p.source.Dir,
			Modules: slices.Compact(slices.Sorted(maps.Values(p.process.Modules))),
			Peers:   p.tiers.peers,
		})
	})
	if b.err != nil {
		return nil, fmt.Errorf("cannot build the tests of %s as a native program: %w", p.Name(), b.err)
	}
	return b.binary, nil
}

// buildsTraced reports whether a test can move to the native tier. If not, --tier native shows the error.
func (p *Package) buildsTraced() bool {
	_, err := p.buildTraced()
	return err == nil
}

// tracedGrace is how long after its timeout a run ends. The timer of package testing does not cover TestMain.
const tracedGrace = time.Minute

// executeTraced is execute in the native tier.
func (p *Package) executeTraced(process suite.Process, a Attempt, opt run.Options) (*Outcome, error) {
	binary, err := p.buildTraced()
	if err != nil {
		return nil, err
	}
	process.Env = withEnv([]string{"HOME=/root", "PWD=" + p.source.Dir}, p.Env)
	system := run.System{
		Build: func(s *run.Setup) { s.World.AddClient(binary(process)) },
		Chaos: process.Timeout + tracedGrace,
	}
	opt.Records = true
	p.started.Add(1)
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: a.Seed, Semantics: faults.Semantics, Date: ordinaryDay, Faults: []faults.Entry{}}, opt)
	if err != nil {
		return nil, err
	}
	r.Findings = p.tracedFindings(r, process.Timeout)
	return p.outcome(Attempt{Test: a.Test, Seed: a.Seed}, r, &suite.After{}), nil
}

// tracedFindings returns those that a Go guest would have. To the simulator, a panic, a race and a timeout are plain exits.
func (p *Package) tracedFindings(r *run.Result, timeout time.Duration) []run.Finding {
	var printed Outcome
	printed.read(r.Trace.Records())
	output := strings.ReplaceAll(strings.Join(printed.Output, "\n"), p.source.ModuleDir()+"/", p.process.Module+"/")
	var f run.Finding
	f.Property, f.Detail, f.Stack = testbinary.Crash(output)
	failed := len(r.Findings) > 0
	exited := r.World.Internals().Guest(uint32(sim.Client(1))).Ended.Program != ""
	switch {
	case f.Property == "race": // also that of a child, whose exit status the test may ignore
	case !failed && !exited, failed && strings.HasPrefix(f.Detail, "test timed out after "):
		f.Property = "timeout"
		f.Detail = fmt.Sprintf("the test has not ended after %v of virtual time", timeout)
	case !failed, f.Property == "":
		return r.Findings
	}
	return []run.Finding{f}
}

// tracedProbes takes the place of probeSeeds. Without stalls, further seeds seldom differ.
const tracedProbes = 8

// diagnoseTraced is diagnose in the native tier. That does not record what a test has tried to reach, so go test is never
// run. Without its result, only the failure of a lab is certain: a lab needs nothing outside its module.
func (p *Package) diagnoseTraced(groups []*group) (result, reason string, err error) {
	var cause string
	for _, g := range groups {
		why, err := p.needsMoreTime(g.example)
		if err != nil {
			return Fail, "", err
		}
		why = cmp.Or(why, p.shownCauseOf(g.example))
		switch {
		case why != "":
			cause = cmp.Or(cause, why)
		case p.isLab():
			return Fail, "it fails on every seed", nil
		default:
			return Inconclusive, "it may have a bug, or need a file, variable or service that it lacks here; " + notRunNatively, nil
		}
	}
	return Unsupported, cause, nil
}

// tracedCause is causeIn for the native tier, which has fewer limits.
func (p *Package) tracedCause(o *Outcome, output string, calls bool) string {
	switch file := p.missingFile(output); {
	case calls && len(o.unsupported) > 0:
		return "it uses what a native program lacks in the simulator: " + strings.Join(o.unsupported, "; ")
	case strings.Contains(output, "executable file not found"):
		return "it runs a program that is not in the system's folders; for one below /usr, add --env PATH"
	case file != "" && !strings.HasPrefix(file, p.source.ModuleDir()+"/"):
		return "a file is missing, " + file + ": of the real files, it sees only its modules, and the system's programs and libraries"
	case noHost.MatchString(output):
		return "it needs another host: a test can reach only its own listeners"
	}
	return ""
}
