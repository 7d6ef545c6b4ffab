package engine

import (
	"cmp"
	"fmt"
	"sync"

	"distsim/internal/hunt/survey"
	"distsim/internal/plan/rounds"
	"distsim/internal/run"
)

// surveys holds the essential types of messages, by scenario and parameters. They are no field of a Scenario, because a
// copy may get other servers.
var surveys struct {
	sync.Mutex
	of map[surveyKey]func() []string
}

type surveyKey struct {
	scenario *Scenario
	params   string
}

const mostSurveys = 4096

// rounds is what the scenario's model allows of the search for bugs of consensus.
func (s *Scenario) rounds(system *run.System, values Values) rounds.Options {
	o, _ := survey.Allowed(system.Model, system.World.Net)
	if !o.Lasting {
		return o
	}
	surveys.Lock()
	defer surveys.Unlock()
	if surveys.of == nil || len(surveys.of) >= mostSurveys {
		surveys.of = map[surveyKey]func() []string{}
	}
	key := surveyKey{cmp.Or(s.scripted, s), fmt.Sprintf("%q", planParams(values))}
	if surveys.of[key] == nil {
		test := *system // the caller may change it
		surveys.of[key] = sync.OnceValue(func() []string { return survey.Essential(test, s.Hang) })
	}
	o.Essential = surveys.of[key]
	return o
}
