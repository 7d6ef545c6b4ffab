// Package shrink reduces a failing plan to the few faults that matter.
//
// Use [Search], or [distsim/internal/shrink/reduce.Reduce], which calls it for any simulated system. [Shrink] is deprecated.
//
// What holds for Shrink: the result fails as judged by the caller, no single fault,
// override or listed operation of it can be removed (unless the budget ran out,
// which it says), and the same input gives the same result with the same number
// of re-runs. Limits: it is a local minimum, not the least there is; and it is
// only as good as the identities that keep the rest of a run as it was when one
// fault is removed.
//
// Search goes further: it also removes operations, machines and time, where a System can run such plans,
// and weighs what is left. Package internal/shrink/reduce has one for any simulated system.
//
// Contents: shrink.go the order of things · list.go removing from a list ·
// milder.go shorter and weaker faults · search.go a search · found.go what it lowers ·
// searcher.go its budget and its best plan · passes.go how it lowers that, times.go and
// in time · worlds.go other seeds and smaller worlds · leaps.go large random reductions ·
// scenes.go excerpts and condense.go samples of long runs · amplify.go fewer but stronger faults ·
// costly.go the order for costly runs · thin.go large parts at once, and only the end · episodes.go one episode · aim.go the last fault at other occasions ·
// races.go one stall and its crash · ahead.go several plans at once.
package shrink
