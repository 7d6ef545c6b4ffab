package analysis

import (
	"context"

	"distsim/internal/report/cause"
	"distsim/internal/resources/overrun"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Attempt is [reduce.MakeAttempt] in a worker. It prepares the subject as [Run] does in the process that has asked.
func Attempt(s reduce.Subject, a shrink.Attempt, stop func() bool) (shrink.Attempted, bool) {
	if a.Cause != "" {
		failed, err := s.Run(a.Failing.Clone(), run.Options{})
		if err != nil {
			return shrink.Attempted{}, false
		}
		s, _ = cause.Only(cause.Leading(s, a.Cause), failed, a.Property, a.Cause)
	}
	g := startGuard(overrun.Start(grace(a.Budget), false))
	result, ok := reduce.MakeAttempt(searched(g.subject(s)), a, g.stop(stop))
	result.Overrun = g.reason()
	return result, ok
}

// withCause tells the workers which cause to keep.
func withCause(find func() (int, shrink.Elsewhere), cause string) func() (int, shrink.Elsewhere) {
	if find == nil {
		return nil
	}
	return func() (int, shrink.Elsewhere) {
		workers, elsewhere := find()
		return workers, func(ctx context.Context, a shrink.Attempt) (shrink.Attempted, bool) {
			a.Cause = cause
			return elsewhere(ctx, a)
		}
	}
}
