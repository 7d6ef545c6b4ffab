// Package counterfactual explains a small run that broke a promise: what was promised, what led to the end,
// and what it takes.
//
//	why, err := counterfactual.Explain(subject, result, "linearizable", counterfactual.Options{})
//	why.WriteText(os.Stdout, 80)
//
// The steps are those of package outline, which tests the faults. Unless only the
// text is wanted, the run is also repeated without each operation and message among them, with other futures from each on,
// which shows from where on it was too late, and with single messages that a cut link had stopped.
//
// The result is a function of the plan. It is meant for runs that package reduce has made small: the
// cost is one run for each thing that is tried.
//
// Contents: explanation.go what an explanation is · explain.go how it is found · outline.go from an outline ·
// facts.go what may be told · without.go running again without it ·
// futures.go the point of no return · nearest.go what little would have saved the run · text.go the
// explanation as text · unusual*.go the steps that differ most from those of passing runs; see [Rank] ·
// hints.go those that an outline lacks.
//
// # Design
//
// Unusual steps are ranked by facts about steps, not by coverage of runs. Passing runs execute the same lines as failing
// ones, so the unit of comparison is one call of a handler. The weights are fitted to the zoo and the fixtures, and judged
// on bugs that were written afterwards.
package counterfactual
