// Package certify tells a bug that is fixed from one that has only moved.
//
// A failing plan that passes after a change proves little: a small shift in timing can steer this one run
// past the same bug. So perturbed plans run too, each with a seed of its own, and some with other latencies
// or slightly shifted faults and operations. Measure counts how many fail while the bug is there, and Check
// runs them again after the change. Runs with the same trace count once.
//
//	share := certify.Measure(subject, plan, "linearizable", certify.Options{}) // with the bug
//	plan.Expect.Near = share
//	certificate, err := certify.Check(subject, plan, "linearizable", certify.Options{}) // after the change
//
// They run until so many have passed that Fisher's exact test rejects an unchanged failure rate at 1 in
// 1,000. The verdict is then Fixed if a search that aims the plan's faults at other events finds no failure either.
// A change that makes the bug rarer, or moves it beyond that search, can still pass for a fix.
// If the plan records its cause, a run with another one does not fail as before; see Otherwise.
//
// A minimized plan pins its schedule, and passes after almost any change. So all variations are those of the plan in
// its Expect.Unpinned, if it has one.
//
// A change can also hide a plan with all its variations. So MeasureSeeds records in Expect.Seeds which generated runs
// fail. Check repeats those, and then tries other seeds. If too few perturbed plans failed (Enough is 0), or the change
// leaves a part of the plan without effect that Expect.Idle does not list, the same test on the seeds decides. A test of guests can afford few seeds,
// so go test counts those that have the recipe of the seed that failed.
//
// If too few seeds failed too, MeasureFutures gives Expect.Futures: many more seeds, or
// reruns that are reseeded from a record on. The latter count only if the changed code runs exactly as
// before up to that record, since a shift in timing would steer all of them past the bug at once.
//
// A change that keeps the test from finding anything is no fix. So Expect.Tested records what the runs could have found
// before the change, and Check demands the same of the runs after it; see Certificate.Lost.
//
// # What a certificate can miss
//
//   - Perturbed plans miss a bug that keeps its failure rate in less than 1 case of 1,000. That is 2 of 1,000 if a budget
//     or Ctrl-C cut the first count short.
//   - The fewer plans failed before, the more must pass. For a very rare failure no number is enough.
//   - Runs with the same trace count once. So a fix cannot be confirmed for a system whose runs do not vary with the seed.
//   - Retimed plans keep the seed, and aim the faults at other events. They can find a bug that has moved, but their passes
//     are not evidence.
//   - A plan without Expect.Tested, as earlier releases wrote it, demands only that some operation succeeds.
//   - Only plans with guests or an audit record their causes. For others, every violation of the property counts.
//   - Violations of other properties are listed, and do not change the verdict. A run that one of them ends early is no
//     pass.
package certify
