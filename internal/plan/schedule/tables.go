package schedule

import "time"

// A row is a recipe of the first round of seeds.
type row struct {
	theme    Theme      // also stands in for episodes, if the load cannot run again
	episodes []Episodes // one for each round, in turn
	late     bool       // see Recipe.LateMessages

	age       time.Duration
	firstBoot bool
	ownBoot   bool
	cold      bool // it has no warm-up
	fast      bool // it has a fast network, and its faults do not wait for the first success
}

// Ages are a little over the usual periods of timers.
const (
	oneMinute   = time.Minute + 5*time.Second
	twoMinutes  = 2*time.Minute + 5*time.Second
	fiveMinutes = 5*time.Minute + 5*time.Second
	tenMinutes  = 10*time.Minute + 5*time.Second
)

// Ages lists those that a seed can have, in ascending order.
var Ages = []time.Duration{oneMinute, twoMinutes, fiveMinutes, tenMinutes}

// laterAges are those from which an aged seed draws after the first round.
var laterAges = []time.Duration{oneMinute, oneMinute, oneMinute, oneMinute, oneMinute, twoMinutes, twoMinutes, fiveMinutes, tenMinutes}

// elections are the rows for an elected leader that a test with only a probe gets; see Test.Elections.
var elections = []row{
	{theme: IsolatedLeader},
	{theme: RivalCandidates, ownBoot: true},
	{theme: ShortTerms, late: true},
	{theme: LateVotes, late: true},
}

// tables has the rows of each kind of test. testdata/results/recipes.md records the bugs that each row finds.
// Test.table leaves out those that do not apply.
var tables = [...][]row{
	Clients: {
		{theme: IsolatedLeader},
		{theme: LongDelays},
		{theme: CrashesAfterAcks, ownBoot: true},
		{theme: Resets, cold: true},
		{theme: LongOutages, episodes: []Episodes{WithResets, WithEarlyOutage}, age: oneMinute, fast: true},
		{theme: SlowHolder, fast: true},
		{theme: ClockHandovers},
		{theme: CrashesAtSyncs, age: oneMinute, ownBoot: true},
		{theme: CrashesAfterStalls},
		{theme: Pauses, firstBoot: true, cold: true},
		{theme: PartitionsAndSkew, ownBoot: true, fast: true},
		{theme: MixedFaults, episodes: []Episodes{WithLongOutage, WithBootInOutage}, age: oneMinute},
		{theme: ClockHandovers},
		{theme: SlowDisks, age: twoMinutes},
		{theme: BriefDelays, ownBoot: true, cold: true},
		{theme: Scenes, fast: true},
		{theme: ClockHandovers, age: oneMinute},
	},
	Replicas: {
		{theme: IsolatedLeader},
		{theme: LongDelays},
		{theme: CrashesAfterAcks, ownBoot: true},
		{theme: Resets, cold: true},
		{theme: Scenes, age: oneMinute, fast: true},
		{theme: SlowHolder, fast: true},
		{theme: ClockHandovers},
		{theme: AbsentMember, ownBoot: true},
		{theme: CrashesAfterStalls},
		{theme: Pauses, firstBoot: true, cold: true},
		{theme: PartitionsAndSkew, ownBoot: true, fast: true},
		{theme: MixedFaults, episodes: []Episodes{WithResets, WithLongOutage, WithEarlyOutage, WithBootInOutage}, age: oneMinute},
		{theme: ClockHandovers},
		{theme: SlowDisks, age: twoMinutes},
		{theme: CrashesAtSyncs, ownBoot: true, cold: true},
		{theme: Scenes, fast: true},
		{theme: BriefDelays, age: oneMinute},
		{theme: ClockHandovers, age: oneMinute},
	},
	Consensus: {
		{theme: IsolatedLeader},
		{theme: RivalCandidates, ownBoot: true},
		{theme: DivergingLogs},
		{theme: Resets, cold: true},
		{theme: ShortTerms, late: true},
		{theme: SlowHolder, fast: true},
		{theme: ClockHandovers},
		{theme: AbsentMember, ownBoot: true},
		{theme: CrashesAfterStalls},
		{theme: LateVotes, late: true},
		{theme: CrashesAfterAcks, ownBoot: true},
		{theme: LongDelays},
		{theme: Scenes, age: oneMinute, fast: true},
		{theme: Pauses, firstBoot: true, cold: true},
		{theme: ShortTerms},
		{theme: IsolatedLeader, late: true},
		{theme: PartitionsAndSkew, ownBoot: true, fast: true},
		{theme: MixedFaults, episodes: []Episodes{WithResets, WithLongOutage, WithEarlyOutage, WithBootInOutage}, age: oneMinute},
		{theme: SlowHolder, fast: true},
		{theme: ClockHandovers, age: oneMinute},
		{theme: SlowDisks, age: twoMinutes},
		{theme: CrashesAtSyncs, ownBoot: true, cold: true},
		{theme: Scenes, fast: true},
		{theme: BriefDelays, age: oneMinute},
		{theme: ClockHandovers, age: oneMinute},
	},
	ProbeOnly: {
		{theme: LongDelays, episodes: []Episodes{WithResets}},
		{theme: CrashesAfterAcks, ownBoot: true},
		{theme: Resets, episodes: []Episodes{WithLongOutage}, cold: true},
		{theme: MixedFaults, firstBoot: true},
		{theme: LongOutages, episodes: []Episodes{WithBootInOutage}, ownBoot: true},
		{theme: PartitionsAndSkew, age: oneMinute, fast: true},
		{theme: CrashesAtSyncs, age: twoMinutes},
		{theme: Pauses, episodes: []Episodes{WithEarlyOutage}, ownBoot: true, fast: true},
	},
}
