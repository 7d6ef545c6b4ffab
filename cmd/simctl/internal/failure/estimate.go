package failure

import (
	"time"

	"distsim/internal/report/analysis"
	"distsim/internal/text/english"
)

// estimating passes on the number of runs, and after the first few notes how long all will take. The first run is
// not timed, because it may build programs. The whole seeds that come last may take far longer than a shrunk plan, so
// it estimates again when the announced time is over.
func estimating(progress FixProgress, now func() time.Time, notef func(format string, args ...any)) func(n, of int) {
	const worthNoting, fewRuns = 5 * time.Second, 3
	var began, due time.Time
	from, noted := 1, false
	return func(n, of int) {
		progress.Ran(n, of)
		if n == 1 || now().Before(due) {
			began, from = now(), n
			return
		}
		pace := analysis.Pace{Runs: n - from, Took: now().Sub(began)}
		if !pace.Known() || noted && pace.Runs < fewRuns {
			return
		}
		left := pace.Time(of - n)
		began, from, due = now(), n, now().Add(left)
		switch {
		case !noted:
			progress.Stop() // clears its line, until its next tick
			notef("checking takes about %v for about %s; --for or Ctrl-C ends it early", analysis.About(pace.Time(of)), english.Plural(of, "run"))
		case left >= worthNoting:
			progress.Stop()
			notef("the later runs are slower: checking takes about %v more for about %s", analysis.About(left), english.Plural(of-n, "run"))
		}
		noted = true
	}
}
