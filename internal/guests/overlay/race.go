package overlay

// raceDetector lets a guest be built with -race. The detector reports accesses that no happens-before edge orders, so
// the scheduler must add no edge: it passes the baton inside the runtime, which is not instrumented.
func raceDetector() []patch {
	const proc, race = "runtime/proc.go", "runtime/race.go"
	const access = "TEXT\tracecalladdr<>(SB), NOSPLIT, $0-0"
	return append([]patch{
		prepend(proc, "startTemplateThread", "return"),
		replace(proc, "", "randomizeScheduler = raceenabled", "randomizeScheduler = false"),
		prepend(race, "racefini", "return"), // it would exit past the hook

		replace("runtime/race_amd64.s", "", access, access+"; CMPB g_simHidden(R14), $0; JNE ret"),
		replace("runtime/race_arm64.s", "", access+"\n\tload_g", access+"\n\tload_g; MOVB g_simHidden(g), R10; CBNZ R10, ret"),

		// Timers fire on the system stack of the idle goroutine, which must not become the parent of time.AfterFunc's.
		replace(race, "racegostart", "gp.m.curg != nil {", "gp.m.curg != nil && !(sim.firing && gp.racectx != 0) {"),
		replace("runtime/time.go", "timer.unlockAndRun", "if tsLocal.raceCtx == 0 {", "simEndTimerContext(t, tsLocal, bubble); if tsLocal.raceCtx == 0 {"),

		prepend(race, "racegostart", "simRace.threads++"),
		replace(proc, "newproc1", "newg.raceignore = 0", "newg.raceignore, newg.simHidden = 0, 0; simNameThread(newg)"),
	}, prependEach("runtime/env_posix.go", "return", "setenv_c", "unsetenv_c")...) // the C library would make real calls
}
