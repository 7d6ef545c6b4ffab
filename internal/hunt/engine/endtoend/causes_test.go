package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/internal/hunt/engine"
)

// strictFigure8 expects no violation. Its runs violate one property, or three.
func strictFigure8() *engine.Scenario {
	s := named("figure-8")
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties, d.Demand = nil, nil
		return d
	}
	return s
}

func TestKnownCausesAreCountedAndHideNoOthers(t *testing.T) {
	h := engine.Hunt{Scenario: strictFigure8(), From: 1, To: 12, Keep: true}
	counts := map[string]uint64{}
	var names []string
	for _, x := range mustHunt(t, h).Failures {
		for _, s := range append([]engine.Symptom{{Cause: x.Cause}}, x.Also...) {
			if counts[s.Cause]++; counts[s.Cause] == 1 {
				names = append(names, s.Cause)
			}
		}
	}
	if len(names) < 2 {
		t.Fatalf("the causes are %q, want several", names)
	}

	h.Known = names[:1]
	some := mustHunt(t, h)
	if some.Exit() != 1 || slices.ContainsFunc(some.Failures, func(x engine.Failure) bool { return x.Cause == names[0] || !strings.HasPrefix(x.Cause, x.Property) }) {
		t.Errorf("exit %d with the failures %+v, want only those of other causes", some.Exit(), some.Failures)
	}
	workers := h
	workers.Known = nil
	h.Crew = inBatches(workers)
	if got := mustHunt(t, h); fmt.Sprint(got.Causes, got.Known) != fmt.Sprint(some.Causes, some.Known) {
		t.Errorf("with a crew: %v %v\nwithout: %v %v", got.Causes, got.Known, some.Causes, some.Known)
	}

	var state engine.HuntState
	h.Known, h.Keep, h.Crew, h.Save = names, false, nil, func(s engine.HuntState) { state = s }
	all := mustHunt(t, h)
	if all.Exit() != 0 || all.Ran != 12 {
		t.Errorf("exit %d after %d seeds, want 0 after 12", all.Exit(), all.Ran)
	}
	for _, k := range all.Known {
		if k.Count != counts[k.Name] {
			t.Errorf("%s: counted %d, want %d", k.Name, k.Count, counts[k.Name])
		}
	}

	h.Resume, h.Save = &state, nil
	if got := mustHunt(t, h); fmt.Sprint(got.Known) != fmt.Sprint(all.Known) {
		t.Errorf("resumed: %v, want %v", got.Known, all.Known)
	}
	h.Known = names[1:]
	if _, err := h.Run(t.Context()); err == nil || !strings.Contains(err.Error(), "the known causes have changed") {
		t.Errorf("resumed with other causes: got %v", err)
	}
}
