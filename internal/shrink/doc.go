// Package shrink reduces a failing plan to the few faults that matter.
//
// [Search] removes faults, operations, machines and time, as long as the plan still fails.
// [distsim/internal/shrink/reduce.Reduce] calls it for any simulated system.
//
// The same input gives the same result. The result is a local minimum, and it is only as good as the identities that keep
// the rest of a run as it was when one fault is removed.
//
// This folder is the whole stage of shrinking. This package only edits plans; the others are:
//
//   - reduce: runs the candidates, has the passes that need the records of a run, and decides the order of all passes
//   - reorder: edits the schedule of a run step by step, if removing faults is not enough
//   - ddmin, reruns: delta debugging of a list, and the budgets of runs with guests
//
// Contents: list.go selecting from a list of faults ·
// milder.go shorter and weaker faults · search.go a search · found.go what it lowers ·
// searcher.go its budget and its best plan · passes.go how it lowers that, times.go and
// in time · worlds.go a plan for a smaller world · leaps.go large random reductions ·
// scenes.go excerpts of long costly runs · amplify.go fewer but stronger faults ·
// costly.go the order for costly runs · thin.go large parts at once, and only the end · episodes.go one episode · aim.go the last fault at other occasions ·
// races.go one stall and its crash · ahead.go several plans at once.
package shrink
