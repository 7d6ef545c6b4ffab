//go:build !js

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/internal/doubt"
	"distsim/internal/files"
	"distsim/internal/text/english"
	"distsim/internal/text/shell"
)

const (
	defaultStall, maxStall = 5 * time.Millisecond, time.Hour
	maxTestTimeout         = 1000 * time.Hour
)

// stressFlags are what a user says about a stress run.
type stressFlags struct {
	env            []string // as a replay passes them
	asksForSecrets string   // see askForSecrets

	gotest.Line
	opt     stress.Options
	run     string
	seeds   seedRange
	seed    seedValue
	limit   time.Duration
	cpuTime time.Duration
	workers int
	at      string
	late    time.Duration
	debug   bool
	json    bool
	verbose bool
	xml     string
	html    string
	servers stress.ServerFlags

	schedule string // that a replay should have
	accepted doubt.Accepted

	filter stress.Filter // of run
	stalls stress.Stalls // of --stall and at
	junit  *files.Out    // of xml
	page   *files.Out    // of html
	set    *pflag.FlagSet
	notes  io.Writer // for progress
}

const stressHelp = `Build the existing tests of packages as guests, and run each top-level test with many seeds,
in virtual time. The seed decides the order of goroutines, the choices of select, and where
goroutines stall: at locks, channels, atomic operations and go statements, for at most --stall.
The goroutines that a test leaves run on, and fail it if they panic, deadlock, race or leak.
In a course lab, whose tests import labrpc, such a leak or deadlock only gets a note.
Each subtest has a result of its own; one that fails on every seed is then left out.

The command line is that of go test: package patterns (default .), flags with one dash or two,
also from GOFLAGS, and the test's own flags after -args or --. A flag of go test that is not
listed below is an error. Only for json do the dashes matter: -json prints the events of
go test -json, for tools such as gotestsum, and --json prints one document.

Failing seeds are grouped by failure. Each failure is shrunk to as few stalls as possible,
and printed with the test's output, the stacks, the interleaving and a command that replays it
exactly. --for limits only the seeds, not the build, shrinking or the check of a test that
fails on every seed.

A failing seed still fails after you add prints or turn on a log, and its replay says whether
the schedule is still the same. With --seed and either --stall-at or --late, --prints defaults
to stall, and the other flags as in earlier releases, so that their replay commands give their runs.

Each run is a new process with a simulated disk and network. It sees copies of the files of its
Go modules, and no other real file or variable, except --env.
A test that fails on every seed is unsupported, which is not a failure, only if the cause is
known: it needs a longer --timeout, or something that a guest lacks. If there is only a hint of
that, or if it hangs, it is inconclusive. So is a test that reruns show to fail only because
computing takes no virtual time.

No test runs outside the simulator unless you give --real-machine. Then a test that fails on
every seed is also run with go test, except in a course lab, and is a failure if it fails there
too. That run can change your files. It gets a minute, unless you give --timeout, --count or
--shuffle.

With --with, each run also gets a fresh copy of the installed PostgreSQL or Redis on localhost,
and variables such as PGHOST, DATABASE_URL and REDIS_URL. go test is then never run, so a test
that fails on every seed is inconclusive. Nor is go test run for a test that has tried to
reach another host, or a port on which nothing simulated listens.

A test that needs child processes or cgo runs as a native program in the simulator, on
linux/amd64. That explores fewer schedules: it has no stalls, leak check or interleaving.
Such a test also sees the system's programs and libraries, and is never run with go test.

It needs linux/amd64 or linux/arm64, and the go command. The first build
compiles the standard library, so it is slower than later ones.

Exit status: 0 no test failed, 1 a test failed, 2 usage or build error, 3 a test is
inconclusive, none passed, --for ended before each test had a seed, or something that
--run, --leaks or --state names was not tested, 130 interrupted.`

func (a *app) stress() *cobra.Command {
	f := &stressFlags{seeds: seedRange{from: 1, to: 100}}
	cmd := &cobra.Command{
		Use:   "stress [PACKAGES]",
		Short: "Run a package's existing tests with many seeds, to make a flaky one fail",
		Long:  stressHelp,
		Example: `  simctl stress ./store
  simctl stress ./store --run TestClose --seeds 1-5000
  simctl stress -race -short ./... --for 10m --junit stress.xml
  simctl stress ./store --for 10m --json
  simctl stress ./store --with redis --with postgres://app@localhost/shop --schema migrations
  simctl stress ./store --run '^TestClose$' --seed 17 --stall-at store.go:41 --prints free --debug`,
		DisableFlagParsing: true,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if f.Line, err = gotest.Parse(f.set, args); err != nil {
				return flagError(cmd, err)
			}
			if f.set.Changed("help") {
				return cmd.Help()
			}
			if err := f.TakeGOFLAGS(cmd.Context(), f.set); err != nil {
				return err
			}
			if err := f.check(f.set.Changed); err != nil {
				return err
			}
			if f.junit, err = a.openSide("--junit", "stress.xml", f.xml, junitKind, f.json || f.Events, f.set.Changed("junit")); err != nil {
				return err
			}
			f.page, err = a.openSide("--html", "run.html", f.html, failure.PageKind, f.json || f.Events, f.set.Changed("html"))
			if err != nil {
				return err
			}
			return a.stressPackages(cmd.Context(), f)
		},
	}
	f.add(cmd)
	return cmd
}

func (f *stressFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	f.set = flags
	flags.StringVar(&f.opt.Skip, "skip", "", "leave out the tests that match this `REGEX`")
	flags.BoolVar(&f.opt.Race, "race", false, "build with the race detector")
	flags.StringVar(&f.opt.Tags, "tags", "", "build with these `TAGS`, separated by commas")
	flags.BoolVar(&f.opt.Short, "short", false, "make testing.Short report true")
	flags.BoolVar(&f.opt.FailFast, "failfast", false, "start no more seeds once a test is known to fail")
	flags.IntVar(&f.opt.Count, "count", 1, "above 1, each seed runs a package's tests `N` times in one process")
	flags.StringVar(&f.opt.Shuffle, "shuffle", "off", "run a package's tests in one process, in this `ORDER`: on (the seed's), or a number")
	flags.StringArrayVar(&f.env, "env", nil, "pass the variable `NAME[=VALUE]` to the tests; can be repeated")
	flags.StringArrayVar(&f.servers.With, "with", nil, "give each run a fresh `SERVER` on localhost: postgres, redis, or a URL with a user, port and database; can be repeated")
	flags.StringArrayVar(&f.servers.Schema, "schema", nil, "load the SQL file or folder at `PATH` into each database of --with postgres; can be repeated")
	flags.StringVar(&f.servers.Locale, "locale", "", "the locale of --with postgres: a `NAME` such as sv-SE, or C (default: "+stress.DefaultLocale+")")
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "list every test, with the output of its first seed")
	flags.StringVar(&f.xml, "junit", "", "write JUnit XML to `FILE`")
	flags.StringVar(&f.opt.Server, "server", "", "report the fields and RPCs of each value of `TYPE[:FIELD]`, named by that field; or none (default: the Raft of a course lab)")
	flags.StringVar(&f.opt.RPC, "rpc", "", "with --server: the `FUNCTIONS` that send an RPC, such as call or Client.Call (default: those of labrpc or net/rpc)")
	flags.StringArrayVar(&f.opt.State, "state", nil, "in a course lab, show a field to Raft's invariants, as `NAME=FIELD`; repeat it for vote, log, commit, snapshot and snapshotTerm")
	flags.BoolVar(&f.opt.RealMachine, "real-machine", false, "also run a test that fails on every seed with go test, where it can change real files")
	flags.BoolVar(&f.opt.Unpaced, "unpaced", false, "let the clerks and RPCs of a course lab run as fast as they can, which can take hours")
	flags.StringVar(&f.html, "html", "", "write the servers of the run, or of the first failure, to `FILE` as an HTML report with a player")
	flags.StringVar(&f.run, "run", "", "only the tests that match this `REGEX`, as in go test")
	flags.Var(&f.seeds, "seeds", "the seeds to run for each test, such as 500, 1-500 or 8,9,19-20; a course lab gets at most 1-8 without this flag")
	flags.DurationVar(&f.limit, "for", 0, "stop after this much time, such as 30s or 10m; without --seeds, start at seed 1")
	addCPUTime(flags, &f.cpuTime)
	flags.IntVarP(&f.workers, "jobs", "j", defaultWorkers(), "the number of parallel runs")
	flags.Lookup("jobs").DefValue = "one per processor"
	flags.DurationVar(&f.opt.Timeout, "timeout", stress.DefaultTimeout, "fail a test that has not ended after this much virtual time")
	flags.DurationVar(&f.stalls.Longest, "stall", defaultStall, "the longest delay of a goroutine; with 0s a stall only lets others run first")
	flags.StringVar(&f.at, "stall-at", "", "stall at these `LINES` only, such as store.go:41,store.go:57, or none (default: a sample for each seed)")
	flags.DurationVar(&f.late, "late", 0, "end each sleep up to this much late, as on a busy machine (default: --stall, on one seed in eight)")
	flags.StringVar(&f.opt.Leaks, "leaks", stress.LeaksOn, "which leaked goroutines fail a test, as a `MODE`: on (not those that are always left idle), all, or off (nothing runs after the test); a course lab only gets notes without this flag")
	flags.StringVar(&f.opt.Tier, "tier", stress.TierAuto, "the `TIER` of the tests: guest, native (explores fewer schedules), or auto (native for child processes and cgo)")
	flags.StringVar(&f.stalls.Prints, "prints", "", "how prints affect the schedule, as a `MODE`: free (not at all), or stall (like other locks and writes) (default: free, and some seeds again with stall)")
	flags.StringVar(&f.schedule, "schedule", "", "with --seed, say whether the order of goroutines still has this `HASH`")
	flags.Var(&f.seed, "seed", "run one test once with this seed, and print all its output")
	flags.BoolVar(&f.debug, "debug", false, "with --seed, run the test under Delve (dlv)")
	flags.BoolVar(&f.json, "json", false, "print one JSON document; -json, with one dash, prints the events of go test")
	acceptFlag(cmd, &f.accepted)
}

func (f *stressFlags) check(changed func(string) bool) (err error) {
	switch {
	case f.workers < 1 || f.workers > maxWorkers:
		return fmt.Errorf("-j %d: want 1 to %d parallel runs", f.workers, maxWorkers)
	case changed("for") && f.limit <= 0:
		return fmt.Errorf("--for %v: want a positive duration, such as 30s", f.limit)
	case checkCPUTime(changed, f.cpuTime) != nil:
		return checkCPUTime(changed, f.cpuTime)
	case f.opt.Timeout <= 0 || f.opt.Timeout > maxTestTimeout:
		return fmt.Errorf("--timeout %v: want a positive duration of at most 1000h, such as 10m", f.opt.Timeout)
	case f.stalls.Longest < 0 || f.stalls.Longest > maxStall:
		return fmt.Errorf("--stall %v: want 0s to 1h, such as 20ms", f.stalls.Longest)
	case f.late < 0 || f.late > maxStall:
		return fmt.Errorf("--late %v: want 0s to 1h, such as 5ms", f.late)
	case changed("seed") && (changed("seeds") || changed("for")):
		return errors.New("--seed runs one seed; omit --seeds and --for")
	case changed("seed") && changed("cpu-time"):
		return errors.New("--seed runs one seed; omit --cpu-time")
	case f.opt.Count < 1:
		return fmt.Errorf("--count %d: want at least 1", f.opt.Count)
	case f.json && f.Events:
		return errors.New("-json prints events, and --json one document; omit one of them")
	case f.debug && (!changed("seed") || f.json || f.Events):
		return errors.New("--debug needs --seed, and no --json; add it to the replay command of a failure")
	}
	if (changed("for") || changed("cpu-time")) && !changed("seeds") {
		f.seeds = seedRange{from: 1, to: math.MaxUint64, open: true}
	}
	if f.filter, err = stress.ParseFilter(f.run); err != nil {
		return in("--run", err)
	}
	if !changed("timeout") && !f.opt.Shares() { // a process of many tests may need all that time in any run
		f.opt.Timeout = 0
	}
	if !changed("leaks") {
		f.opt.Leaks = ""
	}
	if changed("late") {
		f.stalls.Late = &f.late
	}
	if f.at == "none" {
		f.stalls.Lines = []string{}
	} else if changed("stall-at") {
		f.stalls.Lines = strings.Split(f.at, ",")
	}
	if err := f.stalls.Check(); err != nil {
		return in("--stall-at", err)
	}
	if err := f.checkPrints(changed); err != nil {
		return err
	}
	if err := f.resolveEnv(); err != nil {
		return err
	}
	if err := f.checkTier(f.opt.Tier); err != nil {
		return err
	}
	f.opt.Args, f.opt.NamesSites = f.Args, f.stalls.NamesByText()
	if err := f.opt.Check(); err != nil {
		return err
	}
	f.opt.Servers, err = stress.PrepareServers(f.servers)
	return err
}

func (f *stressFlags) title() string { return strings.Join(f.Patterns, " ") }

func (a *app) stressPackages(ctx context.Context, f *stressFlags) error {
	if f.notes = a.err; f.Events && !a.term.live {
		f.notes = io.Discard // gotestsum counts each line on stderr as an error
	}
	all, err := stress.Find(ctx, "", f.Patterns, f.opt)
	if err != nil {
		return err
	}
	if f.set.Changed("seed") && len(all) > 1 {
		return fmt.Errorf("--seed runs one test, but %d packages match; name one, such as %s", len(all), all[0].Name())
	}
	fmt.Fprintf(f.notes, "stress %s: building the tests\n", printable(f.title()))
	bar := a.stressProgress(f, f.title(), "package", uint64(len(all)))
	err = stress.Build(ctx, all, f.filter, f.workers, bar.update)
	bar.stop()
	switch first := all[0]; {
	case err != nil:
		return err
	case len(all) == 1 && first.Err != nil:
		return errors.Join(first.Err, a.exportStress([]*stress.Report{{Package: first.ImportPath, Error: first.Err.Error()}}, verdict{exit: exitBadInput}, f))
	case !slices.ContainsFunc(all, func(p *stress.Selection) bool { return p.Err == nil || p.Broken() }):
		return fmt.Errorf("no test of %s is selected; 'go test -list .' shows a package's tests", f.title())
	case f.checkPage(all) != nil:
		return f.checkPage(all)
	case f.set.Changed("seed"):
		return a.stressOnce(first.Package, first.Tests, f)
	}
	return a.stressSweep(ctx, all, f)
}

func (a *app) stressProgress(f *stressFlags, title, unit string, total uint64) progress {
	if total == 1 || f.notes == io.Discard {
		return &plainLines{w: io.Discard}
	}
	return a.progress("stress "+title, unit, total)
}

func (a *app) stressSweep(ctx context.Context, all []*stress.Selection, f *stressFlags) error {
	var total uint64
	bar := phasedProgress{began: time.Now()}
	seeds := bar.phase(func() progress { return a.stressProgress(f, f.title(), "run", total) })
	examining := bar.phase(func() progress { return a.stressProgress(f, f.title()+": examining failures", "further run", 0) })
	a.signals.graceful.Store(true)
	sweep := stress.Sweep{Packages: all, From: f.seeds.from, To: f.seeds.to, Gaps: f.seeds.gaps, Stalls: f.stalls, For: f.limit, CPUTime: f.cpuTime, Workers: f.workers, Progress: seeds, Examining: examining}
	sweep.DefaultSeeds = !slices.ContainsFunc([]string{"seeds", "for", "cpu-time"}, f.set.Changed)
	total = plannedRuns(&sweep)
	sweep.Shrinking = func(failures int) {
		bar.stop()
		fmt.Fprintf(f.notes, "stress %s: shrinking %s\n", printable(f.title()), english.Amount(failures, "failure"))
	}
	reports, err := sweep.Run(ctx)
	bar.stop()
	if err != nil {
		return err
	}
	for i, rep := range reports {
		a.completeStress(rep, all[i].Package, f)
		f.noteTier(rep)
	}
	return a.reportStress(reports, f)
}

// plannedRuns counts the seeds of all tests, or returns 0 if there are too many.
func plannedRuns(s *stress.Sweep) (total uint64) {
	if s.Gaps.Index(s.From, s.To) >= math.MaxUint32 {
		return 0
	}
	for _, p := range s.Packages {
		total += uint64(len(p.Tests)) * (s.Gaps.Index(s.From, s.LastSeed(p)) + 1)
	}
	return total
}

// stressOnce replays one run.
func (a *app) stressOnce(pkg *stress.Package, tests []stress.Test, f *stressFlags) error {
	if len(tests) > 1 {
		return fmt.Errorf("--seed runs one test, but %d match; select one, as in --run %s", len(tests), shell.Word(tests[0].Pattern()))
	}
	if err := f.checkTier(tests[0].Tier()); err != nil {
		return err
	}
	if f.isEarlierReplay(f.set.Changed) {
		fmt.Fprintln(f.notes, earlierReplayNote)
	}
	run := pkg.Replay
	if f.debug {
		signal.Ignore(os.Interrupt) // Ctrl-C is Delve's
		run = func(attempt stress.Attempt) (*stress.Outcome, error) { return pkg.Debug(attempt, a.err) }
	}
	start := time.Now()
	o, err := run(f.stalls.Attempt(tests[0], uint64(f.seed)))
	if err != nil {
		return err
	}
	if native, wanted := pkg.Fallback(o); wanted && f.guestFlags() == "" {
		return a.stressOnce(pkg, []stress.Test{native}, f)
	}
	if f.page != nil {
		if err := pkg.AddServers(o); err != nil {
			return err
		}
	}
	if o.Unmatched {
		return stress.NoSubtest(o.Test)
	}
	if o.Unused != "" && o.Kind == "" {
		fmt.Fprintf(a.err, "note: %s\n", printable(o.Unused))
	}
	return a.reportStressRun(pkg, o, f, time.Since(start))
}
