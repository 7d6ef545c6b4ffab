package story

import (
	"testing"

	"distsim/sim"
)

// A user's invariant may begin with the same words as a verdict of checker/service.
func TestOnlyVerdictsOfServicesGetTheirHeadlines(t *testing.T) {
	const detail = "disagreement: n1 has 1; n2 has 2"
	for want, v := range map[string]sim.Violation{
		"n1 has 1":          {Property: "atomic-commit", Detail: detail},
		detail:              {Property: "agreement", Detail: detail},
		"two values chosen": {Property: "atomic-commit", Detail: detail, Headline: "two values chosen"},
	} {
		if got := headline(v, nil); got != want {
			t.Errorf("%s: the headline is %q, want %q", v.Property, got, want)
		}
	}
}
