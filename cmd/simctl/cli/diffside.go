package cli

import (
	"cmp"
	"fmt"
	"time"

	"distsim/cmd/simctl/internal/export"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/describe/compare"
	"distsim/internal/describe/portable"
	"distsim/internal/run"
	"distsim/scenarios"
)

// side is one of two runs that are compared.
type side struct {
	*portable.Run
	file   string
	plan   *faults.Plan // as it was written; nil: the run was exported
	result *run.Result  // likewise
}

// side runs a plan, or reads a run that was exported.
func (a *app) side(path string) (*side, error) {
	exported, data, err := readRunOrPlan(path)
	if err != nil {
		return nil, err
	}
	if exported != nil {
		return &side{Run: exported, file: path}, nil
	}
	file, err := a.env.Open(a.ctx, subject.Ref{File: path, Data: data})
	if err != nil {
		return nil, err
	}
	done, err := file.Run(scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	return &side{Run: export.Portable(done.Result), file: path, plan: &file.Plan, result: done.Result}, nil
}

func (s *side) summary() comparedSide {
	h := &s.Header
	return comparedSide{File: s.file, Scenario: h.Scenario, Seed: h.Seed, Verdict: h.Verdict, Records: len(s.Records), Build: h.Build}
}

// planChanges says what two plans differ in beside what runs say of themselves.
func planChanges(x, y *side) (out []compare.Change) {
	p, q := x.plan, y.plan
	if p.Faults != nil || q.Faults != nil {
		as, bs := p.Faults, q.Faults
		if as == nil || bs == nil { // what the seed has drawn
			as, bs = x.result.Plan.Faults, y.result.Plan.Faults
		}
		out = append(out, onlyIn("fault", texts(as), texts(bs))...)
	}
	out = append(out, onlyIn("override", texts(p.Overrides), texts(q.Overrides))...)
	switch {
	case p.Workload != nil && q.Workload != nil:
		out = append(out, onlyIn("operation", texts(p.Workload.Calls), texts(q.Workload.Calls))...)
	case p.Workload != nil || q.Workload != nil:
		out = append(out, compare.Change{What: "operations", A: workload(p), B: workload(q)})
	}
	for _, c := range []compare.Change{
		{What: "semantics", A: fmt.Sprint(p.Rules().Version()), B: fmt.Sprint(q.Rules().Version())},
		{What: "date", A: date(p), B: date(q)},
		{What: "file system", A: cmp.Or(p.FileSystem, "none"), B: cmp.Or(q.FileSystem, "none")},
		{What: "start", A: p.Start.String(), B: q.Start.String()},
		{What: "settle", A: p.Settle.String(), B: q.Settle.String()},
		{What: "min_chaos", A: p.MinChaos.String(), B: q.MinChaos.String()},
		{What: "max_chaos", A: p.MaxChaos.String(), B: q.MaxChaos.String()},
		{What: "full_recovery", A: fmt.Sprint(p.FullRecovery), B: fmt.Sprint(q.FullRecovery)},
		{What: "calm", A: fmt.Sprint(p.Calm), B: fmt.Sprint(q.Calm)},
		{What: "fewer operations", A: fmt.Sprint(p.Quotas), B: fmt.Sprint(q.Quotas)},
		{What: "reseed", A: reseeded(p), B: reseeded(q)},
	} {
		if c.A != c.B {
			out = append(out, c)
		}
	}
	return out
}

func workload(p *faults.Plan) string {
	if p.Workload == nil {
		return "drawn"
	}
	return fmt.Sprintf("%d listed", len(p.Workload.Calls))
}

func reseeded(p *faults.Plan) string {
	if p.Reseed == nil {
		return ""
	}
	return fmt.Sprintf("after %v, salt %d", p.Reseed.After, p.Reseed.Salt)
}

func texts[T fmt.Stringer](list []T) []string { return mapped(list, T.String) }

// onlyIn lists what only one of two lists has.
func onlyIn(what string, as, bs []string) (out []compare.Change) {
	left := map[string]int{}
	for _, b := range bs {
		left[b]++
	}
	for _, a := range as {
		if left[a]--; left[a] < 0 {
			out = append(out, compare.Change{What: what, A: a})
		}
	}
	for _, b := range bs {
		if left[b] > 0 {
			left[b]--
			out = append(out, compare.Change{What: what, B: b})
		}
	}
	return out
}

func date(p *faults.Plan) string {
	if p.Date.IsZero() {
		return "the default"
	}
	return p.Date.UTC().Format(time.RFC3339Nano)
}
