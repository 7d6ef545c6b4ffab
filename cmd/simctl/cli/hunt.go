package cli

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/doubt"
	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/shell"
	"distsim/scenarios"
)

const maxWorkers, maxDeclared = 1024, 10_000

// listedDeclared is how many runs with declared violations --json lists at least.
const listedDeclared = 10

// huntFlags are what a user says about a hunt.
type huntFlags struct {
	noFaults bool // only a project has it
	shard    hunt.Shard

	seeds    seedRange
	set      settings
	shape    shape
	test     string
	limit    time.Duration
	workers  int
	keep     bool
	seen     int
	out      string
	html     string
	resume   bool
	shrink   bool
	explains bool // the first failure
	json     bool
	blackBox bool
	chosen   bool // the user has named the seeds
	cpu      hunt.CPULimit

	xml   string
	junit *files.Out // of xml

	accept doubt.Accepted

	knownFile string
	known     hunt.Known // its entries
	planDir   string     // of the saved plans that run first; "": none

	oneSeed    bool // the user has named it with --seed
	skipsPlans bool // planDir only supplies the known causes

	counts func(property string) bool // whether a saved plan fails for it; nil: for all
}

// hunter carries out a hunt whose flags have been checked.
type hunter func(context.Context, *subject.Subject, *engine.Hunt, *huntFlags) error

func (a *app) hunt() *cobra.Command { return a.huntCommand(0, a.huntHere) }

func (a *app) huntCommand(needs subject.Feature, by hunter) *cobra.Command {
	f := &huntFlags{seeds: seedRange{from: 1, to: 1000}, workers: defaultWorkers(), shape: drawnShape}
	var noExplain bool
	cmd := &cobra.Command{
		Use:   "hunt SCENARIO | hunt FILE | hunt --test PACKAGE.TEST",
		Short: "Run many seeds in parallel until one fails",
		Long: `Run a range of seeds in parallel, and stop at the first unexpected violation. The lowest
failing seed is reported, regardless of timing, and each failing seed is saved as a plan.
Expected violations do not stop a hunt; --declared saves their plans too.

The first failure is shrunk for a few seconds, and the report has its outline. --no-explain
and --json leave that out. --shrink takes longer, and shrinks a run of every cause.

Each seed but 1 gets a randomized configuration (swarm testing): the numbers of servers and
clients, and options of the protocol. 'simctl list SCENARIO' shows the values. --set
fixes a parameter, and --shape default uses the defaults for all others.

--black-box counts only what needs no knowledge of the protocol's internals: the checkers,
the liveness check, hangs and panics. Violations of invariants are ignored, and faults
come from the scenario's fault model, never from its script. Expected violations are
allowed but not required. A replay of a saved plan shows the invariants too.

Ctrl-C reports the seeds run so far. An unfinished hunt keeps a journal in --out. After
Ctrl-C, a crash or a full disk, add --resume to the same command to continue; the result
is that of an uninterrupted hunt.

Failures are grouped by cause: the property with the anomaly, error, panic or wait that
violates it. --known names a file of causes that you accept, each with a reason. They are
counted, and neither stop nor fail the hunt. A hunt with --keep-going prints the lines
for that file. A known cause also hides other bugs with the same symptom.

A hunt that proves nothing does not pass: its report names the doubt, and --accept takes
that name.

--shrink and --html apply to the smallest failing run of each cause, for at most 20 causes.
They start when the hunt has ended, so --for and --cpu-time do not limit them.

--plans runs saved plans before the seeds, as regression tests. With --test, the default is
the test's folder in testdata/sim, except with --seed. --shard splits the seeds among CI jobs.

A plan file supplies the scenario and its parameters; each seed generates its own faults.

Measures are summarized over all runs. A duration or a count has one value per run;
samples are pooled. p50 and p99 are nearest ranks, exact for up to 262,144 distinct
values and at most 1/1024 too high beyond that. A run without a value counts as never,
which is longer than any duration. A ratio is the ratio of the sums.

Exit status: 0 PASS or FAIL (expected), 1 an unexpected violation or a missing
expected one, 2 an error of usage or of the test's set-up, 3 inconclusive, 130 interrupted.`,
		Example: `  simctl hunt raft --seeds 2000
  simctl hunt raft --seeds 8,9,19-20
  simctl hunt raft --for 10m --set nodes=7 -j 8
  simctl hunt --test ./store.TestRegister --seeds 5000
  simctl hunt raft --keep-going --shrink                  shrink a failure of each cause
  simctl hunt raft --keep-going --out found --json        save a plan of every failure
  simctl hunt raft --known known.txt                      fail only for a new cause
  simctl hunt even-cluster --declared 3 --out found       save plans of expected violations`,
		Args:              subjectArgs("scenario or plan file", &f.test),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.check(a, cmd); err != nil {
				return err
			}
			f.explains = !noExplain
			what := a.env.Ref(args, f.test)
			what.Set = scenarios.Values(f.set)
			what.Needs = needs | subject.BlackBox.If(f.blackBox)
			if !cmd.Flags().Changed("shape") && (what.File != "" || f.test != "") {
				f.shape = defaultShape
			}
			return a.huntFor(cmd.Context(), what, f, by)
		},
	}
	cmd.Flags().Var(&f.set, "set", "set a parameter; repeat for more ('simctl list SCENARIO' shows them)")
	cmd.Flags().Var(&f.shape, "shape", "parameters without --set: drawn (randomized per seed) or default; a plan file and --test use default")
	cmd.Flags().StringVar(&f.test, "test", "", testFlag)
	cmd.Flags().BoolVar(&f.blackBox, "black-box", false, "ignore invariants, and generate faults in place of the scenario's script")
	cmd.Flags().BoolVar(&noExplain, "no-explain", false, "report the first failure without shrinking and explaining it")
	f.addSweep(a, cmd)
	f.addOutput(cmd)
	return cmd
}

// addSweep adds the flags that say which seeds run, and how.
func (f *huntFlags) addSweep(a *app, cmd *cobra.Command) {
	f.seeds.addSeeds(cmd.Flags())
	addCPUTime(cmd.Flags(), &f.cpu.Time)
	cmd.Flags().DurationVar(&f.limit, "for", f.limit, "stop after this much time, such as 30s or 10m; without --seeds, start at seed 1")
	cmd.Flags().IntVarP(&f.workers, "jobs", "j", f.workers, "the number of parallel runs")
	cmd.Flags().Lookup("jobs").DefValue = "one per processor"
	cmd.Flags().BoolVar(&f.keep, "keep-going", false, "continue after a failing seed")
	cmd.Flags().BoolVar(&f.resume, "resume", false, "continue the same command after it was interrupted or killed")
	cmd.Flags().Var(&f.shard, "shard", "run every Nth seed from seed K on; 'simctl merge' adds up the reports of --json")
	cmd.Flags().StringVar(&f.planDir, "plans", "", "run the plans in this `DIR` first, and read its known.txt")
	a.addBudget(cmd)
}

func addCPUTime(flags *pflag.FlagSet, limit *time.Duration) {
	flags.DurationVar(limit, "cpu-time", 0, "start no seed after the seeds have taken this much CPU time; without --seeds, start at seed 1")
}

func checkCPUTime(changed func(flag string) bool, limit time.Duration) error {
	if changed("cpu-time") && limit <= 0 {
		return fmt.Errorf("--cpu-time %v: want a positive duration, such as 30s", limit)
	}
	return nil
}

// addOutput adds the flags that say what becomes of the results.
func (f *huntFlags) addOutput(cmd *cobra.Command) {
	cmd.Flags().IntVar(&f.seen, "declared", 0, "also write plans of the first `N` seeds with expected violations")
	cmd.Flags().StringVar(&f.html, "html", "", "write an HTML report of one run per cause into this `DIR`, and an index.html")
	cmd.Flags().BoolVar(&f.shrink, "shrink", false, "shrink one run per cause, and write it as SCENARIO-SEED-small.yaml")
	f.addResults(cmd)
}

// addResults adds those of them that every hunt has.
func (f *huntFlags) addResults(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&f.out, "out", "o", "failures", "write plans into this `DIR`, named SCENARIO-SEED.yaml unless another run has that name")
	cmd.Flags().StringVar(&f.knownFile, "known", "", "count the failures whose causes this `FILE` lists, and do not fail for them")
	acceptFlag(cmd, &f.accept)
	cmd.Flags().StringVar(&f.xml, "junit", "", "write JUnit XML to `FILE`")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
}

func (f *huntFlags) checkDirs() error {
	return cmp.Or(checkDir("--out", f.out), checkPagesDir(f.html))
}

// checkPagesDir is checkDir for --html, which also writes an index.
func checkPagesDir(dir string) error {
	if err := checkDir("--html", dir); err != nil || dir == "" {
		return err
	}
	if err := failure.PageKind.Check(filepath.Join(dir, failure.Index)); err != nil {
		return in("--html", err)
	}
	return nil
}

// checkDir fails if the folder of a flag cannot take files; "" is none.
func checkDir(flag, dir string) error {
	if dir == "" {
		return nil
	}
	if dir == standardOutput {
		return fmt.Errorf("%s: want a directory, since standard output cannot take several files", flag)
	}
	if err := files.CheckDir(dir); err != nil {
		return in(flag, err)
	}
	return nil
}

// defaultWorkers is one world per processor.
func defaultWorkers() int { return runtime.GOMAXPROCS(0) }

func (f *huntFlags) check(a *app, cmd *cobra.Command) (err error) {
	changed := cmd.Flags().Changed
	switch {
	case f.workers < 1 || f.workers > maxWorkers:
		return fmt.Errorf("-j %d: want 1 to %d parallel runs", f.workers, maxWorkers)
	case changed("for") && f.limit <= 0:
		return fmt.Errorf("--for %v: want a positive duration, such as 30s", f.limit)
	case f.seen < 0 || f.seen > maxDeclared:
		return fmt.Errorf("--declared %d: want 0 to %d plans", f.seen, maxDeclared)
	case f.test != "" && changed("shape"):
		return errors.New("--shape applies to scenarios only: a go test has one configuration; omit --shape")
	case f.test != "" && f.blackBox:
		return errors.New("--black-box applies to scenarios only; to hunt a go test without its invariants, remove them from the test")
	case f.out == "":
		return errors.New("--out: want a directory, such as failures")
	case changed("html") && f.html == "":
		return errors.New("--html: want a directory, such as found")
	case changed("known") && f.knownFile == "":
		return errors.New("--known: want a file, such as known.txt")
	}
	f.oneSeed = changed("seed")
	f.chosen, err = chosenSeeds(changed)
	if err := cmp.Or(err, checkCPUTime(changed, f.cpu.Time)); err != nil {
		return err
	}
	if (changed("for") || changed("cpu-time")) && !f.chosen {
		f.seeds = seedRange{from: 1, to: math.MaxUint64, open: true}
	}
	if f.junit, err = a.openSide("--junit", "sim.xml", f.xml, junitKind, f.json, changed("junit")); err != nil {
		return err
	}
	return f.readKnown()
}

// huntFor is the command.
func (a *app) huntFor(ctx context.Context, what subject.Ref, f *huntFlags, by hunter) error {
	p, err := a.env.Open(ctx, what)
	if err != nil {
		return err
	}
	set, mayDraw := p.HuntParams(what.Set)
	f.set = settings(set)
	if !mayDraw {
		f.shape = defaultShape
	}
	if _, err := p.Scenario.Resolve(f.set); err != nil && len(what.Set) == 0 {
		return p.Blame(err)
	} else if err != nil {
		return fmt.Errorf("--set: %w", err)
	}
	if err := cmp.Or(f.checkDirs(), f.keepToShard()); err != nil {
		return err
	}
	if f.test != "" {
		if err := f.useDefaultPlans(p.Subject); err != nil {
			return err
		}
	}
	return by(ctx, p.Subject, f.hunt(p.Subject), f)
}

func (f *huntFlags) hunt(s *subject.Subject) *engine.Hunt {
	return &engine.Hunt{Scenario: s.Scenario.Accepting(f.accept), Params: f.set, From: f.seeds.from, To: f.seeds.to, For: f.limit,
		Workers: f.workers, Keep: f.keep, Declared: max(f.seen, listedDeclared), Drawn: f.shape == drawnShape, BlackBox: f.blackBox}
}

// huntHere hunts in this process, with a journal.
func (a *app) huntHere(ctx context.Context, s *subject.Subject, h *engine.Hunt, f *huntFlags) error {
	plans := f.finds(s, h)
	rep, end, err := a.runHunt(ctx, plans, f)
	if err != nil {
		return err
	}
	return a.reportHunt(ctx, plans, rep, f, end)
}

// runHunt runs the saved plans and the seeds. end is to be told whether something is left to resume.
func (a *app) runHunt(ctx context.Context, plans *failure.Finds, f *huntFlags) (rep *engine.HuntReport, end func(unfinished bool), err error) {
	s, h, identity := plans.Subject, plans.Hunt, f.identity(a, plans.Subject)
	h.Simctl = hunt.Options{CPU: f.cpu, Meter: a.env.Meter, NoFaults: f.noFaults, Counts: f.counts, Notef: a.env.Notef, Gaps: f.seeds.gaps, Shard: f.shard, OnlyMatrix: f.shard.IsValid() && f.cpu.Default}
	if f.resume {
		h.Simctl.Check = func() error { return plans.CheckTimeLeft(identity) }
	}
	if err = a.tryPlans(ctx, plans, f); err == nil {
		rep, err = h.Prepare(ctx, s.Label, h.Simctl)
	}
	if rep != nil || err != nil {
		return rep, func(bool) {}, err
	}
	h.Every = journalEvery
	h.Simctl.Prepared = hunt.Spent{CPU: hunt.CPUTime() - a.beganCPU, Wall: time.Since(a.began)}
	if end, err = plans.OpenJournal(identity, f.resume); err != nil {
		return nil, nil, err
	}
	if rep, err = a.sweep(ctx, s, h, f); err != nil {
		end(true)
	}
	return rep, end, err
}

// reportHunt does what the flags say with the failures, and prints the report.
func (a *app) reportHunt(ctx context.Context, plans *failure.Finds, rep *engine.HuntReport, f *huntFlags, end func(unfinished bool)) error {
	f.nameShard(plans.Subject, rep)
	var failed error
	if err := plans.Finish(rep); err != nil {
		failed = in("--out", err)
	}
	f.shrink = f.shrink && !nothingToShrink(rep)
	var pages []failure.Entry
	if f.shrink || f.html != "" {
		var err error
		pages, err = a.processFinds(ctx, plans, rep, f)
		failed = cmp.Or(failed, err)
	}
	explained := a.explainFirst(ctx, plans, rep, f)
	v := huntVerdict(rep, plans.Hunt.Conclude(rep))
	test, undescribed := a.describeTest(plans, rep, f)
	failed = cmp.Or(failed, undescribed, a.writeJUnit(plans.Subject, rep, v, test, f), writeIndex(plans.Subject.Title, rep, v, pages, f))
	err := a.conclude(plans.Subject.Label, v, f.json, rep, func() { a.showHunt(rep, v, test, explained, f) })
	end(rep.Interrupted || len(rep.Stuck) > 0 || failed != nil || a.out.flush() != nil)
	return cmp.Or(failed, err)
}

func (a *app) sweep(ctx context.Context, s *subject.Subject, h *engine.Hunt, f *huntFlags) (*engine.HuntReport, error) {
	step := f.shard.Step()
	total := (f.seeds.count() + step - 1) / step
	if f.cpu.Default {
		total = 0
	}
	bar := a.progress(s.Verb+" "+s.Label, "seed", total)
	a.signals.graceful.Store(true)
	also := h.Progress
	h.Progress = func(done uint64) {
		if bar.update(done); also != nil {
			also(done)
		}
	}
	rep, err := h.Run(ctx)
	bar.stop()
	if err != nil {
		return nil, err
	}
	if f.seeds.open {
		rep.To = nil
	}
	all := rep.Ran > 0 && f.seeds.gaps.Index(h.From, h.To)/step == rep.Ran-1 && len(rep.Coverage.Partial) == 0
	cutShort := !all && (f.keep || len(rep.Failures) == 0)
	rep.Interrupted = rep.Interrupted || ctx.Err() != nil && cutShort
	return rep, nil
}

// journalEvery is Hunt.Every.
var journalEvery time.Duration

// identity is the command of a hunt without what does not matter to its outcome.
func (f *huntFlags) identity(a *app, s *subject.Subject) string {
	words, parameters := s.HuntArgs(scenarios.Values(f.set), f.shape == drawnShape)
	if !f.seeds.open && !f.cpu.Default {
		words = append(words, f.seeds.flag()...)
	}
	words = append(words, parameters...)
	if f.blackBox {
		words = append(words, "--black-box")
	}
	if f.shard.IsValid() {
		words = append(words, "--shard", f.shard.String())
	}
	if f.keep {
		words = append(words, "--keep-going")
	}
	if f.knownFile != "" {
		words = append(words, "--known", f.knownFile)
	}
	for _, name := range f.accept {
		words = append(words, "--accept", name)
	}
	if f.seen > 0 {
		words = append(words, "--declared", strconv.Itoa(f.seen))
	}
	if a.env.Budget > 0 {
		words = append(words, "--budget", fmt.Sprint(int64(a.env.Budget)))
	}
	return shell.Join(words...)
}

// nameShard lets merge refuse the shards of different hunts. Those of a project are compared by their servers and cells.
func (f *huntFlags) nameShard(s *subject.Subject, rep *engine.HuntReport) {
	if len(rep.Shards) > 0 && s.Project == nil {
		words, parameters := s.HuntArgs(scenarios.Values(f.set), f.shape == drawnShape)
		rep.Shards[0].Hunt = fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, words, parameters, f.blackBox)))
		if _, ok := scenarios.Find(s.Env.Known, rep.Scenario); ok && len(rep.Seen) > 0 {
			rep.Shards[0].Replay = rep.Seen[0].Replay
		}
	}
}

// finds lets a hunt write the plans of its failures as it finds them.
func (f *huntFlags) finds(s *subject.Subject, h *engine.Hunt) *failure.Finds {
	plans := &failure.Finds{Subject: s, Hunt: h, Dir: f.out, HTML: f.html, Declared: f.seen, Announce: s.Project != nil}
	h.Found = plans.Found
	return plans
}

// processFinds carries out --shrink, and writes the reports of --html.
func (a *app) processFinds(ctx context.Context, plans *failure.Finds, rep *engine.HuntReport, f *huntFlags) ([]failure.Entry, error) {
	label, unit := "pages", "run"
	if f.shrink {
		label, unit = "shrink "+plans.Subject.Label, "plan"
	}
	if rep.Test != nil && len(rep.Failures) > 0 && f.shrink {
		a.env.Notef("shrinking; with real programs that can take a few minutes, and Ctrl-C ends it early")
	}
	bar := a.progress(label, unit, uint64(len(plans.Selected(rep))))
	defer bar.stop()
	return plans.ProcessAll(ctx, rep, f.shrink, f.workers, bar.update)
}

// writeIndex writes the first page of --html, with the verdict and the reports.
func writeIndex(title string, rep *engine.HuntReport, v verdict, pages []failure.Entry, f *huntFlags) error {
	if f.html == "" {
		return nil
	}
	notes := standingDoubts(rep)
	if len(pages) == 0 {
		notes = slices.Concat(notes, planFindings(rep), huntFindings(rep, v.word(), true))
	} else if which := failure.Selection(rep); which != "" {
		notes = append(notes, "Of the failures, this page has only "+which+".")
	}
	if err := failure.WriteIndex(f.html, title+": "+v.headline(), notes, rep.Coverage.Matrix, pages); err != nil {
		return in("--html", err)
	}
	return nil
}

// keepToShard lets the seeds begin with the first of the shard.
func (f *huntFlags) keepToShard() error {
	if f.shard.IsValid() && f.seeds.gaps != nil {
		return errors.New("--shard splits a range of seeds, but --seeds is a list; omit one")
	}
	first := f.shard.First(f.seeds.from)
	if first < f.seeds.from || first > f.seeds.to && f.chosen {
		return fmt.Errorf("--shard %v has none of %s; name more seeds, or use fewer shards", f.shard, f.seeds.heading())
	}
	f.seeds.from = first
	return nil
}
