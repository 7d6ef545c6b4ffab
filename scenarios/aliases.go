package scenarios

import "distsim/scenarios/engine"

// Batch is the result of consecutive seeds of a hunt. See [engine.Batch].
type Batch = engine.Batch

// Build is what a scenario's Build gets to work with. See [engine.Build].
type Build = engine.Build

// Cases makes a scenario the search of all runs of a small system: those with at most so many crashes, each at any
// effect of any server, and at most so many lost messages (see package explore). See [engine.Cases].
type Cases = engine.Cases

// CasesBy counts the cases with so many deviations. See [engine.CasesBy].
type CasesBy = engine.CasesBy

// CasesOf counts the cases in which a property was broken, with the first of those that deviate least. See
// [engine.CasesOf].
type CasesOf = engine.CasesOf

// CasesReport is what a search found, as `simctl run --json` prints it. See [engine.CasesReport].
type CasesReport = engine.CasesReport

// Cause is what failing runs of a hunt have in common: the property, and how its violation reads without names,
// numbers and values. See [engine.Cause].
type Cause = engine.Cause

// Counted is a number: Build.Count. See [engine.Counted].
type Counted = engine.Counted

// Counts are the operations of a history by outcome. See [engine.Counts].
type Counts = engine.Counts

// Crew has the seeds of a hunt run elsewhere, by Hunt.Batch. See [engine.Crew].
type Crew = engine.Crew

// CutShort is a workload that was not done when the run ended. See [engine.CutShort].
type CutShort = engine.CutShort

// Declaration is what a scenario says about its runs. See [engine.Declaration].
type Declaration = engine.Declaration

// Declared is the promise about one property. See [engine.Declared].
type Declared = engine.Declared

// Failure is one seed with a violation: undeclared, or declared and seen. See [engine.Failure].
type Failure = engine.Failure

// Family is the parameters of one small system, and the bounds of its search. See [engine.Family].
type Family = engine.Family

// FamilyCases is what became of the cases of one family. See [engine.FamilyCases].
type FamilyCases = engine.FamilyCases

// Hunt is a range of seeds to try, and how. See [engine.Hunt].
type Hunt = engine.Hunt

// HuntReport is what a hunt found, as `simctl hunt --json` prints it. See [engine.HuntReport].
type HuntReport = engine.HuntReport

// HuntState is how far a hunt is: what Hunt.Save is told, and Hunt.Resume goes on from. See [engine.HuntState].
type HuntState = engine.HuntState

// KnownCause counts the runs of a hunt that have one of Hunt.Known. See [engine.KnownCause].
type KnownCause = engine.KnownCause

// LassoReport is the proof that a stalled run goes round in circles, or stands still. See [engine.LassoReport].
type LassoReport = engine.LassoReport

// Liveness is a promise of progress: once faults have stopped and a core of servers is well, the others having failed
// for good, one operation of a fresh client is answered within Bound. See [engine.Liveness].
type Liveness = engine.Liveness

// LivenessReport is how the core fared. See [engine.LivenessReport].
type LivenessReport = engine.LivenessReport

// Measured is a figure of one run: of the four embedded ones the one that says how it was taken. See
// [engine.Measured].
type Measured = engine.Measured

// Numbers are the ranks of counts, likewise. See [engine.Numbers].
type Numbers = engine.Numbers

// Options are what a run records beside its hash. See [engine.Options].
type Options = engine.Options

// Param is one knob of a scenario. See [engine.Param].
type Param = engine.Param

// ParamError is a parameter that a scenario does not have or cannot take. See [engine.ParamError].
type ParamError = engine.ParamError

// ParamKind says how a parameter's text is read. See [engine.ParamKind].
type ParamKind = engine.ParamKind

// Phase is a stretch of a run: chaos, core, quiet. See [engine.Phase].
type Phase = engine.Phase

// Promise is what is declared about a property. See [engine.Promise].
type Promise = engine.Promise

// PropertyReport is the verdict on one property. See [engine.PropertyReport].
type PropertyReport = engine.PropertyReport

// Quotient is a number of something for each of something else: Build.Ratio. See [engine.Quotient].
type Quotient = engine.Quotient

// Report is the verdict on one run, as `simctl run --json` prints it. See [engine.Report].
type Report = engine.Report

// Run is a finished run: its report, the world it left (read only) and the plan that repeats it. See [engine.Run].
type Run = engine.Run

// Sampled is many spans of virtual time: Build.Samples. See [engine.Sampled].
type Sampled = engine.Sampled

// Samples are the spans of virtual time that a run reports under one name. See [engine.Samples].
type Samples = engine.Samples

// Scenario is a named, parameterised system. Name, Declare, Config and Build are required. For all
// fields and methods, see [engine.Scenario]:
//
//	go doc distsim/scenarios/engine.Scenario
type Scenario = engine.Scenario

// Setback is a fault of the code under test that no run can report, and that ends a hunt. See [engine.Setback].
type Setback = engine.Setback

// Shrunk is a small run that fails as a larger one did. See [engine.Shrunk].
type Shrunk = engine.Shrunk

// Small is a smaller run that fails as a find does. See [engine.Small].
type Small = engine.Small

// Spread is how a measure is spread over the runs of a hunt. See [engine.Spread].
type Spread = engine.Spread

// Symptom is one way in which a run has failed. See [engine.Symptom].
type Symptom = engine.Symptom

// Threshold is where a measure leaves 0. See [engine.Threshold].
type Threshold = engine.Threshold

// Times are the ranks of spans of virtual time. See [engine.Times].
type Times = engine.Times

// Took is a span of virtual time: Build.Measure. See [engine.Took].
type Took = engine.Took

// Unapplied is a part of a plan that its run was not touched by, and why. See [engine.Unapplied].
type Unapplied = engine.Unapplied

// Unit is what the figures of a measure are numbers of. See [engine.Unit].
type Unit = engine.Unit

// Value is a parameter with the text it was given. See [engine.Value].
type Value = engine.Value

// Values are the resolved parameters of a run, in the scenario's order; every text has been checked. See
// [engine.Values].
type Values = engine.Values

// Vary makes a scenario an experiment: many seeds for each value of one parameter, and how some measures are spread
// over them. See [engine.Vary].
type Vary = engine.Vary

// VaryReport is what an experiment found, as `simctl run --json` prints it. See [engine.VaryReport].
type VaryReport = engine.VaryReport

// VaryRow is one value of the parameter. See [engine.VaryRow].
type VaryRow = engine.VaryRow

// Weaken runs seeds without one guarantee after the other, and counts the runs that notice. See [engine.Weaken].
type Weaken = engine.Weaken

// Weakening is a scenario without one of the guarantees of its protocol. See [engine.Weakening].
type Weakening = engine.Weakening

// The values of [Unit].
const (
	OfTime  = engine.OfTime  // virtual time: Measure, MeasureFirst, Samples
	OfCount = engine.OfCount // Count
	OfRatio = engine.OfRatio // Ratio
)

// The values of [ParamKind].
const (
	Int      = engine.Int      // 5
	Duration = engine.Duration // 150ms
	Bool     = engine.Bool     // true, false
	Choice   = engine.Choice   // one of Words
	Text     = engine.Text     // any text, such as a path
)

// The values of [Promise].
const (
	Holds          = engine.Holds          // in every run
	AlwaysFails    = engine.AlwaysFails    // violated in every run
	SometimesFails = engine.SometimesFails // violated in some runs of a hunt
	Open           = engine.Open           // nothing: it may be violated, in however many runs
)

// Always declares that a property is violated in every run.
//
// Deprecated: other tools use this word for a property that always holds. Use [AlwaysFails].
const Always = AlwaysFails

// Sometimes declares that a property is violated in some runs of a hunt.
//
// Deprecated: other tools use this word for a property that holds at least once. Use [SometimesFails].
const Sometimes = SometimesFails

// Suggest is ` (did you mean "x"?)` when one of the known names is near to what
// was typed, else a list of them.
func Suggest(typed string, known []string) string { return engine.Suggest(typed, known) }

// Problems are the problems of distributed systems that scenarios can be about: each
// has a broken and a fixed one.
func Problems() []string { return engine.Problems() }

// ShownBy lists the problems that some of the scenarios are about, in the order of
// Problems.
func ShownBy(all []*Scenario) []string { return engine.ShownBy(all) }

// About picks the scenarios that show a problem, broken or fixed.
func About(all []*Scenario, problem string) []*Scenario { return engine.About(all, problem) }

// Find looks a scenario up by name.
func Find(all []*Scenario, name string) (*Scenario, bool) { return engine.Find(all, name) }

// Names lists the names, in order.
func Names(all []*Scenario) []string { return engine.Names(all) }

// Plural counts things in words: 1 seed, 2 seeds.
func Plural[N int | uint64](n N, thing string) string { return engine.Plural(n, thing) }
