package step

import (
	"errors"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/cmd/simctl/internal/whatif"
)

// isWhatIf tells the what-if commands of lessons and of the browser from the session's own, some of which have the same verbs.
func isWhatIf(words []string) bool {
	switch verb, rest := words[0], words[1:]; verb {
	case "quiet", "extend", "without", "set", "turn":
		return true
	case "drop", "lose", "delay", "deliver":
		return len(rest) > 0 && strings.Contains(rest[0], ">")
	case "fault":
		return len(rest) == 3 && (rest[1] == "at" || rest[1] == "for")
	case "reseed":
		return len(rest) > 0 && rest[0] == "at"
	default:
		return moves.Is(verb)
	}
}

// whatIf reruns with such a command. A move without a time follows the current step, and the session goes to the move.
func (s *Session) whatIf(words []string) error {
	if s.o.Scenario == nil {
		return errors.New("this session has no what-if commands, since Options.Scenario is not set")
	}
	hasTime := len(words) > 2 && words[len(words)-2] == "at"
	if moves.Is(words[0]) && !hasTime {
		next := time.Duration(s.now.event(s.at).At).Truncate(time.Microsecond) + time.Microsecond
		words = append(slices.Clip(words), "at", next.String())
	}
	text := strings.Join(words, " ")
	first, err := whatif.StartPlan(s.o.Scenario, s.plan())
	if err != nil {
		return err
	}
	changed, err := first.With(text)
	if err != nil {
		return err
	}
	if err := s.rerun(text, changed.Plan()); err != nil {
		return err
	}
	if m, err := moves.Parse(text); err == nil {
		s.at = min(s.now.since(m.At), s.now.upTo(m.At))
	}
	s.card()
	return nil
}
