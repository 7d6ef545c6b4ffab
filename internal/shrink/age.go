package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// younger shortens the time for which the servers run before the clients and faults begin: to none, or else to the least that a seed has.
func (s *searcher) younger() {
	const slack = 1 // idle time may have no records
	age := ageOf(s.best.Plan)
	for _, shorter := range []time.Duration{0, settings.LeastAge} {
		if shorter < age && s.try(withAge(s.best.Plan, age, shorter), slack) {
			return
		}
	}
}

// ageOf is 0 for a plan whose start does not include an age.
func ageOf(p faults.Plan) time.Duration {
	text, _ := p.Param(settings.AgeParam)
	age, err := time.ParseDuration(text)
	if err != nil || sim.Time(age) > p.Start {
		return 0
	}
	return age
}

// WithoutAge returns a plan whose clients and faults begin without idle time before them. It is not part of the API.
func WithoutAge(p faults.Plan) (faults.Plan, settings.Aged) {
	age := ageOf(p)
	if age <= 0 {
		return p, false
	}
	return withAge(p.Clone(), age, 0), true
}

// withAge changes the age of a plan, and moves its start and all its instants to match.
func withAge(p faults.Plan, from, to time.Duration) faults.Plan {
	by := sim.Time(from - to)
	p.Start -= by
	p = warp(p, func(t sim.Time) sim.Time { return t - by })
	i := slices.IndexFunc(p.Params, func(x faults.Param) bool { return x.Name == settings.AgeParam })
	if to == 0 {
		p.Params = slices.Delete(p.Params, i, i+1)
	} else {
		p.Params[i].Value = to.String()
	}
	return p
}
