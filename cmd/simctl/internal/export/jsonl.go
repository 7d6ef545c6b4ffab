package export

import (
	"cmp"
	"io"

	"distsim/internal/describe/portable"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
)

// jsonLines writes a run as package portable reads it, a record at a time.
func jsonLines(w io.Writer, r *Run) error {
	x := r.Result
	out := portable.NewWriter(w, headerOf(x))
	records := x.Trace.Records()
	for i := range records {
		line := portable.RecordOf(x.Trace, &records[i])
		out.Write(&line)
	}
	for i := range x.Operations {
		line := portable.OperationOf(&x.Operations[i])
		out.Write(&line)
	}
	for _, line := range findingsOf(x) {
		out.Write(&line)
	}
	return out.Close()
}

// Portable is a run in memory as jsonl has it.
func Portable(r *run.Result) *portable.Run {
	return portable.Of(headerOf(r), r.Trace, r.Operations, findingsOf(r))
}

func headerOf(r *run.Result) portable.Header {
	h := portable.Header{Scenario: r.Plan.Scenario, Seed: r.Plan.Seed, Build: cmp.Or(r.Build, run.BuildID()), Verdict: r.Verdict().String(),
		Servers: names(r.Servers), Clients: names(r.Clients), End: r.End}
	for _, p := range r.Plan.Params {
		h.Params = append(h.Params, portable.Value{Name: p.Name, Text: p.Value})
	}
	return portable.HeaderOf(h, r.Trace, len(r.Operations), len(r.Findings))
}

func findingsOf(r *run.Result) []portable.Finding {
	var out []portable.Finding
	for i := range r.Findings {
		f := &r.Findings[i]
		finding := portable.FindingOf(&f.Violation, f.Verdict.String(), f.Ops)
		for _, e := range story.CycleOf(f.Ops, f.Cycle) {
			finding.Cycle = append(finding.Cycle, portable.Edge{From: e.From, To: e.To, Kind: e.Kind, Key: e.Key, Text: e.Text})
		}
		out = append(out, finding)
	}
	return out
}

func names(ids []sim.NodeID) []string {
	out := make([]string, len(ids))
	for i, id := range ids {
		out[i] = id.String()
	}
	return out
}
