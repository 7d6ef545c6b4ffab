package faults

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/english"
	"distsim/internal/text/spelling"
)

// CheckKinds says which of the model's kinds no planner can ever draw, because there
// is no such fault or because a bound that it needs is missing: a test under such a
// model would pass without having tried anything. docs/reference/faults.md lists the bounds.
func (m Model) CheckKinds() error {
	if len(m.Kinds) == 0 {
		return nil
	}
	var missing []string
	for _, k := range slices.Concat(m.Kinds, m.ThoroughKinds) {
		f, ok := OfKind(k)
		if !ok {
			missing = append(missing, noSuchKind(k).Error())
			continue
		}
		for _, n := range needsOf(f, m) {
			if !n.met && !(n.field == "MaxDown" && m.aimsAtClients(k)) {
				missing = append(missing, fmt.Sprintf("%s needs %s, which is %v: it would never be generated", k, n, n.got))
			}
		}
	}
	for _, err := range []error{m.checkClients(), m.checkLengths()} {
		if err != nil {
			missing = append(missing, err.Error())
		}
	}
	switch len(missing) {
	case 0:
		return nil
	case 1:
		return errors.New(missing[0])
	}
	return fmt.Errorf("%d problems:\n  %s", len(missing), strings.Join(missing, "\n  "))
}

// checkLengths says why no drawn fault can last as long as it should.
func (m Model) checkLengths() error {
	_, longest := m.lengths()
	switch {
	case m.Least < 0 || m.Most < 0:
		return fmt.Errorf("Least is %v and Most %v: durations must not be negative", m.Least, m.Most)
	case m.Long < 0 || m.Busy < 0:
		return fmt.Errorf("Long is %v and Busy %v: durations must not be negative", m.Long, m.Busy)
	case m.Messages < 0:
		return fmt.Errorf("Messages is %d: it must not be negative", m.Messages)
	case m.Most != 0 && m.Least > m.Most:
		return fmt.Errorf("Least is %v and Most %v: no fault lasts that long and that short", m.Least, m.Most)
	case m.MinDowntime < 0 || m.MinDowntime > longest:
		return fmt.Errorf("MinDowntime is %v: it must be from 0 to Most, which is %v", m.MinDowntime, longest)
	case m.Most != 0 && m.Most < grain:
		return fmt.Errorf("Most is %v, less than the %v that a generated fault lasts", m.Most, grain)
	}
	return nil
}

// CheckWorld says that a world of so many servers leaves all of the model's kinds
// nothing to strike. Some of them may lack servers: a model may serve worlds of
// several sizes.
func (m Model) CheckWorld(servers int) error {
	if len(m.Kinds) == 0 {
		return nil
	}
	least := slices.Min(mapped(m.Kinds, m.serversFor))
	if servers >= least {
		return nil
	}
	return fmt.Errorf("the world has %s, and a fault among %s needs %d: no run would have one",
		english.Plural(servers, "server"), namesOf(m.Kinds), least)
}

// need is a bound without which a kind is never drawn.
type need struct {
	field string
	least any // a bound, or the need in words
	got   any
	met   bool
}

func (n need) String() string {
	if text, ok := n.least.(string); ok {
		return n.field + " of " + text
	}
	return fmt.Sprintf("%s of %v or more", n.field, n.least)
}

func atLeast[T cmp.Ordered](field string, got, least T) need {
	return need{field, least, got, got >= least}
}

func oneOrMore(field string, got []string) need {
	return need{field, "one or more", got, len(got) > 0}
}

// needsOf lists what a fault needs, and how a model meets it.
func needsOf(f Fault, m Model) []need {
	var all []need
	if _, stops := f.(stopper); stops {
		all = append(all, atLeast("MaxDown", m.MaxDown, 1))
	}
	if n, ok := f.(needing); ok {
		all = append(all, n.needs(m)...)
	}
	return all
}

// serversFor is how many servers a world must have for a kind to strike anything.
func (m Model) serversFor(k Kind) int {
	f, _ := OfKind(k)
	return m.serversOf(f)
}

// serversOf is likewise for a fault of the kind; nil is one that there is not.
func (m Model) serversOf(f Fault) int {
	if f != nil && m.aimsAtClients(f.Kind()) {
		return 0
	}
	if c, ok := f.(crowding); ok {
		return c.servers()
	}
	return 1
}

// noSuchKind names the kind that looks most like one that there is not.
func noSuchKind(typed Kind) error {
	if hint := spelling.SkewHint(string(typed)); hint != "" {
		return fmt.Errorf("there is no fault %q; %s", typed, hint)
	}
	kinds := Kinds()
	best := slices.MinFunc(kinds, func(a, b Kind) int {
		return cmp.Compare(spelling.Distance(string(typed), string(a)), spelling.Distance(string(typed), string(b)))
	})
	if spelling.Distance(string(typed), string(best)) <= max(1, len(typed)/2) {
		return fmt.Errorf("there is no fault %q; did you mean %s?", typed, best)
	}
	return fmt.Errorf("there is no fault %q; there are %s", typed, namesOf(kinds))
}

func mapped[A, B any](list []A, f func(A) B) []B {
	out := make([]B, len(list))
	for i, x := range list {
		out[i] = f(x)
	}
	return out
}

func namesOf(kinds []Kind) string {
	return strings.Join(mapped(kinds, func(k Kind) string { return string(k) }), ", ")
}
