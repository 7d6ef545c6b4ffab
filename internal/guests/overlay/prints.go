package overlay

import "slices"

// prints marks what the standard library does for a print; see hooks.FreePrint. It edits no function that a program
// could inline: that would rename closures, by which saved plans select their lines.
func prints() []patch {
	const enabled = "if simhooks.Leaks && simhooks.FreePrint != nil "
	const mark = "{ simhooks.Runtime.Print(1); defer simhooks.Runtime.Print(-1) }"
	const monotonic = enabled + "&& t.wall&hasMonotonic != 0 && !runtimeIsBubbled() "
	in := func(file, pkg string, functions ...string) []patch {
		clause := "\npackage " + pkg
		imports := replace(file, "", clause+"\n", clause+`; import simhooks "0distsim/hooks"`+"\n")
		return append(prependEach(file, enabled+mark, functions...), imports)
	}
	return slices.Concat(
		// beginsPrint in package linux lists these files too.
		in("log/log.go", "log", "Logger.output", "Logger.SetOutput"),
		in("log/slog/logger.go", "slog", "Logger.log", "Logger.logAttrs"),
		in("testing/testing.go", "testing", "common.log", "common.Helper"),
		in("syscall/env_unix.go", "syscall", "Getenv"),
		in("internal/fmtsort/sort.go", "fmtsort", "Sort"), // it ranges over a map
		in("os/file.go", "os"),

		// What a print may initialize must be free for every caller, or the next one would pay only in a run without prints.
		in("sync/pool.go", "sync", "Pool.pinSlow"),
		in("time/zoneinfo.go", "time", "Location.get"),

		in("time/time.go", "time"),
		[]patch{
			prepend("os/file.go", "File.Write", enabled+"&& f != nil && f.file != nil && f.stdoutOrErr "+mark),
			prepend("sync/pool.go", "Pool.Put", "if race.Enabled { "+enabled+mark+" }"), // it drops values at random
			prepend("time/time.go", "Since", monotonic+"{ return subMono(simhooks.Runtime.Stopwatch()-startNano, t.ext) }"),
			prepend("time/time.go", "Until", monotonic+"{ return subMono(t.ext, simhooks.Runtime.Stopwatch()-startNano) }"),
			prepend("runtime/time.go", "timer.unlockAndRun", "if simLeaks && bubble == nil { simTimerFires(t.when) }"),
			prepend("runtime/rand.go", "rand", "if simObserves() { return simMix(&simFreeState.observers) }; "+
				"if simLeaks && getg().simPrinting != 0 { return simMix(&simFreeState.prints) }"),
		},
	)
}
