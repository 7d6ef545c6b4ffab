package scenarios

import "distsim/internal/hunt/engine"

// Build is the argument of Scenario.Build. It has the world and the parameters of one run. See [engine.Build].
type Build = engine.Build

// Cases makes a scenario explore all runs of a small system, up to a given number of crashes and lost messages. Each
// such run is called a case. See [engine.Cases].
type Cases = engine.Cases

// Declaration has the fault model of a scenario, the lengths of its phases, and the expected result of each property.
// See [engine.Declaration].
type Declaration = engine.Declaration

// Declared is the expected result of one property. See [engine.Declared].
type Declared = engine.Declared

// Family has the parameters of one small system, and the limits within which its cases are explored. See
// [engine.Family].
type Family = engine.Family

// Liveness requires progress. After the fault phase, some servers stay healthy and the others fail permanently. One
// operation of a new client must then complete within Bound. See [engine.Liveness].
type Liveness = engine.Liveness

// Options says what a run records besides its trace hash. See [engine.Options].
type Options = engine.Options

// Param describes one parameter of a scenario. See [engine.Param].
type Param = engine.Param

// ParamKind says how a parameter's text is read. See [engine.ParamKind].
type ParamKind = engine.ParamKind

// Promise says whether a property is expected to hold or to fail. See [engine.Promise].
type Promise = engine.Promise

// PropertyReport is the verdict on one property. See [engine.PropertyReport].
type PropertyReport = engine.PropertyReport

// Report is the verdict on one run, as `simctl run --json` prints it. See [engine.Report].
type Report = engine.Report

// Run is a finished run. It has the report, the final world, which is read-only, and the plan that replays it. See
// [engine.Run].
type Run = engine.Run

// Scenario is a named, parameterised system. These are its main fields:
//
//   - Name is its name in simctl and in plans, and Params are its parameters.
//   - Declare returns the fault model, the lengths of the phases and the expected results.
//   - Config returns the network and the disks.
//   - Build adds the servers, clients and invariants.
//   - Judge checks the history of a run.
//
// This command lists all fields and methods of [engine.Scenario]:
//
//	go doc distsim/internal/hunt/engine.Scenario
type Scenario = engine.Scenario

// Value is a parameter with the text it was given. See [engine.Value].
type Value = engine.Value

// Values has the validated values of all parameters of a run, in the scenario's order. See [engine.Values].
type Values = engine.Values

// Vary makes a scenario an experiment, which runs many seeds for each value of one parameter and compares their
// measurements. See [engine.Vary].
type Vary = engine.Vary

// Weakening is a variant of a scenario that lacks one assumption of its protocol. See [engine.Weakening].
type Weakening = engine.Weakening

// The values of [ParamKind].
const (
	Int      = engine.Int      // such as 5
	Duration = engine.Duration // such as 150ms
	Bool     = engine.Bool     // true or false
	Choice   = engine.Choice   // one of Param.Words
	Text     = engine.Text     // any text, such as a path
)

// The values of [Promise].
const (
	Holds          = engine.Holds          // holds in every run
	AlwaysFails    = engine.AlwaysFails    // violated in every run
	SometimesFails = engine.SometimesFails // violated in some runs of a hunt
	Open           = engine.Open           // may hold or be violated in any run
)

// Find looks a scenario up by name.
func Find(all []*Scenario, name string) (*Scenario, bool) { return engine.Find(all, name) }
