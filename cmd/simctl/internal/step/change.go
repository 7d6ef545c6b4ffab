package step

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// decide is an override of a decision about a message.
func (p *path) decide(send uint64, purpose sim.Purpose, value int64) faults.Override {
	return whatif.Decide(p.trace, p.at(send), purpose, value)
}

// override runs again with decisions about messages.
func (s *Session) override(args []string, of []uint64, done string, decide func(send uint64) ([]faults.Override, error)) error {
	sends, err := s.picked(args, of)
	if err != nil {
		return err
	}
	plan := s.plan()
	for _, seq := range sends {
		list, err := decide(seq)
		if err != nil {
			return err
		}
		for _, o := range list {
			plan.Overrides = slices.DeleteFunc(plan.Overrides, func(x faults.Override) bool { return x.ID == o.ID })
			plan.Overrides = append(plan.Overrides, o)
		}
	}
	return s.branch(done+" "+s.now.called(sends...), plan)
}

// called names messages for people: n1's Heartbeat to n2 n3.
func (p *path) called(sends ...uint64) string {
	text, before := "", ""
	for _, seq := range sends {
		r := p.at(seq)
		what := fmt.Sprintf("%v's %s to", r.Node, phrase.Bare(p.trace.NameOf(&r.Core)))
		if what != before {
			text += ", " + what
		}
		text, before = text+" "+r.Peer.String(), what
	}
	return strings.TrimPrefix(text, ", ")
}

func (s *Session) drop(args []string) error {
	return s.override(args, s.atHand(), "dropped", func(send uint64) ([]faults.Override, error) {
		r := s.now.at(send)
		switch {
		case r.Fate.Gone():
			return nil, fmt.Errorf("%s is already lost: %s", s.now.called(send), fate(r))
		case r.Fate == sim.Duplicated:
			return []faults.Override{s.now.decide(send, sim.ForDuplicate, 0)}, nil
		}
		return []faults.Override{s.now.decide(send, sim.ForLoss, 1)}, nil
	})
}

func (s *Session) duplicate(args []string) error {
	return s.override(args, s.atHand(), "duplicated", func(send uint64) ([]faults.Override, error) {
		return []faults.Override{s.now.decide(send, sim.ForDuplicate, 1)}, nil
	})
}

func (s *Session) delay(args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("delay needs a duration, such as: delay 20ms")
	}
	by, err := time.ParseDuration(args[0])
	if err != nil || by <= 0 {
		return fmt.Errorf("%q is not a positive duration, such as 20ms", args[0])
	}
	return s.override(args[1:], s.atHand(), fmt.Sprintf("delayed by %v:", by), func(send uint64) ([]faults.Override, error) {
		took, err := s.now.flight(send)
		return []faults.Override{s.now.decide(send, sim.ForLatency, int64(took+by))}, err
	})
}

// flight is how long a message is under way.
func (p *path) flight(send uint64) (time.Duration, error) {
	r := p.at(send)
	if r.Fate.Gone() {
		return 0, fmt.Errorf("%s is lost: %s; use 'deliver' first", p.called(send), fate(r))
	}
	if seq := p.arrived[send]; seq != 0 {
		return time.Duration(p.at(seq).At - r.At), nil
	}
	return time.Duration(r.Due - r.At), nil
}

// deliver lets lost messages through, and has those in flight arrive now.
func (s *Session) deliver(args []string) error {
	of := s.now.lost(s.at)
	return s.override(args, of, "delivered", func(send uint64) ([]faults.Override, error) {
		p, r := s.now, s.now.at(send)
		if end := p.arrived[send]; end != 0 && p.at(end).Kind == sim.KindMiss {
			r = p.at(end)
		}
		switch purpose, decided := whatif.Culprit(r.Fate); {
		case decided:
			return []faults.Override{p.decide(send, purpose, 0)}, nil
		case r.Kind == sim.KindMiss || r.Fate.Gone():
			return nil, fmt.Errorf("%s cannot be delivered: %s", p.called(send), fate(r))
		case p.arrived[send] != 0 && p.arrived[send] <= p.end(s.at):
			return nil, fmt.Errorf("%s has already arrived", p.called(send))
		}
		now := time.Duration(p.event(s.at).At-r.At) + 1 // right after this step
		return []faults.Override{p.decide(send, sim.ForLatency, int64(now))}, nil
	})
}

// reseed draws all that follows this step anew.
func (s *Session) reseed(args []string) error {
	plan := s.plan()
	salt := uint64(1)
	if plan.Reseed != nil {
		salt = plan.Reseed.Salt + 1
	}
	if len(args) > 0 {
		var err error
		if salt, err = strconv.ParseUint(args[0], 10, 64); err != nil || len(args) > 1 {
			return fmt.Errorf("want one whole number as the salt, such as reseed 2")
		}
	}
	what := fmt.Sprintf("reseeded after this step, with salt %d", salt)
	if plan.Reseed != nil && plan.Reseed.After != s.here() {
		what += ", replacing the earlier reseed"
	}
	plan.Reseed = &faults.Reseed{After: s.here(), Salt: salt}
	return s.branch(what, plan)
}

// here is this step as a plan calls it.
func (s *Session) here() sim.Identity {
	r := s.now.event(s.at)
	if id := s.now.trace.Identity(r); (r.Kind == sim.KindDeliver || r.Kind == sim.KindTimer) && id.Copy == 0 {
		return id
	}
	return sim.Identity{Subject: sim.OfRecord, K: r.Seq}
}

// fault lets one strike after this step.
func (s *Session) fault(args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("fault needs a fault, written as in a plan: fault crash: {target: n1}, for: 300ms")
	}
	text := "version: 1\nscenario: x\nseed: 1\nfaults: [{" + strings.Join(args, " ") + ", after: {" + planfile.Identity(s.here()) + "}}]\n"
	one, err := planfile.Decode("fault", []byte(text))
	if err != nil {
		return fmt.Errorf("%s; write it as in a plan: fault crash: {target: n1}, for: 300ms", complaint(err))
	}
	plan := s.plan()
	plan.Faults = append(plan.Faults, one.Faults...)
	return s.branch("added the fault "+strings.Join(args, " "), plan)
}

// complaint is an error about a fault without its place in the text that it was put into.
func complaint(err error) string {
	var one *planfile.Error
	var list planfile.Errors
	if errors.As(err, &list) && len(list) > 0 {
		one = list[0]
	} else if !errors.As(err, &one) {
		return err.Error()
	}
	return one.Msg
}
