package scenarios

import "distsim/internal/hunt/engine"

// Batch is the result of a range of consecutive seeds in a hunt. See [engine.Batch].
type Batch = engine.Batch

// Build is the argument of Scenario.Build. It has the world and the parameters of one run. See [engine.Build].
type Build = engine.Build

// Cases makes a scenario explore all runs of a small system, up to a given number of crashes and lost messages. Each
// such run is called a case. See [engine.Cases].
type Cases = engine.Cases

// CasesBy counts the cases that have a given number of crashes and lost messages. See [engine.CasesBy].
type CasesBy = engine.CasesBy

// CasesOf counts the cases that violate a property, and names the first one with the fewest faults. See
// [engine.CasesOf].
type CasesOf = engine.CasesOf

// CasesReport is the result of exploring all cases, as `simctl run --json` prints it. See [engine.CasesReport].
type CasesReport = engine.CasesReport

// Cause groups the failing runs of a hunt. Runs have the same cause if they violate the same property with the same
// message, apart from names, numbers and values. See [engine.Cause].
type Cause = engine.Cause

// Counted is a number that a run reports with Build.Count. See [engine.Counted].
type Counted = engine.Counted

// Counts has the number of operations in a history for each outcome. See [engine.Counts].
type Counts = engine.Counts

// Crew is a function that runs the seeds of a hunt elsewhere, such as in other processes, with Hunt.Batch. See
// [engine.Crew].
type Crew = engine.Crew

// CutShort describes a workload that had not finished when the run ended. See [engine.CutShort].
type CutShort = engine.CutShort

// Declaration has the fault model of a scenario, the lengths of its phases, and the expected result of each property.
// See [engine.Declaration].
type Declaration = engine.Declaration

// Declared is the expected result of one property. See [engine.Declared].
type Declared = engine.Declared

// Failure is a seed whose run violates a property, whether or not the scenario expects that. See [engine.Failure].
type Failure = engine.Failure

// Family has the parameters of one small system, and the limits within which its cases are explored. See
// [engine.Family].
type Family = engine.Family

// FamilyCases has the results of the cases of one Family. See [engine.FamilyCases].
type FamilyCases = engine.FamilyCases

// Hunt is a search for failing seeds. It has the range of seeds and the options. See [engine.Hunt].
type Hunt = engine.Hunt

// HuntReport is what a hunt found, as `simctl hunt --json` prints it. See [engine.HuntReport].
type HuntReport = engine.HuntReport

// HuntState is the progress of a hunt. Hunt.Save receives it, and Hunt.Resume continues from it. See
// [engine.HuntState].
type HuntState = engine.HuntState

// KnownCause counts the runs of a hunt that fail with one of the causes in Hunt.Known. See [engine.KnownCause].
type KnownCause = engine.KnownCause

// LassoReport is the proof that a run without progress is in a livelock or a deadlock. See [engine.LassoReport].
type LassoReport = engine.LassoReport

// Liveness requires progress. After the fault phase, some servers stay healthy and the others fail permanently. One
// operation of a new client must then complete within Bound. See [engine.Liveness].
type Liveness = engine.Liveness

// LivenessReport is the result of the liveness check of one run. See [engine.LivenessReport].
type LivenessReport = engine.LivenessReport

// Measured is one measurement of a run. One of its four embedded fields is set, depending on how it was taken. See
// [engine.Measured].
type Measured = engine.Measured

// Numbers has the median, the 99th percentile, the maximum and the sum of some counts. See [engine.Numbers].
type Numbers = engine.Numbers

// Options says what a run records besides its trace hash. See [engine.Options].
type Options = engine.Options

// Param describes one parameter of a scenario. See [engine.Param].
type Param = engine.Param

// ParamError reports a parameter that a scenario does not have, or a value that it does not accept. See
// [engine.ParamError].
type ParamError = engine.ParamError

// ParamKind says how a parameter's text is read. See [engine.ParamKind].
type ParamKind = engine.ParamKind

// Phase is one phase of a run: "chaos" is the fault phase, "core" the liveness phase, and "quiet" the recovery phase.
// See [engine.Phase].
type Phase = engine.Phase

// Promise says whether a property is expected to hold or to fail. See [engine.Promise].
type Promise = engine.Promise

// PropertyReport is the verdict on one property. See [engine.PropertyReport].
type PropertyReport = engine.PropertyReport

// Quotient is a ratio that a run reports with Build.Ratio. See [engine.Quotient].
type Quotient = engine.Quotient

// Report is the verdict on one run, as `simctl run --json` prints it. See [engine.Report].
type Report = engine.Report

// Run is a finished run. It has the report, the final world, which is read-only, and the plan that replays it. See
// [engine.Run].
type Run = engine.Run

// Sampled is the result of the durations that a run reports with Build.Samples. See [engine.Sampled].
type Sampled = engine.Sampled

// Samples collects the durations, in virtual time, that a run reports under one name. See [engine.Samples].
type Samples = engine.Samples

// Scenario is a named, parameterised system. Name, Declare, Config and Build are required. For all
// fields and methods, see [engine.Scenario]:
//
//	go doc distsim/internal/hunt/engine.Scenario
type Scenario = engine.Scenario

// Setback is a defect of the code under test that no single run can report, such as a crash of the whole process. It
// ends the hunt. See [engine.Setback].
type Setback = engine.Setback

// Shrunk is a small run that fails in the same way as a larger one. See [engine.Shrunk].
type Shrunk = engine.Shrunk

// Small describes the shrunk plan of a failure in the report of a hunt. See [engine.Small].
type Small = engine.Small

// Spread is the distribution of a measurement over the runs of a hunt. See [engine.Spread].
type Spread = engine.Spread

// Symptom is one way in which a run has failed. See [engine.Symptom].
type Symptom = engine.Symptom

// Threshold says where a measurement first rises above 0 in an experiment. It has the last value of the parameter
// before that point, and the first value after it. See [engine.Threshold].
type Threshold = engine.Threshold

// Times has the median, the 99th percentile, the maximum and the sum of some durations. See [engine.Times].
type Times = engine.Times

// Took is a duration, in virtual time, that a run reports with Build.Measure. See [engine.Took].
type Took = engine.Took

// Unapplied is a part of a plan that had no effect on its run, with the reason. See [engine.Unapplied].
type Unapplied = engine.Unapplied

// Unit says whether a measurement is a duration, a count or a ratio. See [engine.Unit].
type Unit = engine.Unit

// Value is a parameter with the text it was given. See [engine.Value].
type Value = engine.Value

// Values has the validated values of all parameters of a run, in the scenario's order. See [engine.Values].
type Values = engine.Values

// Vary makes a scenario an experiment, which runs many seeds for each value of one parameter and compares their
// measurements. See [engine.Vary].
type Vary = engine.Vary

// VaryReport is what an experiment found, as `simctl run --json` prints it. See [engine.VaryReport].
type VaryReport = engine.VaryReport

// VaryRow has the results of an experiment for one value of its parameter. See [engine.VaryRow].
type VaryRow = engine.VaryRow

// Weaken removes the assumptions of a protocol one at a time, and counts the seeds that then fail. See [engine.Weaken].
type Weaken = engine.Weaken

// Weakening is a variant of a scenario that lacks one assumption of its protocol. See [engine.Weakening].
type Weakening = engine.Weakening

// The values of [Unit].
const (
	OfTime  = engine.OfTime  // a duration in virtual time, from Build.Measure, MeasureFirst or Samples
	OfCount = engine.OfCount // a number, from Build.Count
	OfRatio = engine.OfRatio // a ratio, from Build.Ratio
)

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

// Always declares that a property is violated in every run.
//
// Deprecated: other tools use this word for a property that always holds. Use [AlwaysFails].
const Always = AlwaysFails

// Sometimes declares that a property is violated in some runs of a hunt.
//
// Deprecated: other tools use this word for a property that holds at least once. Use [SometimesFails].
const Sometimes = SometimesFails

// Suggest returns a hint for an error about an unknown name. If a known name is similar to the typed one, the hint is `
// (did you mean "x"?)`. Otherwise it lists the known names.
func Suggest(typed string, known []string) string { return engine.Suggest(typed, known) }

// Problems lists the classic problems of distributed systems that the scenarios demonstrate. Each has a broken scenario
// and a fixed one.
func Problems() []string { return engine.Problems() }

// ShownBy lists the problems that the given scenarios demonstrate, in the order of [Problems].
func ShownBy(all []*Scenario) []string { return engine.ShownBy(all) }

// About picks the scenarios that show a problem, broken or fixed.
func About(all []*Scenario, problem string) []*Scenario { return engine.About(all, problem) }

// Find looks a scenario up by name.
func Find(all []*Scenario, name string) (*Scenario, bool) { return engine.Find(all, name) }

// Names lists the names, in order.
func Names(all []*Scenario) []string { return engine.Names(all) }
