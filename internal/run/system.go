package run

import (
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/lookahead"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// System is a system under test: the world it lives in, what may go wrong there and what
// must hold all the same. It can run any number of plans.
type System struct {
	// World is the network, the disks and so on. Its seed, and what is recorded, are up to
	// the plan and the Options.
	World sim.Config

	// Build adds servers, clients and invariants to the empty world. It runs once for
	// each run, and must make everything anew.
	Build func(s *Setup)

	// Operations are those that a plan may list for the clients; nil: the key-value store's.
	Operations ops.Vocabulary

	// NeverChosen reports an operation that correct clients never choose; nil: there is none. The operations
	// of a run that has one are not listed, since the list would carry the clients' bug into correct code.
	NeverChosen func(ops.Operation) bool

	// Accepts says why a plan cannot run here, before anything is built; nil: any can.
	Accepts func(plan *faults.Plan) error

	// Model is what may go wrong. A plan without faults has them drawn from its seed,
	// within the model, unless Script has some for that seed.
	Model  faults.Model
	Script func(seed uint64) []faults.Entry

	// Outages are faults that some runs of a hunt have instead; nil: none.
	Outages *Outages

	// AnyNode lets overrides and a reseed name nodes that the world does not have: they are
	// reported as not applied. Otherwise that is an error.
	AnyNode bool

	MinChaos time.Duration // how long faults may strike at least, even if the clients are done
	Chaos    time.Duration // and at most
	Quiet    time.Duration // how long the healed system has to finish its work
	Progress *Progress     // what is promised once faults stop; nil: nothing

	Declared []Declared // promises about properties; what is not listed must hold

	// Marks are the situations that the code under test has a name for (env.Reached). Reports
	// say which of them no run has come to.
	Marks []string

	// Demand is what many runs together must have exercised.
	Demand []Demand

	// Accept names the doubts that do not keep a test or hunt from passing; see docs/reference/runs.md#doubts.
	Accept doubt.Accepted

	// ClientsFinish adds two liveness properties of clients that are guests. Once all faults have healed, no operation
	// stays open for the length of Quiet (operations-return), and no client goes on for that long without a
	// successful one (clients-finish).
	ClientsFinish bool

	// Audit builds a client that starts when all faults have healed and the other clients are done; nil: none.
	// While one of its operations does not succeed, or Setup.Judge finds only liveness violations, it runs again
	// at growing intervals for the length of Quiet. If it fails even then, that violates [AuditProperty].
	Audit func() sim.Node

	// Settle is for how long the last audit waits, after the first one has passed and the system has come to rest, so that
	// it sees a late duplicate. Negative: not at all. Zero: 65 seconds with guests, and otherwise the length of Quiet;
	// but if an idle system is expensive to simulate, guests wait less long, and handlers only in some seeds.
	Settle time.Duration

	// Setup builds a client that prepares the servers, before any fault and any other client; nil: none. While it ends
	// with an error, or its last operation does not succeed, it runs again at growing intervals for two minutes. If it fails
	// even then, that violates [SetupProperty]. Afterwards, all that the servers have written is durable.
	Setup func() sim.Node

	// Startup is what a run that generates its faults waits for before they and the clients begin. Nil: the servers
	// that are guests and open a TCP port within 30 seconds. Without a Setup, some seeds do not wait: see docs/programs/guest-runs.md#themes.
	Startup *Startup

	// NoDeadline says that Quiet is only a guess. If work that is unfinished by then ends within another hour of
	// virtual time, the run passes, and its coverage has a note. Otherwise such a run fails, with both times.
	// Clients then also go on while their operations succeed.
	NoDeadline bool

	// These are not part of the API.
	Settings   settings.Settings
	Service    Service
	Own        bool              // a test has built it from its own nodes and properties, so each of those is meant to be exercised
	Doubts     doubt.List        // about its settings, for every run
	Experiment func() doubt.List // tests an assumption of the test by further runs, for a run that is examined; may be nil
	Recovery   recovery.Checks
	Matrix     *matrix.Matrix               // nil: the faults of all seeds are random
	NameCauses func(*Result) []matrix.Cause // of a failure of a cell

	// FileSystems are those that the seeds give to guests in turn, unless a plan names one: ext4, xfs or posix.
	// If there is only one, handlers get it too.
	FileSystems []string
}

// Definition is a system with parameters, such as a scenario. System settles them: it
// returns the system with the parameters given, and all parameters as a plan lists them.
type Definition interface {
	System(given []faults.Param) (*System, []faults.Param, error)
}

// Setup is what a System's Build works with, and what it leaves for the rest of the run.
type Setup struct {
	World    *sim.World
	Workload *faults.Workload // the operations that the plan lists; nil: clients draw theirs
	MinChaos time.Duration    // of the plan: until then a user may add requests by hand

	// Err, if set, says why the plan cannot run in this world: System.Run returns it.
	Err error

	// Judge decides over the history of the finished run. An error means that no run can
	// have produced it, which is a bug of the clients.
	Judge func() ([]checker.Result, error)

	// Prepared is the history as its specification takes it, if that needs more than the clients
	// know, such as when leases ended; nil: as it was recorded.
	Prepared func() []history.Op

	// Check looks at the world when all is over; an error violates the property "check".
	// It is not asked after a panic, when the world was left in the middle of a step.
	Check func() error

	// Probe adds the client that asks for progress, and that gives up after the time given.
	// A system that promises progress needs one.
	Probe func(patience time.Duration) sim.NodeID

	// Rest says what the system has finished soon after its clients; nil: nothing is checked.
	Rest *Rest

	// Probes counts coverage points that are no records of the trace. Only a Thorough run reports them.
	Probes func() []Mark

	// Measures takes the figures of the run, as things stand; nil: there are none.
	Measures func() []Measured

	// Asks is how many operations the first Askers clients are to ask in all. A run that
	// ends before they have is reported as cut short.
	Asks, Askers int
}

// Progress is a promise of progress: once faults have stopped and a core of servers is
// well, the others having failed for good, one operation of a fresh client is answered
// within Bound. A run that breaks it has stalled.
type Progress struct {
	Core  []faults.Group // who is well
	Bound time.Duration  // for the answer
	Why   string         // how the bound is derived, and how likely a false alarm is

	// Partial says whether failing servers may still reach a part of the core; see faults.Core.
	Partial func(w *sim.World) bool

	Cuts *faults.UnderCuts // what is promised while partial cuts last; nil: nothing

	ProbeFirst bool // see faults.Core
}

// Options change what a run records and where it ends early. The zero Options run the
// whole plan and keep its hash.
type Options struct {
	World *sim.World // the world to use, which is reset first; nil: a new one

	Records     bool // keep the trace, for transcripts and explanations
	Fingerprint bool // hash payloads and views too
	FreezeCheck bool // report messages that were changed after they were sent
	Fields      bool // fill in Facts.Fields, unless there is an Observer; not for guests
	Display     bool // like Fields, and collect timers and what sim.Displayers show, for the HTML report

	Observer sim.Observer // sees every step and record; not for a system in another process

	// Break stops the run in a debugger, which must be attached, and turns off the detection of hangs.
	// It is not for a system in another process.
	Break *sim.Breakpoint

	// Thorough generates the faults of a plan that lists none as a hunt does: with Thorough and
	// Scenes set in the fault model.
	Thorough bool

	// Excerpt, if set, is the scenes to play in a plan that lists no faults.
	Excerpt *faults.Excerpt

	// ListOperations lists in the Result's plan what the clients asked. That plan is of another
	// run: clients with a list draw no pauses.
	ListOperations bool

	// Chooser decides what the plan's overrides leave open, instead of the seed; with
	// Explore it also decides about crashes.
	Chooser sim.Chooser
	Explore *sim.Explore

	// Property, if set, is the only one that matters: the run ends as soon as it is
	// violated, nothing else is judged or found, and the core phase is left out unless it
	// is what decides.
	Property string

	// Brief is for searches, which confirm what they find: to tell late work from lost work, a run goes on for only half
	// of what it has cost so far. So it may fail where a whole run passes.
	Brief bool

	Shortcuts Shortcuts // of a search; they are not part of the API

	Budget     checker.Budget // of the checkers, where they would give up before; 0: their own
	MaxRecords uint64         // end the run after about this many records, undecided; 0: no limit
	MinChaos   time.Duration  // in place of the system's, if longer: how long chaos lasts at least
	Bound      time.Duration  // in place of the system's bound for progress; 0: as declared

	// Hang is for how long nothing may move, neither an event nor a step of a search, until the run is
	// given up as the violated property hang; 0: DefaultHang; negative: for ever. This is wall time. The
	// code that hangs cannot be stopped and keeps a processor busy: do not use World again after a hang,
	// but that of the Result, and end a hunt after a few. A positive Hang also bounds the CPU time of a
	// guest's step, which can be stopped.
	Hang time.Duration

	// Accept adds to System.Accept, but never changes the events of a run.
	Accept doubt.Accepted

	// Witnesses, if set, asks for Result.SeekWitnesses and Result.TestSuspicions, and has those that are known. It is not part of the API.
	Witnesses *witness.Record

	Names []string // asks for Facts.Draws and Facts.Linked; it is not part of the API

	Cells matrix.Control // for a seed of the fault matrix; it is not part of the API

	Repeats *lookahead.Record // of an earlier run of the plan; it is not part of the API

	scrutiny scrutiny
}

// Run executes a plan. An error means that the plan does not fit the system. Code under test that ends
// its goroutine, as t.FailNow does, violates the property panic.
func (s *System) Run(plan faults.Plan, opt Options) (*Result, error) {
	return s.Trial(plan, opt).contained(firstAttempt)
}

// begun counts the operations that the first clients have begun.
func begun(h []history.Op, clients int) int {
	n := 0
	for i := range h {
		if h[i].ID.Client <= clients {
			n++
		}
	}
	return n
}
