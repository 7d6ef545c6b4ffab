package cli

import (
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
	"distsim/sim/run"
)

// checkFlags are what a user says about recorded histories.
type checkFlags struct {
	model    string
	format   string
	initial  string
	nil      string
	refusals bool
	negative bool
	level    string
	json     bool
}

func (a *app) check() *cobra.Command {
	f := &checkFlags{}
	cmd := &cobra.Command{
		Use:   "check FILE...",
		Short: "Check a recorded history, such as one from Jepsen",
		Long: `Check histories that other programs recorded, by default for linearizability. It reads
Jepsen's formats (history.edn, history.txt, jepsen.log), Porcupine's test data and JSON
lines, compressed or not. The file - is standard input.

Exit status: 0 all pass, 1 a history fails, 2 usage error or unreadable file,
3 inconclusive (the budget ran out, or no operation succeeded).`,
		Example: `  simctl check history.edn
  simctl check --model register --initial 0 store/*/history.edn.gz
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
			return a.checkFiles(args, opt, f)
		},
	}
	cmd.Flags().StringVar(&f.model, "model", "auto", "the object that the history operates on: register, kv, mutex, bank, ids, or auto")
	cmd.Flags().StringVar(&f.format, "format", "auto", "the file format: edn, log (jepsen.log, history.txt), jsonl, or auto")
	cmd.Flags().StringVar(&f.initial, "initial", "nil", "the initial value of a register or of every key, or the total of a bank")
	cmd.Flags().StringVar(&f.nil, "nil", "value", "what a read of nil means: value (the key is absent) or unknown (no information)")
	cmd.Flags().BoolVar(&f.refusals, "refusals-tell", false, "treat a failed compare-and-set as proof that the value differed")
	cmd.Flags().BoolVar(&f.negative, "negative-balances", false, "allow the accounts of a bank to be overdrawn")
	cmd.Flags().StringVar(&f.level, "level", "linearizable", "the consistency level of a kv history, such as causal; strongest finds the strongest that holds")
	a.budget.add(cmd)
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	return cmd
}

// bytesPerOp is the address space to allow for each operation of a history. About 500 bytes are in
// use at the peak; the Go runtime reserves far more than it uses.
const bytesPerOp = 2048

func (f *checkFlags) options() (recorded.Options, error) {
	opt := recorded.Options{Initial: f.initial, RefusalsTell: f.refusals, NegativeBalances: f.negative, Format: recorded.Format(strings.ToLower(f.format))}
	name := strings.TrimPrefix(strings.ToLower(f.model), "cas-")
	for _, m := range recorded.Models() {
		if m.Name == name {
			opt.Model = m
		}
	}
	switch {
	case opt.Model == nil && name != "auto":
		return opt, fmt.Errorf("--model %s: want register, kv, mutex, bank, ids or auto", f.model)
	case opt.Format != recorded.Auto && opt.Format != recorded.EDN && opt.Format != recorded.Log && opt.Format != recorded.JSONLines:
		return opt, fmt.Errorf("--format %s: want edn, log, jsonl or auto", f.format)
	case f.nil != "value" && f.nil != "unknown":
		return opt, fmt.Errorf("--nil %s: want value or unknown", f.nil)
	}
	if _, known := levels.Parse(f.level); !known && f.level != strongest {
		return opt, fmt.Errorf("--level %s: want %s or %s", f.level, strings.Join(levelNames(), ", "), strongest)
	}
	opt.NilIsUnknown = f.nil == "unknown"
	opt.MaxOps = int(min(addressSpace()/bytesPerOp, math.MaxInt32))
	return opt, nil
}

// applyTo refuses an option that would have no effect on a history of a model.
func (f *checkFlags) applyTo(m *recorded.Model) error {
	for _, o := range []struct {
		name   string
		given  bool
		models []string
	}{
		{"--initial", f.initial != "nil" && f.initial != "", []string{"register", "kv", "bank"}},
		{"--nil unknown", f.nil == "unknown", []string{"register", "kv", "bank"}},
		{"--refusals-tell", f.refusals, []string{"register", "kv"}},
		{"--negative-balances", f.negative, []string{"bank"}},
	} {
		if o.given && !slices.Contains(o.models, m.Name) {
			return fmt.Errorf("%s does not apply to the %s model, only to %s; leave it out", o.name, m.Name, strings.Join(o.models, ", "))
		}
	}
	return nil
}

// checked is the verdict on a file, as check --json prints it.
type checked struct {
	File       string `json:"file"`
	Model      string `json:"model,omitempty"`
	Operations int    `json:"operations"`
	OK         int    `json:"ok"`
	Failed     int    `json:"failed"`
	Unknown    int    `json:"unknown"`
	Property   string `json:"property,omitempty"` // what was checked; "" for --level strongest
	Verdict    string `json:"verdict,omitempty"`
	Anomaly    string `json:"anomaly,omitempty"`
	Detail     string `json:"detail,omitempty"`
	Error      string `json:"error,omitempty"` // why there is no verdict
}

// line is the verdict for people.
func (c *checked) line() string {
	verdict, detail := verdictInconclusive, withBudgetHint(c.Detail)
	switch c.Verdict {
	case checker.Holds.String():
		verdict, detail = verdictPass, c.Detail
		if c.Property == "" {
			detail = "strongest level: " + detail
		}
	case checker.Violated.String():
		verdict, detail = verdictFail, c.Detail
	}
	counts := amount(c.Operations, "operation")
	if outcomes := (run.Outcomes{OK: c.OK, Failed: c.Failed, Unknown: c.Unknown}).Summary(); outcomes != "" {
		counts += ": " + outcomes
	}
	if c.Property != "" {
		counts = c.Property + "; " + counts
	}
	return fmt.Sprintf("%s: %s, %s (%s)", c.File, verdict, detail, counts)
}

// checkFiles judges file after file, a line each. One that cannot be read keeps no other waiting.
func (a *app) checkFiles(files []string, opt recorded.Options, f *checkFlags) error {
	if os.Getenv("GOGC") == "" {
		// What is read stays until the end, so a third less memory costs hardly any time.
		defer debug.SetGCPercent(debug.SetGCPercent(25))
	}
	all, wrong := []checked{}, []error{}
	verdicts := []checker.Verdict{checker.Holds}
	for _, file := range files {
		c, verdict, err := a.checkFile(file, opt, f)
		if err != nil {
			wrong = append(wrong, errors.New(printable(err.Error())))
			all = append(all, checked{File: file, Error: err.Error()})
			continue
		}
		verdicts, all = append(verdicts, verdict), append(all, c)
		if !f.json {
			a.out.printf("%s\n", printable(c.line()))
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
	switch checker.Combine(verdicts...) {
	case checker.Holds:
		return nil
	case checker.Unknown:
		return exitStatus(exitInconclusive)
	}
	return exitStatus(exitUnexpected)
}

func (a *app) checkFile(file string, opt recorded.Options, f *checkFlags) (checked, checker.Verdict, error) {
	h, err := a.readHistory(file, opt)
	if err != nil {
		return checked{}, 0, err
	}
	if err := f.applyTo(h.Model); err != nil {
		return checked{}, 0, in(file, err)
	}
	r, err := judgeAt(h, f.level, checker.Budget(a.budget))
	if err != nil {
		return checked{}, 0, in(file, err)
	}
	return checked{
		File: file, Model: h.Model.Name, Operations: len(h.Ops), OK: h.Counts.OK, Failed: h.Counts.Failed, Unknown: h.Counts.Unknown,
		Property: r.Property, Verdict: r.Verdict.String(), Anomaly: r.Anomaly, Detail: r.Detail,
	}, r.Verdict, nil
}
