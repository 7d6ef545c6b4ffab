package story

import (
	"strings"

	"distsim/internal/describe/faultindex"
)

// livenessFaults is the step in which the liveness check injects its own faults, such as stopping
// a minority. It has no text if the check injected none.
func (t *Teller) livenessFaults() moment {
	check := faultindex.LivenessCheck(t.trace)
	if check == 0 {
		return moment{}
	}
	m := moment{note: "this lasts until the check ends", weight: named}
	var words []string
	for _, f := range t.faults {
		if f.Fault > check {
			m.seq, words = f.Fault, append(words, f.Words)
		}
	}
	if len(words) > 0 {
		m.text = "the liveness check begins: " + strings.Join(words, "; ")
	}
	return m
}
