package advice

// The advice, by subject.
const (
	// The phases.
	SetRecovery Advice = iota
	LengthenRecovery
	RecoverySetsTime
	RestSetsTime
	AlwaysSettle
	ListedFaultsWait
	AwaitSlowStart
	EndClients
	SetDate
	FewerFaults
	CheckLiveness
	AddProbe
	LetFaultsStrike
	FailOnSilence
	FailOnMoves
	AddMoves

	// Operations and checkers.
	CheckerIdle
	RecordOperations
	RecordInGuests
	RecordSuccess
	CheckExclusion
	CheckOneHolder
	ReturnToken
	NoAudit
	IncompleteAudit
	MarkFinalRead
	MarkFinalAttempts

	// Faults.
	AddClockOffsets
	StateClockSkew
	ShowClockSkew
	AddClockDrift
	AddClientCrashes
	AddDroppedConnections
	AddDiskErrors
	SetStrictDirs
	FaultsSetting

	// Seeds and reports.
	RunMoreSeeds

	// Nodes.
	MountLibrary
	NotMounted
	DiskLimit
	RaiseDiskLimit
	LogLimit
)

// wordings has a row for each Advice. A history file without words of its own gets those for Compose, whose
// clients write the same lines.
var wordings = [...]struct{ goTest, compose, historyFile string }{
	SetRecovery: {
		goTest:  "set Config.Quiet if that is too late",
		compose: "set x-sim.recovery if that is too late",
	},
	LengthenRecovery: {
		goTest:  "Config.Quiet lengthens the wait",
		compose: "x-sim.recovery lengthens the wait",
	},
	RecoverySetsTime: {
		goTest:  "in a test, Config.Quiet sets that time",
		compose: "x-sim.recovery sets that time",
	},
	RestSetsTime: {
		goTest: "in a test, Config.RestWithin sets that time",
	},
	AlwaysSettle: {
		goTest: "Config.Settle has every run wait",
	},
	ListedFaultsWait: {
		goTest:  "with listed faults the clients wait only for Config.Setup",
		compose: "with listed faults the clients wait only for the plan's start and for depends_on",
	},
	AwaitSlowStart: {
		goTest:  "remove the cause of that error; if the service takes minutes to start, set Config.Setup to a client that waits for it",
		compose: "remove the cause of that error; if a service takes minutes to start, give it a healthcheck, and let the clients depend on it with condition: service_healthy",
	},
	EndClients: {
		goTest:  "check that each client is served again and returns after a fixed number of operations, or set Config.Quiet to the time that they get",
		compose: "let each client exit after a fixed number of operations, or set x-sim.recovery to end them at a deadline",
	},
	SetDate: {
		goTest:  "unless Config.Date sets another date",
		compose: "unless x-sim.date sets another date",
	},
	FewerFaults: {
		goTest:  "use fewer faults or a longer fault phase",
		compose: "list fewer kinds in x-sim.faults",
	},
	CheckLiveness: {
		goTest: "add a liveness check (Config.Live) to see whether the system is stuck, or let the clients try for longer; " +
			"if servers recover their state from their peers, call Recovering in their View, so that crashes spare a majority",
		compose: "add a service with x-sim.role: probe to see whether the system is stuck, or let the clients try for longer",
	},
	AddProbe: {
		goTest:  "set Config.Probe",
		compose: "add a service with x-sim.role: probe",
	},
	LetFaultsStrike: {
		goTest:  "keep the clients busy for as long as the faults last, and check their targets and times",
		compose: "keep the clients busy for some seconds, and check that x-sim.faults has targets",
	},
	FailOnSilence: {
		goTest:  "Config.WithDroppedConnections makes that a failure",
		compose: "x-sim.faults: [default, drop_connection] makes that a failure",
	},
	FailOnMoves: {
		compose: "x-sim.faults: [default, recreate] makes that a failure, and [-recreate] skips it",
	},
	AddMoves: {
		compose: "set x-sim.faults: [default, recreate]",
	},
	CheckerIdle: {
		goTest: "so the checker had nothing to check",
	},
	RecordOperations: {
		goTest:  "let the clients record their operations with Invoke, or with guest.Do in a guest",
		compose: "let the clients append their operations to the file $SIM_HISTORY",
	},
	RecordInGuests: {
		goTest:  "clients record them with guest.Do",
		compose: "clients append them to the file $SIM_HISTORY",
	},
	RecordSuccess: {
		goTest:  "make sure that servers reply and clients call OK",
		compose: "make sure that servers reply and clients record the type ok",
	},
	CheckExclusion: {
		goTest:  "see service.ExclusiveFor and service.OneHolder",
		compose: "add +exclusive-for:LEASE or +one-holder:TOLERANCE to x-sim.check",
	},
	CheckOneHolder: {
		goTest:  "see service.OneHolder",
		compose: "add +one-holder:TOLERANCE to x-sim.check",
	},
	ReturnToken: {
		goTest:  "set the Token of ops.LockResult in %s",
		compose: "return the token from %s",
	},
	NoAudit: {
		goTest:      "no audit ran; unless the run ended early, set Config.Audit to a client that records %s",
		compose:     "no audit ran; unless the run ended early, add an audit (`x-sim: {role: audit}` in a Compose file, Config.Audit in Go) that records %s",
		historyFile: "the file has no final %s",
	},
	IncompleteAudit: {
		goTest:      "the audit did not complete %s; the client in Config.Audit must record that operation",
		compose:     "the audit did not complete %s; it must record that operation",
		historyFile: "the file has no final %s",
	},
	MarkFinalRead: {
		historyFile: `record one after all other operations have ended, or mark it with "final?":true`,
	},
	MarkFinalAttempts: {
		historyFile: `mark the last attempts with "final?":true, or check only fencing`,
	},
	AddClockOffsets: {
		goTest:  "see Config.WithClockSkew",
		compose: "set x-sim.clock_skew",
	},
	StateClockSkew: {
		goTest:  "state how far a clock may be off with Config.WithClockSkew, or that clocks are exact with WithClockSkew(0, 0)",
		compose: "state how far a clock may be off with x-sim.clock_skew, or that clocks are exact with clock_skew: 0s",
	},
	ShowClockSkew: {
		goTest:  "to see a violation that extra runs have found, pass the bound below to Config.WithClockSkew",
		compose: "to see a violation that extra runs have found, set x-sim.clock_skew to the bound below",
	},
	AddClockDrift: {
		goTest:  "see Config.WithClockSkew",
		compose: "set x-sim.faults: [default, clock_drift]",
	},
	AddClientCrashes: {
		goTest:  "see Config.WithClientCrashes",
		compose: "set x-sim.crash_clients: true",
	},
	AddDroppedConnections: {
		goTest:  "see Config.WithDroppedConnections",
		compose: "set x-sim.faults: [default, drop_connection]",
	},
	AddDiskErrors: {
		goTest:  `add cfg.Faults.Kinds = append(cfg.Faults.Kinds, "sync_fail", "disk_full", "read_error")`,
		compose: "set x-sim.faults: [default, sync_fail, disk_full, read_error]",
	},
	SetStrictDirs: {
		goTest: "set StrictDirs on its guest.Program",
	},
	FaultsSetting: {
		goTest:  "Config.Faults",
		compose: "x-sim.faults",
	},
	RunMoreSeeds: {
		goTest:  "SIM_SEEDS or SIM_TIME runs more",
		compose: "--seeds or --for runs more",
	},
	MountLibrary: {
		goTest:  "mount the folder of that library",
		compose: "add a bind mount of that library's folder to volumes",
	},
	NotMounted: {
		goTest:  "is not mounted in the node",
		compose: "the service has no bind mount of it",
	},
	DiskLimit: {
		goTest:  "Program.MaxDisk, %d bytes",
		compose: "the limit of %d bytes",
	},
	RaiseDiskLimit: {
		goTest: "or raise that limit",
	},
	LogLimit: {
		goTest:  "more than Program.MaxLog",
		compose: "too much",
	},
}
