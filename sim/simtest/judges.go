package simtest

import (
	"errors"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// Judges combines checkers for one history, and returns the results of all.
//
//	cfg.Judge = simtest.Judges(simtest.Linearizable(spec.KV()), service.ExactlyOnce)
//
// Some built-in checkers, such as [Linearizable] and those for transactions, accept only operations of their own type.
// Judges gives each of them only those operations. If one then has nothing to check although operations succeeded, the
// result is inconclusive. An operation that no checker accepts is an error.
func Judges(judges ...Judge) Judge {
	return func(h []history.Op) (all []checker.Result, err error) {
		if len(judges) == 0 || slices.ContainsFunc(judges, func(j Judge) bool { return j == nil }) {
			return nil, misuse.Workload{Err: errors.New("simtest.Judges needs at least one checker, and none may be nil")}
		}
		var selective []misuse.Foreign
		for i, judge := range judges {
			results, failure := judge(h)
			if foreign, ok := errors.AsType[misuse.Foreign](failure); ok {
				selective = append(selective, foreign)
				results, failure = judgeOwn(judge, i+1, h, foreign)
			}
			all, err = appendNew(all, results), errors.Join(err, failure)
		}
		if err == nil && len(selective) == len(judges) {
			err = unchecked(h, selective)
		}
		return all, err
	}
}

// judgeWithSetup leaves out the operations of Config.Setup that are not of the checker's kind, such as a migration.
func judgeWithSetup(judge Judge, h []history.Op) ([]checker.Result, error) {
	if len(h) == 0 || !h[0].Setup {
		return judge(h)
	}
	results, err := judge(slices.Clone(h))
	if foreign, ok := errors.AsType[misuse.Foreign](err); ok {
		return judge(slices.DeleteFunc(h, func(o history.Op) bool { return o.Setup && !foreign.Owns(o.Input) }))
	}
	return results, err
}

// judgeOwn asks the n-th checker about its own operations.
func judgeOwn(judge Judge, n int, h []history.Op, foreign misuse.Foreign) ([]checker.Result, error) {
	own := slices.DeleteFunc(slices.Clone(h), func(o history.Op) bool { return !foreign.Owns(o.Input) })
	if len(own) == 0 && slices.ContainsFunc(h, func(o history.Op) bool { return o.Outcome == history.OK && !o.Audit && !o.Setup }) {
		detail := fmt.Sprintf("undecided: checker %d of simtest.Judges has nothing to check, because no operation is of its type", n)
		return []checker.Result{{Property: "history", Verdict: checker.Unknown, Detail: detail}}, nil
	}
	return judge(own)
}

// appendNew leaves out the results that an earlier checker has returned too.
func appendNew(earlier, results []checker.Result) []checker.Result {
	type identity struct{ property, key, detail string }
	known := make(map[identity]checker.Verdict, len(earlier))
	for _, r := range earlier {
		known[identity{r.Property, r.Key, r.Detail}] = r.Verdict
	}
	for _, r := range results {
		if verdict, ok := known[identity{r.Property, r.Key, r.Detail}]; !ok || verdict != r.Verdict {
			earlier = append(earlier, r)
		}
	}
	return earlier
}

// unchecked is an error if an operation belongs to none of the checkers.
func unchecked(h []history.Op, checkers []misuse.Foreign) error {
	owned := func(input any) bool {
		return slices.ContainsFunc(checkers, func(c misuse.Foreign) bool { return c.Owns(input) })
	}
	for _, o := range h {
		if !owned(o.Input) {
			return misuse.Foreign{Err: fmt.Errorf("operation %v: input is a %T, which no checker of simtest.Judges checks", o.ID, o.Input), Owns: owned}
		}
	}
	return nil
}
