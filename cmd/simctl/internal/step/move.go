package step

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// mostLines is how many steps a long move prints; the others are counted.
const mostLines = 20

func (s *Session) next(args []string) error { return s.move(args, 1) }

func (s *Session) back(args []string) error { return s.move(args, -1) }

// move goes by steps, or to the next step of a kind.
func (s *Session) move(args []string, way int) error {
	n := 1
	if len(args) > 0 {
		var err error
		if n, err = strconv.Atoi(args[0]); err != nil {
			return s.search(args, way)
		}
		if err := none(args[1:]); err != nil {
			return err
		}
		if n < 1 {
			return fmt.Errorf("%d steps: want 1 or more; the command (next or back) sets the direction", n)
		}
	}
	last := len(s.now.steps) - 1
	if way < 0 && s.at == 0 {
		return fmt.Errorf("this is the first step")
	}
	if way > 0 && s.at == last {
		return fmt.Errorf("this is the last step: the run ends at %s", phrase.Seconds(s.now.result.End))
	}
	to := max(s.at-n, 0)
	if way > 0 {
		to = s.at + min(n, last-s.at)
	}
	s.pass(to, way)
	return nil
}

// pass goes to a step and prints those on the way.
func (s *Session) pass(to, way int) {
	if between := (to-s.at)*way - 1; between > mostLines {
		s.say("", "%d steps, then:", between-mostLines)
		s.at = to - way*(mostLines+1)
	}
	for s.at += way; s.at != to; s.at += way {
		s.line(s.at)
	}
	s.card()
}

// to goes to an instant or a record.
func (s *Session) to(args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("'to' needs a time such as 1.2s, a record such as #412, start or end")
	}
	p, word := s.now, strings.ToLower(args[0])
	switch word {
	case "start":
		s.at = 0
	case "end":
		s.at = len(p.steps) - 1
	default:
		if n, err := strconv.ParseUint(strings.TrimPrefix(word, "#"), 10, 64); err == nil {
			if n < 1 || n > uint64(len(p.records)) {
				return fmt.Errorf("there is no record %d: the records are 1 to %d", n, len(p.records))
			}
			s.at = p.holding(n)
			break
		}
		d, err := time.ParseDuration(word)
		if err != nil || d < 0 {
			return fmt.Errorf("%q is neither a time such as 1.2s nor a record such as #412; for a kind of step: until %s", args[0], args[0])
		}
		if sim.Time(d) > p.result.End {
			return fmt.Errorf("the run ends at %s", phrase.Seconds(p.result.End))
		}
		s.at = p.since(sim.Time(d))
	}
	s.card()
	return nil
}
