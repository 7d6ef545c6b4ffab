package portable

import (
	"io"

	"distsim/sim"
	"distsim/sim/history"
)

// Run is a whole run.
type Run struct {
	Header     Header
	Records    []Record
	Operations []Operation
	Findings   []Finding
}

// Of puts a run together from a trace that has kept its records. Of the header the caller fills
// in what the trace does not know: scenario, seed, params, build, verdict, end and nodes.
func Of(h Header, t *sim.Trace, ops []history.Op, findings []Finding) *Run {
	records := t.Records()
	run := &Run{Header: HeaderOf(h, t, len(ops), len(findings)), Findings: findings}
	for i := range records {
		run.Records = append(run.Records, RecordOf(t, &records[i]))
	}
	for i := range ops {
		run.Operations = append(run.Operations, OperationOf(&ops[i]))
	}
	return run
}

// Write writes the lines of a run.
func (r *Run) Write(out io.Writer) error {
	h := r.Header
	h.Records, h.Operations, h.Findings = len(r.Records), len(r.Operations), len(r.Findings)
	w := NewWriter(out, h)
	for i := range r.Records {
		w.Write(&r.Records[i])
	}
	for i := range r.Operations {
		w.Write(&r.Operations[i])
	}
	for i := range r.Findings {
		w.Write(&r.Findings[i])
	}
	return w.Close()
}

// Read reads a run that was written.
func Read(in io.Reader) (*Run, error) {
	run := &Run{}
	s := NewScanner(in)
	for s.Scan() {
		switch l := s.Line().(type) {
		case *Header:
			run.Header = *l
		case *Record:
			run.Records = append(run.Records, *l)
		case *Operation:
			run.Operations = append(run.Operations, *l)
		case *Finding:
			run.Findings = append(run.Findings, *l)
		}
	}
	if s.Err() != nil {
		return nil, s.Err()
	}
	return run, nil
}
