package settings

import (
	"time"

	"distsim/internal/advice"
	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
)

// Settings are the private settings of one run. A test derives them from its plan and its measurements, and the runner
// hands copies to the world and its guests. Nothing changes them once the run has begun.
type Settings struct {
	Rules    semantics.Rules // of the plan; the runner fills them in
	Audience advice.Audience // of the advice in messages
	Test     schedule.Test   // gives the recipe of a seed whose faults are generated

	RecordsDraws bool // the plan of a failure lists the kinds of its draws, since users may rename them

	// Age is for how long the servers run without clients and faults once the service is ready. A plan's start includes it.
	Age time.Duration

	// LateWork is for how long the fault phase goes on after the clients, since the servers have work left.
	LateWork time.Duration

	// Lead is for how long the load runs before each episode. Faults that are further apart belong to different episodes.
	// The run has none if it is 0.
	Lead time.Duration

	Boots       Boots // the restarts that the faults may cause
	SparesFirst bool  // the scenes planner waits for the first operation that succeeds
	Exceptions  bool  // an uncaught exception fails the run

	// ClientWork is for how long the clients of a long workload are busy without faults; 0 for any other workload.
	ClientWork time.Duration

	// Unfinished says that the clients did not finish in a long run without faults, so they get no extra time for that.
	Unfinished bool

	// LastPartition has the liveness phase stop the first group of the latest partition, so that the others must serve.
	LastPartition bool

	// Handovers says that the run is made for bugs of clocks. Its faults are those of that script, and the clients of a test kit ask eagerly.
	Handovers bool

	// Short says that the run has only a few faults, and waits for late effects only if the test or the plan asks for that.
	Short bool

	MountsHandlers bool // the files of handlers follow the rules of the file system; the runner fills it in

	// BootSeed takes the place of the plan's seed until the faults begin, so that the cache of boots can serve many seeds.
	// The run has a boot of its own if it is 0.
	BootSeed uint64

	// WarmUp is for how long the clients run before the first fault, under BootSeed if there is one.
	WarmUp time.Duration

	// These change only the cost of a run, so no plan has them.
	Cached       bool // the run may use the cache of boots
	KeepsRecords bool // the run keeps its records unasked, which is cheaper than a second run to name a cause

	// These are shortcuts that programs can observe. Only released plans have them, and a failure must also show without them.
	LateAfter    time.Duration // after how much of a long outage the timers of servers may fire late; 0: never
	FastRestarts string        // which nodes restart with the clocks of the run's start: guests.AllNodes, guests.OnlyClients or ""
}

// OfGuests returns the settings that guests and their disks read.
func (s *Settings) OfGuests() guests.Settings {
	return guests.Settings{
		Rules: s.Rules, Audience: s.Audience, MountsHandlers: s.MountsHandlers,
		BootSeed: s.BootSeed, Cached: s.Cached, FastRestarts: s.FastRestarts,
	}
}

// LeastAge is the shortest that a seed has. It outlasts a timer of a minute.
const LeastAge = 65 * time.Second

// Aged says whether a plan has an age.
type Aged bool

// The names of settings in plans.
const (
	AgeParam          = "age"
	LeadParam         = "episodes"
	ExceptionsParam   = "exceptions"
	BootSeedParam     = "boot_seed"
	WarmUpParam       = "warm_up"
	LateParam         = "late_timers"
	FastRestartsParam = "fast_restarts"
	LivenessParam     = "liveness"
	ClientsParam      = "clients"
	WorkloadParam     = "workload"
	LengthParam       = "length"

	Fail          = "fail"           // the value of ExceptionsParam
	LastPartition = "last_partition" // that of LivenessParam
	Unfinished    = "unfinished"     // that of ClientsParam
	Handovers     = "handovers"      // that of WorkloadParam
	Short         = "short"          // that of LengthParam
)
