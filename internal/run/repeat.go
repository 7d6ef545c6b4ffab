package run

import (
	"distsim/internal/check/lookahead"
	"distsim/internal/check/mistakes"
	"distsim/sim"
)

// Lookahead is for Options.Repeats. It is not part of the API.
func (r *Result) Lookahead() *lookahead.Record { return &lookahead.Record{Looks: r.looks} }

// Repeat runs a finished run's plan again, with every record kept, and says where that
// parts from the first time. If it does, a third run is compared with the second, as two
// recorded ones can name the record that differs. Extra time in which late work did not end is no part
// of a trace, and is left out.
func Repeat(first *Result, again func(Options) (*Result, error)) (*Result, sim.Divergence, error) {
	recording := Options{Records: true, Repeats: first.Lookahead(), scrutiny: scrutiny{depth: mistakes.Memory, earlier: first}}
	recording.Shortcuts.Uncached = true
	second, err := again(recording)
	if err != nil {
		return nil, sim.Divergence{}, err
	}
	d := sim.Diverge(first.Trace, second.Trace)
	if d.Same {
		return second, d, nil
	}
	if err := overTime(first, second); err != nil {
		return nil, sim.Divergence{}, err
	}
	third, err := again(recording)
	if err != nil {
		return second, d, nil
	}
	if exact := sim.Diverge(second.Trace, third.Trace); !exact.Same {
		return second, exact, nil
	}
	d.Message += "; two more runs with full traces agreed with each other"
	return second, d, nil
}
