package engine

import "distsim/internal/testrunner"

func init() {
	testrunner.Mark = func(scenario any) { scenario.(*Scenario).asTest = true }
	testrunner.Marked = func(scenario any) bool { return scenario.(*Scenario).asTest }
	testrunner.LimitsOf = func(hunt any) *testrunner.Limits { return &hunt.(*Hunt).limits }
}
