package step

import (
	"fmt"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/planerr"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// plan is that of this run, to be changed.
func (s *Session) plan() faults.Plan {
	plan := s.now.result.Plan.Clone()
	plan.Expect = nil
	return plan
}

// branch runs another plan in place of this run, and stays at the same instant.
func (s *Session) branch(what string, plan faults.Plan) error {
	if err := s.rerun(what, plan); err != nil {
		return err
	}
	s.card()
	return nil
}

// rerun is branch without showing the current step.
func (s *Session) rerun(what string, plan faults.Plan) error {
	r, err := s.o.Run(plan)
	if err != nil {
		return fmt.Errorf("the run is unchanged: %w", err)
	}
	old := branch{s.now, s.at, what}
	s.past = append(s.past, old)
	s.now = newPath(r)
	s.at = old.path.like(s.now, old.at)
	s.say("", "%s", what)
	s.changed(old.path.result, r)
	var unapplied []planerr.Unapplied
	for _, u := range r.Unapplied {
		if u.Key != "faults" || u.Index >= len(old.path.result.Plan.Faults) { // of those that were there many never strike
			unapplied = append(unapplied, u)
		}
	}
	for _, line := range escape.List(unapplied) {
		s.say("  ", "not applied: %s", line)
	}
	return nil
}

// changed says how verdicts differ, and where two runs part.
func (s *Session) changed(was, now *run.Result) {
	if was.Hash == now.Hash {
		s.say("  ", "the run is unchanged: %v", now.Verdict())
		return
	}
	verdict := fmt.Sprintf("still %v", now.Verdict())
	if was.Verdict() != now.Verdict() {
		verdict = fmt.Sprintf("%v → %v", was.Verdict(), now.Verdict())
	}
	if words := differences(was, now); len(words) > 0 {
		verdict += " (" + strings.Join(words, ", ") + ")"
	}
	s.say("  ", "verdict: %s", verdict)
	d := sim.Diverge(was.Trace, now.Trace)
	if d.Seq > 0 && d.Seq <= uint64(len(s.now.records)) {
		r := s.now.at(d.Seq)
		s.say("  ", "the runs diverge at %s, #%d: %s", phrase.Seconds(r.At), r.Seq, s.now.plainly(r))
	}
}

// differences are the properties whose verdict is another one, if not all hold.
func differences(was, now *run.Result) []string {
	if now.Verdict() == checker.Holds {
		return nil
	}
	old := map[string]string{}
	for _, p := range was.Properties {
		old[p.Name] = p.Verdict.String()
	}
	var words []string
	for _, p := range now.Properties {
		switch {
		case old[p.Name] == p.Verdict.String():
		case p.Verdict == now.Verdict():
			words = append(words, p.Name)
		default:
			words = append(words, fmt.Sprintf("%s %v", p.Name, p.Verdict))
		}
	}
	return words
}

func (s *Session) undo(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	if len(s.past) == 0 {
		return fmt.Errorf("nothing to undo: this is the original run")
	}
	last := s.past[len(s.past)-1]
	s.past = s.past[:len(s.past)-1]
	s.now, s.at = last.path, last.at
	s.say("", "undone (%s); verdict: %v", last.what, s.now.result.Verdict())
	s.card()
	return nil
}

func (s *Session) save(args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("save needs a file, such as: save branch.yaml")
	}
	repeat, err := s.o.Save(args[0], s.now.result)
	if err != nil {
		return err
	}
	s.say("", "saved; replay: %s", repeat)
	return nil
}
