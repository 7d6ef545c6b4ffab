package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/checker/recorded"
	"distsim/checker/txn"
	"distsim/internal/check/witness"
	"distsim/sim/history"
)

// strongest asks which level of consistency a history keeps.
const strongest = "strongest"

// levelsOf are the values of --level that apply to a model. For transactions, linearizable means
// strict serializable.
func levelsOf(m *recorded.Model) []string {
	linearizable := levels.Linearizable.String()
	switch m {
	case recorded.KV:
		return append(texts(levels.All()), strongest)
	case recorded.ListAppend, recorded.RWRegister:
		return append(texts(txn.Levels()), linearizable, strongest)
	case recorded.MultiRegister:
		return []string{linearizable, txn.StrictSerializable.String()}
	case recorded.Set, recorded.SetFull, recorded.Counter, recorded.Kafka:
		return nil
	}
	if !slices.Contains(recorded.Models(), m) { // a guarantee of a service
		return nil
	}
	return []string{linearizable}
}

// checkLevel refuses a level that does not apply to a model.
func checkLevel(level string, m *recorded.Model) error {
	switch valid := levelsOf(m); {
	case slices.Contains(valid, level):
		return nil
	case len(valid) == 0 || m == recorded.Bank || m == recorded.IDs:
		return fmt.Errorf("--level %s does not apply to the %s model, which has no levels; leave it out", level, m.Name)
	default:
		return fmt.Errorf("--level %s does not apply to the %s model; want %s", level, m.Name, strings.Join(valid, ", "))
	}
}

// checkAt checks a recorded history at a level that applies to its model, or finds the strongest that holds.
func checkAt(h *recorded.History, level string, budget checker.Budget) (checked, error) {
	l, _ := levels.Parse(level)
	switch {
	case h.Model == recorded.ListAppend || h.Model == recorded.RWRegister:
		return checkIsolation(h, level, budget)
	case h.Model != recorded.KV || l == levels.Linearizable:
		results, err := h.Judge(budget)
		return checkedAs(h, checker.Merge(results)), err
	case level != strongest:
		results, err := h.JudgeLevels(levels.Options{Levels: []levels.Level{l}, Budget: budget})
		return checkedAs(h, checker.Merge(results)), err
	}
	results, err := h.JudgeLevels(levels.Options{Budget: budget})
	if err != nil {
		return checked{}, err
	}
	verdict, next := ladder(results, texts(levels.Strongest(results)))
	c := checkedAs(h, verdict)
	c.shown = next
	return c, nil
}

// hasWitness reports whether a history that has passed gets another verdict once it is falsified.
func hasWitness(h *recorded.History, level string, passed *checked) bool {
	const property = "file"
	judge := func(ops []history.Op) ([]checker.Result, error) {
		falsified := *h
		falsified.Ops = ops
		c, err := checkAt(&falsified, level, 0)
		c.shown.Property = property
		return []checker.Result{c.shown}, err
	}
	if passed.shown.Witnessed || passed.shown.Verdict == checker.Violated { // the latter is a level above the strongest that holds
		return true
	}
	search := witness.Search{History: h.Ops, Judge: judge, OfFile: true}
	search.Results = []checker.Result{{Property: property, Verdict: checker.Holds}}
	record := witness.New()
	search.Run(record)
	return record.Checker == witness.Found
}

// ladder says which levels hold, and why the next one does not; next is the result for that one, or
// for the last. That none holds is a violation only if each was decided.
func ladder(results []checker.Result, hold []string) (out, next checker.Result) {
	out = checker.Result{Verdict: checker.Holds, Detail: strings.Join(hold, ", ")}
	if len(hold) == 0 {
		if i := slices.IndexFunc(results, func(r checker.Result) bool { return r.Verdict == checker.Unknown }); i >= 0 {
			return checker.Result{Detail: results[i].Detail}, results[i]
		}
		out.Verdict, out.Detail = checker.Violated, "no consistency level holds"
	}
	for _, next = range results {
		switch next.Verdict {
		case checker.Violated:
			out.Detail += fmt.Sprintf("; not %s: %s", next.Property, next.Detail)
			return out, next
		case checker.Unknown:
			if !slices.Contains(hold, levels.Linearizable.String()) {
				out.Detail += fmt.Sprintf("; undecided whether %s: %s", next.Property, next.Detail)
				return out, next
			}
		}
	}
	return out, next
}
