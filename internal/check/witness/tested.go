package witness

import (
	"maps"
	"slices"
	"strings"
)

// What a plan records as tested. Plans store these words.
const (
	testedJudge     = "checker"
	testedCheck     = "check"
	testedListed    = "property"
	testedWitness   = "witness"
	testedRaces     = "races"
	testedRestart   = "restart"
	testedOperation = "operation " // and its kind
)

// oftenOK is how often a kind of operation must have succeeded before a change, so that it is no luck.
const oftenOK = 5

// Tested lists what a change must keep to count as a fix of a property. The record all is of failing and passing runs,
// and passing only of the latter.
func Tested(all, passing *Record, property string) (list []string) {
	if all == nil {
		return nil
	}
	passing = New().Plus(passing)
	_, listed := passing.Properties[property]
	add := func(what string, was bool) {
		if was {
			list = append(list, what)
		}
	}
	add(testedJudge, all.HasJudge)
	add(testedCheck, all.HasCheck && property == "check")
	add(testedListed, listed)
	add(testedWitness, passing.hasWitness(property))
	add(testedRaces, all.Races == Found)
	add(testedRestart, all.Restart == Found)
	for _, kind := range slices.Sorted(maps.Keys(all.Operations)) {
		add(testedOperation+kind, all.Operations[kind].OK >= oftenOK)
	}
	return list
}

// hasWitness also accepts that of a checker which names the property only when it is violated.
func (r *Record) hasWitness(property string) bool {
	return r.Is(property, Found) || r.Is(Anonymous, Found)
}

// Lost says what the runs after a change lack of that list, as the end of a sentence; "" if they lack nothing.
func (r *Record) Lost(tested []string, property string) string {
	had := func(what string) bool { return slices.Contains(tested, what) }
	var lost []string
	for _, what := range tested {
		kind, ok := strings.CutPrefix(what, testedOperation)
		if ok && !r.Kindless && r.Operations[kind].OK == 0 {
			lost = append(lost, kind)
		}
	}
	_, listed := r.Properties[property]
	switch {
	case had(testedListed) && !listed, had(testedCheck) && !r.HasCheck:
		return "the test no longer checks " + property
	case had(testedJudge) && !r.HasJudge:
		return "the test no longer has a checker"
	case len(lost) > 0:
		return "these operations no longer succeed: " + strings.Join(lost, ", ")
	case had(testedWitness) && !r.hasWitness(property):
		return "none of them could have violated " + property
	case had(testedRaces) && (r.lacksRaces() || r.Dependent && r.Races != Found):
		return "they no longer test races between clients"
	case had(testedRestart) && (r.lacksRestart() || r.Dependent && r.Restart != Found):
		return "they no longer test what survives a restart"
	}
	return ""
}
