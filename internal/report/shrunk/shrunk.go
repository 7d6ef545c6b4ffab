// Package shrunk says how a shrunk plan relates to its original, and what the analysis has left undone.
// simctl and go test print the same sentences.
package shrunk

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distsim/faults"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/escape"
	"distsim/internal/text/numbered"
	"distsim/sim"
)

// Change is a parameter that shrinking has changed.
type Change struct {
	Name string `json:"name"`
	From string `json:"from"`
	To   string `json:"to"`
}

// Changes are those of one plan.
type Changes []Change

// Changed lists the parameters that differ between two plans.
func Changed(original, small faults.Plan) (all Changes) {
	for _, p := range small.Params {
		if from, ok := original.Param(p.Name); ok && from != p.Value {
			all = append(all, Change{p.Name, from, p.Value})
		}
	}
	return all
}

// String is the changes in a line: nodes 5 → 3, ttl 1s → 250ms.
func (all Changes) String() string {
	parts := make([]string, len(all))
	for i, c := range all {
		parts[i] = fmt.Sprintf("%s %s → %s", c.Name, c.From, c.To)
	}
	return strings.Join(parts, ", ")
}

// Name matches the file of a shrunk plan that a hunt or a test saved, after the name of the original's.
var Name = lazyregexp.New(`^(.*)-small(-[0-9a-f]{8})?(\.\d+)?\.yaml$`)

// Next is an unused name for the result of shrinking the plan in a file.
func Next(file string) string {
	name := strings.TrimSuffix(file, ".yaml")
	if m := Name.FindStringSubmatch(file); m != nil {
		name = m[1]
	}
	return numbered.First(name+"-small.yaml", func(next string) bool {
		_, err := os.Lstat(next)
		return err != nil
	})
}

// Link is the value of Expect.Original for a plan in one file that was shrunk from another; "" if either has
// no file, or both are the same.
func Link(file, original string) string {
	from, err1 := filepath.Abs(file)
	to, err2 := filepath.Abs(original)
	if file == "" || original == "" || err1 != nil || err2 != nil || from == to {
		return ""
	}
	link, _ := filepath.Rel(filepath.Dir(from), to) // there is none across volumes
	return filepath.ToSlash(link)
}

// Original is the file of the plan that the plan in a file was shrunk from; "" if there is none any more.
// Plans of earlier versions do not name it, but their file names do.
func Original(file string, plan faults.Plan) string {
	var original string
	if m := Name.FindStringSubmatch(file); m != nil {
		original = m[1] + ".yaml"
	}
	if e := plan.Expect; e != nil && e.Original != "" && file != "" {
		original = filepath.Join(filepath.Dir(file), filepath.FromSlash(e.Original))
	}
	if info, err := os.Stat(original); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	return original
}

// Passes runs the original of a shrunk plan, and reports whether the property holds in it. The run is nil if the
// plan does not fit the system.
func Passes(s reduce.Subject, original faults.Plan, property string) (*run.Result, bool) {
	judge := reduce.NewJudgeOf(s, property)
	r, err := judge.Run(original)
	if err != nil {
		return nil, false
	}
	_, fails := judge.Seen(r)
	return r, !fails && !judge.Open(r)
}

// Doubt is the lines about a shrunk plan that fails although the run of its original, from a file, passes.
func Doubt(file string, original *run.Result, small faults.Plan) string {
	text := fmt.Sprintf("The original plan, %s, passes, so this may be another failure than the one that was found.\n", filepath.ToSlash(file))
	if err := original.Bounds.Check(small.Faults, original.Plan.Faults); err != nil {
		text += fmt.Sprintf("The test cannot generate the shrunk plan: %v.\n", err)
	}
	if len(small.Overrides) > 0 && !small.Rules().Has(semantics.PlausibleSchedules) {
		text += "Earlier releases could add luck to a shrunk plan, such as equal random IDs or a streak of losses. If its overrides show that, delete it.\n"
	}
	if changes := Changed(original.Plan, small); changes != nil {
		text += fmt.Sprintf("The shrunk plan has other parameters: %v.\n", changes)
	}
	return text
}

// A Switch says that a search may have ended at another bug.
type Switch struct {
	Reason   string `json:"reason"`           // "anomaly" or "stall": what differs
	Original string `json:"original"`         // the file of the first plan, or else "seed N"
	Shrunk   string `json:"shrunk,omitempty"` // the file of the result, if it has one
}

// Another is the Switch of a search; nil if it has kept the bug. original and small name the plans.
func Another(f shrink.Found, original, small string) *Switch {
	switch {
	case !f.Another:
		return nil
	case f.Seen.Costly:
		return &Switch{"stall", original, small}
	}
	return &Switch{"anomaly", original, small}
}

// String is its lines, which are short enough to be indented; "" for nil.
func (s *Switch) String() string {
	if s == nil {
		return ""
	}
	return fmt.Sprintf("Shrinking may have ended at another bug, since its result has another %s.\nCheck both plans after your fix.\n"+
		"  original: %s\n  shrunk:   %s\n", s.Reason, escape.Line(s.Original), escape.Line(cmp.Or(s.Shrunk, "not in a file; -o FILE saves it")))
}

// Quotas says after how many operations the plan of a run with guests ends its clients; "" if it ends none.
func Quotas(r *run.Result, name func(string) string) string {
	if len(r.Plan.Quotas) == 0 || r.Takes().Workloads || r.History.Ops == 0 {
		return ""
	}
	var limits []string
	for _, q := range r.Plan.Quotas {
		limits = append(limits, fmt.Sprintf("%s after %d", name(sim.Client(q.Client).String()), q.Ops))
	}
	return "Clients are ended if they begin more operations: " + strings.Join(limits, ", ")
}
