package step

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/story"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// mostReasons is how many records of a slice are told without being asked for all.
const mostReasons = 8

// why tells what led to this step, or to the value of a field, the latest last.
func (s *Session) why(args []string) error {
	p, most := s.now, mostReasons
	if n := len(args); n > 0 && strings.EqualFold(args[n-1], "all") {
		args, most = args[:n-1], len(p.records)
	}
	start := p.evidence(s.at)
	switch len(args) {
	case 0:
	case 1:
		id, field, err := p.place(args[0])
		if err != nil {
			return err
		}
		if id == 0 {
			return fmt.Errorf("%s needs a node, such as: why n1.%s", field, field)
		}
		start = causalslice.Start{Places: []sim.Place{{Node: id, Field: p.fullName(id, field)}}, Seq: p.end(s.at)}
	default:
		return fmt.Errorf("want one field, such as why n1.role")
	}
	items := causalslice.Slice(p.trace, start).Records
	if len(items) == 0 {
		return fmt.Errorf("nothing in the run led to it")
	}
	if more := len(items) - most; more > 0 {
		s.say("", "the last %d of %d records that led here; 'why all' lists them all", most, len(items))
		items = items[more:]
	}
	for _, item := range items {
		switch {
		case item.For != 0:
		case len(args) == 1:
			item.Why = "set " + args[0]
		case len(p.broken[s.at]) == 0:
			item.Why = "this step"
		}
		s.reason(item)
	}
	return nil
}

// evidence is what a step is explained by: by that of the violation found there, if there is one.
func (p *path) evidence(at int) causalslice.Start {
	found := p.broken[at]
	switch {
	case len(found) == 0:
		return causalslice.Start{Records: []uint64{p.steps[at].seq}, Seq: p.end(at)}
	case len(found[0].Ops) > 0:
		return causalslice.OfHistory(found[0].Ops)
	default:
		return causalslice.OfViolation(found[0].Violation)
	}
}

// reason prints a record, and how it explains another.
func (s *Session) reason(i causalslice.Item) {
	p := s.now
	r := p.at(i.Seq)
	text := p.plainly(r)
	if at := p.of[i.Seq-1]; p.steps[at].seq == i.Seq {
		text = p.headline(at)
	}
	if r.Kind != sim.KindBoot && p.result.Fields[r.Seq] != nil { // the headline knows only views
		text += " (" + p.changes(r) + ")"
	}
	why := i.Why
	if i.For != 0 {
		why += fmt.Sprintf(" #%d", i.For)
	}
	s.say(s.head("", r), "%s [%s]", text, why)
}

// fullName is a field with its part.
func (p *path) fullName(id sim.NodeID, field string) string {
	for _, f := range p.view(id, uint64(len(p.records))) {
		if called(f.Name, field) {
			return f.Name
		}
	}
	return field
}

// story prints the outline of a failure, or the summary of a run that passes, with the records to go to.
func (s *Session) story(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	r := s.now.result
	stories := r.Stories()
	if len(stories) == 0 {
		return fmt.Errorf("there is no summary, because the verdict is inconclusive")
	}
	f := r.Headline()
	if f == nil {
		return withRecords(stories[0]).WriteText(s.out, s.o.Width)
	}
	var subject reduce.Subject
	if s.o.Account != nil && s.o.Scenario != nil { // otherwise the run must not be repeated
		subject = s.o.Scenario.Subject()
	}
	told := cmp.Or(outline.Of(subject, r, f.Property, outline.Options{}), stories[0])
	fmt.Fprint(s.out, outline.Text(withRecords(told), f, s.o.Width))
	if a := s.shortAccount(f.Property); a != nil {
		fmt.Fprint(s.out, a.Section("Counterexample", s.o.Width))
	}
	return nil
}

// withRecords begins each step of a story with the number of its record.
func withRecords(told *story.Story) *story.Story {
	numbered := *told
	numbered.Steps = slices.Clone(told.Steps)
	for i, step := range told.Steps {
		numbered.Steps[i].Text = fmt.Sprintf("#%d %s", step.Record, step.Text)
	}
	return &numbered
}

// mostSummarized is how many steps a summary lists one by one.
const mostSummarized = 50

// shortAccount has the steps that a failing test prints; nil if there are none, or too many.
func (s *Session) shortAccount(property string) *account.Account {
	if s.o.Account == nil {
		return nil
	}
	a := s.o.Account(s.now.result, property)
	if !a.Whole() || a.Steps > mostSummarized {
		return nil
	}
	return a
}
