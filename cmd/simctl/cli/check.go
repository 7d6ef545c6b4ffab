package cli

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/checker/recorded"
	"distsim/checker/txn"
	"distsim/cmd/simctl/internal/failure"
	"distsim/internal/doubt"
	"distsim/internal/files"
)

// checkFlags are what a user says about recorded histories.
type checkFlags struct {
	model     string
	format    string
	initial   string
	nil       string
	refusals  bool
	negative  bool
	unwritten string
	level     string
	html      string
	json      bool
	accepted  doubt.Accepted

	given func(flag string) bool
	page  *files.Out // of --html, or nil
}

func (a *app) check() *cobra.Command {
	f := &checkFlags{}
	cmd := &cobra.Command{
		Use:   "check FILE...",
		Short: "Check a recorded history, such as one from Jepsen",
		Long: `Check histories that other programs recorded: by default for linearizability, or for strict
serializability if they have transactions. It reads Jepsen's formats (history.edn,
history.txt, jepsen.log), Porcupine's test data and JSON lines, compressed or not. The
file - is standard input.

Models: register, kv, mutex, bank, ids, list-append, rw-register, multi-register, set,
set-full, counter, kafka, queue, dirty-rows, dirty-read, monotonic. A level or an
initial value may follow the name: list-append:serializable, register:0.

For a service, name its guarantee as the model: exactly-once, at-least-once, at-most-once,
atomic-commit, saga, fencing, leases, exclusive-for:2s, one-holder:100ms, unique-ids,
increasing-ids, increasing-ids-per-client, time-based-ids:41-10-12. Join several with +.
The names are those of x-sim.check, and the files those that clients write to $SIM_HISTORY.

Exit status: 0 all pass, 1 a history fails, 2 usage error or unreadable file,
3 inconclusive (the budget ran out, or the checker could not have failed).`,
		Example: `  simctl check history.edn
  simctl check --model register --initial 0 store/*/history.edn.gz
  simctl check --level snapshot-isolation --html cycle.html history.edn
  simctl check --model exactly-once history.jsonl
  simctl check --json - < history.jsonl`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("check needs a history file, such as history.edn; see 'simctl check --help'")
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			opt, err := f.options()
			if err != nil {
				return err
			}
			if f.given("html") && len(args) > 1 {
				return fmt.Errorf("--html takes one history, not %d; check them one at a time", len(args))
			}
			if f.page, err = a.openSide("--html", "anomaly.html", f.html, failure.PageKind, f.json, f.given("html")); err != nil {
				return err
			}
			return a.checkFiles(args, opt, f)
		},
	}
	f.add(cmd)
	a.addBudget(cmd)
	return cmd
}

func (f *checkFlags) add(cmd *cobra.Command) {
	f.given = cmd.Flags().Changed
	cmd.Flags().StringVar(&f.model, "model", "auto", "the object that the history operates on, such as register or list-append, or a guarantee, such as exactly-once; auto detects an object")
	cmd.Flags().StringVar(&f.format, "format", "auto", "the file format: edn, log (jepsen.log, history.txt), jsonl, or auto")
	cmd.Flags().StringVar(&f.initial, "initial", "nil", "the initial value of a register or of every key, or the total of a bank")
	cmd.Flags().StringVar(&f.nil, "nil", "value", "what a read of nil means: value (the key is absent) or unknown (no information)")
	cmd.Flags().BoolVar(&f.refusals, "refusals-tell", false, "treat a failed compare-and-set as proof that the value differed")
	cmd.Flags().BoolVar(&f.negative, "negative-balances", false, "allow the accounts of a bank to be overdrawn")
	cmd.Flags().StringVar(&f.unwritten, "unwritten", "fail", "what to do if an rw-register history reads a value that was never written: fail, or ignore (as Elle does), which is --accept unwritten-read")
	cmd.Flags().StringVar(&f.level, "level", "linearizable", "the consistency level of a kv history, such as causal, or the isolation level of transactions, such as serializable; strongest finds the strongest that holds")
	cmd.Flags().StringVar(&f.html, "html", "", "write an HTML report of the anomaly to `FILE`")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	acceptFlag(cmd, &f.accepted)
}

// bytesPerOp is the address space to allow for each operation of a history. About 500 bytes are in
// use at the peak; the Go runtime reserves far more than it uses.
const bytesPerOp = 2048

func (f *checkFlags) options() (recorded.Options, error) {
	opt := recorded.Options{Initial: f.initial, RefusalsTell: f.refusals, NegativeBalances: f.negative, Format: recorded.Format(strings.ToLower(f.format))}
	if l, ok := txn.ParseLevel(f.level); ok {
		f.level = l.String() // of a synonym
	}
	if !f.given("initial") {
		opt.Initial = ""
	}
	if err := f.chooseModel(&opt); err != nil {
		return opt, fmt.Errorf("--model %s: %w", f.model, err)
	}
	switch {
	case opt.Format != recorded.Auto && opt.Format != recorded.EDN && opt.Format != recorded.Log && opt.Format != recorded.JSONLines:
		return opt, fmt.Errorf("--format %s: want edn, log, jsonl or auto", f.format)
	case f.nil != "value" && f.nil != "unknown":
		return opt, fmt.Errorf("--nil %s: want value or unknown", f.nil)
	case f.unwritten != "ignore" && f.unwritten != "fail":
		return opt, fmt.Errorf("--unwritten %s: want ignore or fail", f.unwritten)
	case f.given("unwritten") && f.unwritten == "fail" && f.accepted.Has(doubt.Unwritten):
		return opt, fmt.Errorf("--unwritten fail contradicts --accept %s; omit one of them", doubt.Unwritten)
	case !slices.Contains(levelsOf(recorded.KV), f.level) && !slices.Contains(levelsOf(recorded.ListAppend), f.level):
		return opt, fmt.Errorf("--level %s: want %s for kv; %s for transactions; or %s", f.level,
			strings.Join(texts(levels.All()), ", "), strings.Join(texts(txn.Levels()), ", "), strongest)
	}
	if f.unwritten == "ignore" {
		f.accepted = f.accepted.With(string(doubt.Unwritten))
	}
	opt.NilIsUnknown, opt.IgnoreUnwritten = f.nil == "unknown", f.accepted.Has(doubt.Unwritten)
	opt.MaxOps = int(min(addressSpace()/bytesPerOp, math.MaxInt32))
	return opt, nil
}

// chooseModel reads --model, whose name may include the level or the initial value.
func (f *checkFlags) chooseModel(opt *recorded.Options) error {
	if strings.EqualFold(f.model, "auto") {
		return nil
	}
	c, err := recorded.Choose(f.model)
	switch {
	case err != nil:
		return err
	case c.Level != "" && f.given("level"):
		return errors.New("it has a level, so leave out --level")
	case c.Initial != "" && f.given("initial"):
		return errors.New("it has an initial value, so leave out --initial")
	}
	opt.Model, opt.Initial, f.level = c.Model, cmp.Or(c.Initial, opt.Initial), cmp.Or(c.Level, f.level)
	return nil
}

// applyTo refuses an option that would have no effect on a history of a model.
func (f *checkFlags) applyTo(m *recorded.Model) error {
	for _, o := range []struct {
		name   string
		given  bool
		models []string
	}{
		{"--initial", f.initial != "nil" && f.initial != "", []string{"register", "kv", "bank", "multi-register"}},
		{"--nil unknown", f.nil == "unknown", []string{"register", "kv", "bank", "multi-register"}},
		{"--refusals-tell", f.refusals, []string{"register", "kv"}},
		{"--negative-balances", f.negative, []string{"bank"}},
		{"--unwritten", f.given("unwritten"), []string{"rw-register"}},
	} {
		if o.given && !slices.Contains(o.models, m.Name) {
			return fmt.Errorf("%s does not apply to the %s model, only to %s; leave it out", o.name, m.Name, strings.Join(o.models, ", "))
		}
	}
	if f.given("level") {
		return checkLevel(f.level, m)
	}
	return nil
}

// checkFiles judges file after file. One that cannot be read keeps no other waiting.
func (a *app) checkFiles(files []string, opt recorded.Options, f *checkFlags) error {
	all, wrong := []checked{}, []error{}
	verdicts := []checker.Verdict{checker.Holds}
	for _, file := range files {
		c, err := a.checkFile(file, opt, f)
		if err != nil {
			wrong = append(wrong, errors.New(printable(err.Error())))
			all = append(all, checked{File: file, Error: err.Error()})
			continue
		}
		verdicts, all = append(verdicts, c.verdict), append(all, c)
		if !f.json {
			for _, line := range c.lines() {
				a.out.printf("%s\n", printable(line))
			}
		}
		if err := saveAnomaly(f.page, &c); err != nil {
			wrong = append(wrong, err)
		}
	}
	if f.json {
		if err := a.out.json(all); err != nil {
			return err
		}
	}
	if len(wrong) > 0 {
		return errors.Join(wrong...)
	}
	return status(checkerVerdict(checker.Combine(verdicts...)).exit)
}

func (a *app) checkFile(file string, opt recorded.Options, f *checkFlags) (checked, error) {
	defer collectAt(40)()
	h, err := a.readHistory(file, opt)
	if err != nil {
		return checked{}, err
	}
	collectAt(25)
	if err := f.applyTo(h.Model); err != nil {
		return checked{}, in(file, err)
	}
	c, err := checkAt(h, f.level, a.env.Budget)
	if err != nil {
		return checked{}, in(file, err)
	}
	c.File = file
	c.judge(doubtsAbout(h, f.level, &c), f.accepted)
	return c, nil
}

// collectAt sets the collector's target, unless the user has, and returns what undoes that. What is read stays
// until the end, so a low target saves much memory. That matters most during the check, when memory peaks.
func collectAt(percent int) (undo func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	before := debug.SetGCPercent(percent)
	return func() { debug.SetGCPercent(before) }
}
