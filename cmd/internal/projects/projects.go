// Package projects lets simfleet hunt Compose projects, which only simctl's packages can open.
package projects

import "distsim/scenarios"

// Scenario is the scenario in the plans of simctl test. Their parameters name the project.
const Scenario = "compose"

// An Opener returns the scenario of a project in the working directory.
type Opener func(params scenarios.Values) (*scenarios.Scenario, error)

// TestPrefix begins the name of the scenario of a go test: go-test/PACKAGE.TEST.
const TestPrefix = "go-test/"

// A Test is a go test that has been built and started.
type Test struct {
	Scenario *scenarios.Scenario
	Digest   string // is equal for copies of its sources that the same toolchain compiles, wherever they are
}
