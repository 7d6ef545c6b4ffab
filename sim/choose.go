package sim

import "fmt"

// Outcomes declares what a decision may come to.
type Outcomes struct {
	Kind OutcomeKind
	PPM  uint32 // Chance: parts per million for yes
	N    int64  // Pick: the outcomes are 0 … N−1
	Dist Dist   // Value: a duration drawn from it, in nanoseconds
}

// OutcomeKind tells the three shapes of a decision apart.
type OutcomeKind uint8

const (
	Chance OutcomeKind = iota + 1 // yes (1) or no (0)
	Pick                          // one of n
	Value                         // a duration from a distribution
)

// Chooser is the one seam through which all decisions of a run go. It gets the
// identity, the declared outcomes and what the seed would say, and returns the
// outcome: drawn itself, a plan's override, or the next branch of a search.
// A nil Chooser means drawn, always, and costs nothing.
type Chooser interface {
	Choose(id Identity, o Outcomes, drawn int64) int64
}

// Passer is a Chooser that lets some messages through where links are cut. It is asked about those
// alone that would be stopped.
type Passer interface{ Passes(id Identity) bool }

// ChooserFunc lets a function be a Chooser.
type ChooserFunc func(id Identity, o Outcomes, drawn int64) int64

// Choose calls f.
func (f ChooserFunc) Choose(id Identity, o Outcomes, drawn int64) int64 { return f(id, o, drawn) }

// seat gives the Chooser, if there is one, its say, or takes it away.
func (w *World) seat(asked bool) {
	cfg := &w.cfg
	w.chooser, w.explore = nil, nil
	if asked && cfg.Chooser != nil {
		w.chooser, w.explore = cfg.Chooser, cfg.Explore
	}
	w.net.pass, _ = w.chooser.(Passer)
	w.net.rulesChanged(w.chooser)
	w.observed = cfg.Records || cfg.Fingerprint || cfg.FreezeCheck || cfg.Observer != nil || cfg.Break != nil || w.explore != nil
}

// choose asks the chooser and checks that it stayed within what was declared.
func (w *World) choose(id Identity, o Outcomes, drawn int64) int64 {
	v := w.chooser.Choose(id, o, drawn)
	switch { // no assert: its arguments would be allocated for every decision
	case o.Kind == Chance && v != 0 && v != 1:
		panic(fmt.Sprintf("sim: the chooser returned %d for a yes-or-no decision (%v)", v, id))
	case o.Kind == Pick && (v < 0 || v >= o.N):
		panic(fmt.Sprintf("sim: the chooser picked %d of %d (%v)", v, o.N, id))
	case v < 0:
		panic(fmt.Sprintf("sim: the chooser gave the negative duration %d (%v)", v, id))
	}
	return v
}

func outcome(yes bool) int64 {
	if yes {
		return 1
	}
	return 0
}
