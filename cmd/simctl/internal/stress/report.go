package stress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"distsim/cmd/simctl/internal/stress/cluster"
	"distsim/internal/doubt"
	"distsim/internal/resources/hanglimit"
)

// Version is that of the JSON form of a Report.
const Version = 1

// The results of a test.
const (
	Pass         = "pass"
	Fail         = "fail"
	OverTime     = "error" // it fails only because a step has reached its limit of time
	Skip         = "skip"
	Unsupported  = "unsupported"  // it fails on every seed, because it needs more time or something that a guest lacks
	Inconclusive = "inconclusive" // it fails, but the simulator may be the cause
	NotRun       = "not_run"
)

// A Report is the result of a sweep, or of one run.
type Report struct {
	Version     int          `json:"version"`
	Package     string       `json:"package"`
	From        uint64       `json:"from"`
	To          *uint64      `json:"to"`              // null: the range has no end
	Seeds       string       `json:"seeds,omitempty"` // the list, if it has gaps
	Runs        uint64       `json:"runs"`
	Further     FurtherRuns  `json:"further_runs"`
	Tests       []TestReport `json:"tests"`
	Interrupted bool         `json:"interrupted"`
	WallNS      int64        `json:"wall_ns"`
	Error       string       `json:"error,omitempty"` // why the package cannot run

	Doubts doubt.Verdict `json:"doubts,omitzero"` // which the caller fills in, if this is the only package
}

// A TestReport is about the seeds of one test, which are the first Runs of the range.
type TestReport struct {
	Name     string    `json:"name"`
	Result   string    `json:"result"`
	Tier     string    `json:"tier,omitempty"` // see Test.Tier
	Runs     uint64    `json:"runs"`
	Failed   uint64    `json:"failed"`
	Reason   string    `json:"reason,omitempty"` // why it was not judged, or got no more seeds
	Failures []Failure `json:"failures"`
	Unset    []string  `json:"unset_env,omitempty"` // the variables that a skipped test has read and not got
	Notes    []string  `json:"notes,omitempty"`     // what is no failure, such as idle goroutines or a check that was off

	OnlyLeaks bool        `json:"only_leaks,omitempty"` // it fails only for goroutines that it leaves after passing
	Tolerated []Tolerated `json:"tolerated,omitempty"`

	// The fields above cover the subtests too. Here each has a report of its own, with its full name.
	Subtests []TestReport `json:"subtests,omitempty"`
	Itself   *TestReport  `json:"-"` // the test without them; nil if that is the same

	Output []string      `json:"-"` // of the first seed
	Took   time.Duration `json:"-"` // by all seeds

	skippedChecks doubt.List // see tally.alwaysSkipped
}

// A Failure is the seeds that fail in the same way.
type Failure struct {
	Subtest string   `json:"subtest,omitempty"` // its full name
	Kind    string   `json:"kind"`
	Summary string   `json:"summary"`
	Count   uint64   `json:"count"`
	Seeds   []uint64 `json:"seeds"` // the lowest 100
	Example Example  `json:"example"`

	Diverges bool `json:"diverges,omitempty"` // a second run of the example had another hash

	Computing string `json:"computing,omitempty"` // says so if it occurs only because computing takes no virtual time

	OtherMessages []Message `json:"other_messages,omitempty"` // a few, of seeds that fail at the same line
	NativeOutput  []string  `json:"native_output,omitempty"`  // of the test on the real machine, if it fails there too
	SameAs        string    `json:"same_as,omitempty"`        // the first test that fails for the same cause; only its example is shrunk
	Alike         []string  `json:"-"`                        // in that one: the others
}

// An Example is one run of a failure. Shrinking may have changed its seed.
type Example struct {
	Seed    uint64   `json:"seed"`
	Tier    string   `json:"tier,omitempty"`    // see Test.Tier
	Lines   []string `json:"stall_lines"`       // null: the seed's own sample
	StallNS int64    `json:"stall_ns"`          // as Stalls.Longest
	LateNS  int64    `json:"late_ns,omitempty"` // the most by which a sleep ends late
	Hash    string   `json:"hash"`
	Output  []string `json:"output"`
	Stack   string   `json:"stack,omitempty"`
	Replay  string   `json:"replay"` // a command, which the caller fills in

	Prints     string `json:"prints"`                // PrintsFree or PrintsStall
	PrintLimit bool   `json:"print_limit,omitempty"` // it has printed so fast that later prints were not free
	Schedule   string `json:"schedule,omitempty"`    // a hash of the order of goroutines, which free prints do not change

	Interleaving []Step   `json:"interleaving,omitempty"`
	ServerErrors []string `json:"server_errors,omitempty"`

	Cluster *cluster.Report `json:"cluster,omitempty"`
	Servers *cluster.Run    `json:"-"` // all that it is made from

	Test Test `json:"-"`
}

// Count is how many tests have a result.
func (r *Report) Count(result string) int { return count(r.Tests, result) }

// IsOverTime reports whether it says only that a step has reached its limit of time.
func (f Failure) IsOverTime() bool { return hanglimit.Reached(f.Kind, f.Summary) }

// setTimeApart gives a test and its parts the result OverTime if they have no other kind of failure.
func (r *TestReport) setTimeApart() {
	isViolation := func(f Failure) bool { return !f.IsOverTime() }
	switch i := slices.IndexFunc(r.Failures, isViolation); {
	case r.Result != Fail || len(r.Failures) == 0:
	case i < 0:
		r.Result = OverTime
	default: // the first failure stands for the test
		r.Failures = slices.Concat(r.Failures[i:i+1], r.Failures[:i], r.Failures[i+1:])
	}
	if r.Itself != nil {
		r.Itself.setTimeApart()
	}
	for i := range r.Subtests {
		r.Subtests[i].setTimeApart()
	}
}

// UnsupportedSubtests counts those of the tests that have passed.
func (r *Report) UnsupportedSubtests() (n int) {
	for _, t := range r.Tests {
		if t.Result == Pass {
			n += count(t.Subtests, Unsupported)
		}
	}
	return n
}

func count(tests []TestReport, result string) (n int) {
	for _, t := range tests {
		if t.Result == result {
			n++
		}
	}
	return n
}

func (s *Sweep) reports(ctx context.Context, tallies []*tally, took time.Duration) (all []*Report, err error) {
	for _, p := range s.Packages {
		to := s.LastSeed(p)
		r := &Report{Version: Version, Package: p.ImportPath, From: s.From, To: &to, Tests: []TestReport{}, Interrupted: ctx.Err() != nil, WallNS: int64(took)}
		if s.Gaps != nil {
			r.Seeds = s.Gaps.Text(s.From, to)
		}
		for _, t := range tallies {
			if t.pkg == p {
				r.Runs, r.Tests = r.Runs+t.runs, append(r.Tests, t.reports(s.Stalls)...)
			}
		}
		for i, t := range r.Tests {
			if t.Result == Skip && ctx.Err() == nil && err == nil {
				r.Tests[i].Unset, err = p.unset(Test{Name: t.Name, Subtests: p.Tests[0].Subtests, traced: t.Tier == TierNative}, s.From)
			}
		}
		if err = s.drop(p, err); p.Broken() {
			r.Error = p.Err.Error()
		}
		r.Further = p.furtherRuns(r.Runs)
		all = append(all, r)
	}
	return all, err
}

// ReportOf is the report of a single run.
func (p *Package) ReportOf(o *Outcome, s Stalls) *Report {
	t := newTally(o.Test, nil)
	t.output = o.Output
	t.add(o)
	return &Report{Version: Version, Package: p.ImportPath, From: o.Seed, To: &o.Seed, Runs: 1, Further: p.furtherRuns(1), Tests: t.reports(s)}
}

func (t *tally) reports(s Stalls) []TestReport {
	all := t.testReports(s)
	for i := range all {
		all[i].setTimeApart()
	}
	return all
}

func (t *tally) testReports(s Stalls) []TestReport {
	test := t.report(s)
	test.Tolerated, test.skippedChecks = t.reportTolerated(s), t.alwaysSkipped()
	if t.members != "" {
		return t.split(test, s)
	}
	for _, x := range t.all()[1:] {
		test.Subtests = append(test.Subtests, x.report(s))
	}
	if test.Subtests != nil {
		test.addSubtests(t)
	}
	test.setLeaksApart()
	return []TestReport{test}
}

func (t *tally) report(s Stalls) TestReport {
	test := TestReport{Name: cmp.Or(t.subtest, t.Name), Runs: t.runs, Failed: t.failed, Failures: []Failure{}, Notes: t.allNotes(), Output: t.output, Took: t.took}
	test.Result, test.Reason = t.result()
	test.Tier = t.Tier()
	if t.traced && t.subtest == "" {
		test.Notes = append(slices.Clip(test.Notes), "it ran as "+NativeLimits)
	}
	for _, g := range t.sorted() {
		o := g.example
		test.Failures = append(test.Failures, Failure{
			Subtest: t.subtest, Kind: o.Kind, Summary: o.Summary, Count: g.count, Seeds: g.seeds, Example: s.Example(o),
			Diverges: g.diverges, Computing: g.computing, OtherMessages: g.otherMessages(), NativeOutput: g.native, SameAs: g.sameAs, Alike: g.alike,
		})
	}
	return test
}

// addSubtests makes the report of a test cover its subtests. One that is unsupported does not keep it from passing,
// unless no other passes.
func (r *TestReport) addSubtests(t *tally) {
	itself := *r
	itself.Subtests = nil
	r.Itself = &itself
	all := slices.Concat([]TestReport{itself}, r.Subtests)
	switch {
	case count(all, Fail) > 0:
		r.Result = Fail
	case count(all, Inconclusive) > 0, t.givenUp != "":
		r.Result = Inconclusive
	case count(all, Unsupported) > 0 && count(r.Subtests, Pass) == 0:
		r.Result = Unsupported
	}
	r.Failures, r.Failed = []Failure{}, 0
	for _, x := range all {
		if x.Result == r.Result && x.Failed > 0 {
			r.Failures, r.Failed = append(r.Failures, x.Failures...), max(r.Failed, x.Failed, t.anyFailed)
			r.Runs, r.Reason = max(r.Runs, x.Runs), cmp.Or(r.Reason, x.Reason)
		}
	}
	if t.givenUp != "" {
		r.Reason, r.Notes = t.givenUp, append(r.Notes, t.givenUp)
	}
}

// Parts lists the reports that have results of their own: that of the test itself, and those of its subtests.
func (r *TestReport) Parts() []TestReport {
	return slices.Concat([]TestReport{*cmp.Or(r.Itself, r)}, r.Subtests)
}

func (t *tally) result() (result, reason string) {
	switch why := t.computingDoubt(); {
	case why != "":
		return Inconclusive, why
	case t.settled != "":
		return t.verdict, t.settled
	case t.failed > 0:
		return Fail, ""
	case t.runs == 0:
		return NotRun, ""
	case t.skipped+t.unmatched == t.runs:
		return Skip, ""
	}
	return Pass, ""
}

// Example describes a run that these stalls have led to.
func (s Stalls) Example(o *Outcome) Example {
	e := Example{
		Test: o.Test, Seed: o.Seed, Lines: append([]string{}, o.Stall.Lines...), StallNS: int64(o.Stall.By),
		Hash: fmt.Sprintf("%016x", o.Hash), Output: append([]string{}, o.Output...), Stack: o.Stack,
		Prints: o.prints(), PrintLimit: o.summary.Exhausted, Schedule: o.Schedule,
		LateNS: int64(o.Late), Interleaving: o.Interleaving, ServerErrors: o.ServerErrors,
	}
	e.Tier = o.Test.Tier()
	if o.servers != nil {
		e.Cluster, e.Servers = o.servers.Report(), o.servers
	}
	if o.Stall.OneIn > 0 {
		e.Lines, e.StallNS = nil, int64(s.Longest)
	}
	return e
}
