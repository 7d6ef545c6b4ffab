package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/checker/recorded"
)

// strongest asks which level of consistency a history keeps.
const strongest = "strongest"

func levelNames() []string {
	var names []string
	for _, l := range levels.All() {
		names = append(names, l.String())
	}
	return names
}

// judgeAt judges a recorded history at a level of consistency, or finds the strongest that holds.
func judgeAt(h *recorded.History, level string, budget checker.Budget) (checker.Result, error) {
	l, _ := levels.Parse(level)
	if level != strongest && l == levels.Linearizable {
		results, err := h.Judge(budget)
		return checker.Merge(results), err
	}
	if h.Model != recorded.KV {
		return checker.Result{}, fmt.Errorf("--level %s applies to the kv model only, and this history has the %s model", level, h.Model.Name)
	}
	opt := levels.Options{Budget: budget}
	if level != strongest {
		opt.Levels = []levels.Level{l}
	}
	results, err := h.JudgeLevels(opt)
	if err != nil || level != strongest {
		return checker.Merge(results), err
	}
	return ladder(results), nil
}

// ladder says which levels hold, and why the next one does not. That none holds is a violation only
// if each was decided.
func ladder(results []checker.Result) checker.Result {
	var names []string
	for _, l := range levels.Strongest(results) {
		names = append(names, l.String())
	}
	out := checker.Result{Verdict: checker.Holds, Detail: strings.Join(names, ", ")}
	if len(names) == 0 {
		if i := slices.IndexFunc(results, func(r checker.Result) bool { return r.Verdict == checker.Unknown }); i >= 0 {
			return checker.Result{Detail: results[i].Detail}
		}
		out.Verdict, out.Detail = checker.Violated, "no consistency level holds"
	}
	for _, r := range results {
		switch r.Verdict {
		case checker.Violated:
			out.Detail += fmt.Sprintf("; not %s: %s", r.Property, r.Detail)
			return out
		case checker.Unknown:
			if !slices.Contains(names, levels.Linearizable.String()) {
				out.Detail += fmt.Sprintf("; undecided whether %s: %s", r.Property, r.Detail)
				return out
			}
		}
	}
	return out
}
