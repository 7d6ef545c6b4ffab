package step

import (
	"fmt"
	"strings"
)

func (s *Session) until(args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("until needs a condition, such as violation, n1, n1.role, n1.role=leader or a message type; ? explains them")
	}
	return s.search(args, 1)
}

// search goes to the next step that fits, one way or the other.
func (s *Session) search(args []string, way int) error {
	c, err := s.now.condition(args)
	if err != nil {
		return err
	}
	at := s.seek(way, []condition{c})
	if at < 0 {
		where := "later"
		if way < 0 {
			where = "earlier"
		}
		return fmt.Errorf("there is no %s step with: %s. You are still at #%d", where, c.text, s.now.event(s.at).Seq)
	}
	s.at = at
	s.card()
	return nil
}

// seek is the next step at which one of the conditions holds, or −1.
func (s *Session) seek(way int, any []condition) int {
	for i := s.at + way; i >= 0 && i < len(s.now.steps); i += way {
		for _, c := range any {
			if c.holds(s.now, i) {
				return i
			}
		}
	}
	return -1
}

// pause is the command break.
func (s *Session) pause(args []string) error {
	switch {
	case len(args) == 1 && strings.EqualFold(args[0], "off"):
		s.breaks = nil
		s.say("", "no breakpoints")
		return nil
	case len(args) > 0:
		c, err := s.now.condition(args)
		if err != nil {
			return err
		}
		s.breaks = append(s.breaks, c)
	}
	if len(s.breaks) == 0 {
		s.say("", "no breakpoints: continue stops at violations and at the end")
	}
	for _, c := range s.breaks {
		s.say("", "continue stops at: %s", c.text)
	}
	return nil
}

// proceed is the command continue.
func (s *Session) proceed(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	broken := condition{"violation", []term{violated}}
	if at := s.seek(1, append([]condition{broken}, s.breaks...)); at >= 0 {
		s.at = at
		s.card()
		return nil
	}
	return s.to([]string{"end"})
}
