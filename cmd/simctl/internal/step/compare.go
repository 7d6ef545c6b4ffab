package step

import (
	"fmt"

	"distsim/sim"
)

// mostDifferent is how many steps of each run are compared.
const mostDifferent = 6

// compare prints what happens in this run alone, and what happened in the one before alone.
func (s *Session) compare(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	if len(s.past) == 0 {
		return fmt.Errorf("nothing to compare with yet: drop, delay or deliver a message first")
	}
	last := s.past[len(s.past)-1]
	s.say("", "only in the previous run (%v):", last.path.result.Verdict())
	s.alone(last.path, s.now)
	s.say("", "only in this run (%v; %s):", s.now.result.Verdict(), last.what)
	s.alone(s.now, last.path)
	return nil
}

// moment is a step as it is compared.
type moment struct {
	at   sim.Time
	text string
}

// alone prints the first steps that changed something in one run, and are not in the other.
func (s *Session) alone(p, other *path) {
	there := map[moment]bool{}
	for i := range other.steps {
		if other.matters(i) {
			there[moment{other.event(i).At, other.headline(i)}] = true
		}
	}
	shown := 0
	for i := 0; i < len(p.steps) && shown < mostDifferent; i++ {
		if !p.matters(i) || there[moment{p.event(i).At, p.headline(i)}] {
			continue
		}
		s.say(s.head("", p.event(i)), "%s", p.headline(i))
		shown++
	}
	if shown == 0 {
		s.say("  ", "no other state changes")
	}
}

// matters reports whether a step changed what a machine shows, or stopped one.
func (p *path) matters(i int) bool {
	r := p.event(i)
	return len(r.Fields) > 0 || r.Kind == sim.KindFault || r.Kind == sim.KindCrash || len(p.broken[i]) > 0
}
