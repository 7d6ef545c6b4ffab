package portable

import (
	"fmt"

	"distsim/sim/history"
)

// places are the lines that a header has announced and that are still to come.
type places struct {
	header     *Header // nil: it comes next
	records    int     // so far
	operations int
	findings   int
}

// next is an empty line of the sort that is due, nil behind the last one.
func (p *places) next() Line {
	switch h := p.header; {
	case h == nil:
		return &Header{}
	case p.records < h.Records:
		return &Record{}
	case p.operations < h.Operations:
		return &Operation{}
	case p.findings < h.Findings:
		return &Finding{}
	default:
		return nil
	}
}

// take counts a line, and says what is wrong with it there.
func (p *places) take(l Line) error {
	if want := p.next(); fmt.Sprintf("%T", want) != fmt.Sprintf("%T", l) {
		return fmt.Errorf("%s comes where the header announces %s", lineName(l), lineName(want))
	}
	switch l := l.(type) {
	case *Header:
		p.header = l
		return l.check()
	case *Record:
		p.records++
		if l.Seq != uint64(p.records) {
			return fmt.Errorf("want record %d here, not %d", p.records, l.Seq)
		}
		if l.Kind == "" {
			return fmt.Errorf("record %d has no kind", l.Seq)
		}
	case *Operation:
		p.operations++
		_, err := history.ParseID(l.ID)
		return err
	case *Finding:
		p.findings++
		if l.Property == "" {
			return fmt.Errorf("a finding names no property")
		}
	}
	return nil
}

// none fails if lines are missing.
func (p *places) none() error {
	if l := p.next(); l != nil {
		h := p.header
		if h == nil {
			return fmt.Errorf("there is no header")
		}
		return fmt.Errorf("%s is missing: the header counts %d records, %d operations and %d findings, and here are %d, %d and %d",
			lineName(l), h.Records, h.Operations, h.Findings, p.records, p.operations, p.findings)
	}
	return nil
}

// lineName says what a line is.
func lineName(l Line) string {
	switch l.(type) {
	case *Header:
		return "the header"
	case *Record:
		return "a record"
	case *Operation:
		return "an operation"
	case *Finding:
		return "a finding"
	default:
		return "the end"
	}
}

func (h *Header) check() error {
	switch {
	case h.Format != Format:
		return fmt.Errorf("not an exported run; want a file written by 'simctl export --format jsonl'")
	case h.Version != Version:
		return fmt.Errorf("the run is written in version %d of the format, and this build reads version %d; export it again with this build",
			h.Version, Version)
	case h.Records < 0 || h.Operations < 0 || h.Findings < 0:
		return fmt.Errorf("the header has a negative count")
	}
	return nil
}
