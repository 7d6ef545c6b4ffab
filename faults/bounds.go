package faults

import (
	"fmt"
	"slices"
	"time"
)

// Bounds restricts the faults of a test further than its [Model] does. Plans that are derived from a failing plan, as
// in shrinking, stay within the Bounds so that they fail for the same reason. The zero Bounds allows everything.
type Bounds struct {
	// Script is true if the faults come from a script and not from a model. A derived plan may then drop faults, but
	// not change them.
	Script bool

	// Least is the minimum duration of a generated fault, for each kind that has one.
	Least map[Kind]time.Duration
}

// Bounds returns the bounds of the faults that the model generates.
func (m Model) Bounds() Bounds {
	least, _ := m.lengths()
	if least == 0 || m.Scenes && m.Least == 0 {
		return Bounds{}
	}
	b := Bounds{Least: map[Kind]time.Duration{}}
	for _, k := range slices.Concat(m.Kinds, m.ThoroughKinds) {
		if !m.inScenes(k) {
			b.Least[k] = least
		}
	}
	return b
}

// inScenes reports whether scenes generate faults of a kind. Those last a number of steps, whatever Least is.
func (m Model) inScenes(k Kind) bool {
	m.Servers = max(m.Servers, 2) // it is not known before the world is built
	return m.Scenes && (k == "straggler" || k == "clock_drift" ||
		slices.ContainsFunc(situations, func(s situation) bool { return s.kind == k && s.possible(m) }))
}

// Check returns an error if the derived faults are outside the bounds. A derived fault may be shorter than Least if one
// of the original faults of the same kind is at least as short.
func (b Bounds) Check(derived, original []Entry) error {
	if b.Script {
		return scripted(derived, original)
	}
	for _, e := range derived {
		if least := b.Least[e.Fault.Kind()]; e.For < b.least(e, original) {
			return fmt.Errorf("it has a %s of %v, but in this test a %[1]s lasts %[3]v or more", e.Fault.Kind(), e.For, least)
		}
	}
	return nil
}

// Clamp returns the derived faults, adjusted to fit the bounds. It lengthens faults that are too short, and replaces a
// changed script with the original. It does not modify its arguments.
func (b Bounds) Clamp(derived, original []Entry) []Entry {
	switch {
	case b.Check(derived, original) == nil:
		return derived
	case b.Script:
		return append([]Entry{}, original...)
	}
	derived = slices.Clone(derived)
	for i, e := range derived {
		derived[i].For = max(e.For, b.least(e, original))
	}
	return derived
}

// least is how long a derived fault must last; 0 if it has no end, or is long enough.
func (b Bounds) least(e Entry, original []Entry) time.Duration {
	least := b.Least[e.Fault.Kind()]
	if e.For == 0 || e.For >= least {
		return 0
	}
	for _, o := range original {
		if o.For > 0 && o.Fault.Kind() == e.Fault.Kind() {
			least = min(least, o.For)
		}
	}
	return least
}

// scripted says which of some faults a script does not have, or nil.
func scripted(derived, script []Entry) error {
	listed := map[string]bool{}
	for _, e := range script {
		listed[asScripted(e)] = true
	}
	for _, e := range derived {
		if listed[asScripted(e)] {
			continue
		}
		if i := slices.IndexFunc(script, func(o Entry) bool { return o.Fault.Kind() == e.Fault.Kind() }); i >= 0 {
			return fmt.Errorf("it has %s, but the script has %s", asScripted(e), asScripted(script[i]))
		}
		return fmt.Errorf("it has a %s, but the script has none", e.Fault.Kind())
	}
	return nil
}

// asScripted spells an entry without what a run adds: whom its target meant, and the lines that stalled.
func asScripted(e Entry) string {
	e.Fault = Forget(e.Fault)
	if stall, ok := e.Fault.(Stall); ok {
		stall.Lines = nil
		e.Fault = stall
	}
	return e.String()
}
