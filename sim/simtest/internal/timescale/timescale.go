package timescale

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/survey"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
)

// Scale is the few durations from which a test's other durations follow. A plan stores them as
// parameters, so that it replays on the same network after the protocol has changed.
type Scale struct {
	Latency time.Duration // the least that a message takes
	Timeout time.Duration // the longest that the protocol waits before it reacts to a fault
	Chaos   time.Duration // the length of the fault phase
	Quiet   time.Duration // that of the recovery phase; only guests have one of their own
	Long    time.Duration // a fault that is to outlast all timers lasts for up to this long; 0: a few timeouts do
	Watch   time.Duration // for how long a healed run may go on after its clients; it is not measured

	SyncTime time.Duration // of every sync, in a seed with fast disks; 0: it follows from Latency

	settings.Settings // LateWork is a part of Chaos

	Awaited Awaited // only for test commands; nil: a run finds them itself
}

// WatchParam is the name of Scale.Watch in plans.
const WatchParam = "watch"

// Default is the scale of a protocol that shows no timers.
var Default = Scale{Latency: time.Millisecond, Timeout: 100 * time.Millisecond, Chaos: 2 * time.Second}

// Net is the network without faults.
func (s Scale) Net() sim.Dist { return sim.Uniform(s.Latency, 5*s.Latency) }

// Fast is the scale with a network and disks that are as quick, relative to its timeouts, as those of a data center.
func (s Scale) Fast() Scale {
	s.Latency = min(s.Latency, max(s.Latency/50, 20*time.Microsecond))
	return s
}

// ForHandovers is the scale of a run that looks for errors within some window of time. A write, a takeover and a read fit into that.
func (s Scale) ForHandovers(window time.Duration) Scale {
	const least = 10 * time.Microsecond // the planner needs some instants between two messages
	s = s.Fast()
	s.Latency = min(s.Latency, max(rounded(window/300), least))
	s.Long = max(s.Long, 16*s.Timeout) // a lease is often no timer, and lasts for several of its renewals
	s.Handovers = true
	return s
}

// Sync is how long the disk takes.
func (s Scale) Sync() sim.Dist {
	if s.SyncTime > 0 {
		return sim.Fixed(s.SyncTime)
	}
	return sim.Uniform(s.Latency/2, 3*s.Latency)
}

// FastDisks is the scale with syncs that take a small part of a message's time, so that no server falls behind.
func (s Scale) FastDisks() Scale {
	s.SyncTime = rounded(s.Latency / 30)
	return s
}

// field is a Scale's duration under its name in plans.
type field struct {
	name  string
	value *time.Duration
}

func (s *Scale) fields() []field {
	return []field{{"latency", &s.Latency}, {"timeout", &s.Timeout}, {"fault_phase", &s.Chaos}, {"recovery_phase", &s.Quiet}, {"long_fault", &s.Long}, {WatchParam, &s.Watch},
		{settings.AgeParam, &s.Age}, {"late_work", &s.LateWork}, {"client_work", &s.ClientWork},
		{settings.LeadParam, &s.Lead}, {settings.LateParam, &s.LateAfter}, {settings.WarmUpParam, &s.WarmUp}, {"sync", &s.SyncTime}}
}

// List is the scale as the parameters of a plan.
func (s Scale) List() []faults.Param {
	var params []faults.Param
	for _, f := range s.fields() {
		if *f.value != 0 {
			params = append(params, faults.Param{Name: f.name, Value: f.value.String()})
		}
	}
	if s.Boots != nil {
		params = append(params, faults.Param{Name: bootsParam, Value: formatBoots(s.Boots)})
	}
	if s.Awaited != nil {
		params = append(params, faults.Param{Name: awaitedParam, Value: s.Awaited.String()})
	}
	if s.BootSeed != 0 {
		params = append(params, faults.Param{Name: settings.BootSeedParam, Value: strconv.FormatUint(s.BootSeed, 10)})
	}
	if s.FastRestarts != "" {
		params = append(params, faults.Param{Name: settings.FastRestartsParam, Value: s.FastRestarts})
	}
	if s.Exceptions {
		params = append(params, faults.Param{Name: settings.ExceptionsParam, Value: settings.Fail})
	}
	if s.LastPartition {
		params = append(params, faults.Param{Name: settings.LivenessParam, Value: settings.LastPartition})
	}
	if s.Unfinished {
		params = append(params, faults.Param{Name: settings.ClientsParam, Value: settings.Unfinished})
	}
	if s.Handovers {
		params = append(params, faults.Param{Name: settings.WorkloadParam, Value: settings.Handovers})
	}
	if s.Short {
		params = append(params, faults.Param{Name: settings.LengthParam, Value: settings.Short})
	}
	return params
}

// The limits of a scale's durations keep their multiples far from overflow.
const (
	shortest = time.Microsecond
	longest  = 10_000 * time.Hour
)

// set reads one parameter of a plan.
func (s *Scale) set(p faults.Param) (err error) {
	switch p.Name {
	case bootsParam:
		s.Boots, err = parseBoots(p.Value)
		return err
	case settings.ExceptionsParam:
		s.Exceptions = true
		return expect(p, settings.Fail)
	case settings.LivenessParam:
		s.LastPartition = true
		return expect(p, settings.LastPartition)
	case settings.ClientsParam:
		s.Unfinished = true
		return expect(p, settings.Unfinished)
	case settings.WorkloadParam:
		s.Handovers = true
		return expect(p, settings.Handovers)
	case settings.LengthParam:
		s.Short = true
		return expect(p, settings.Short)
	case settings.BootSeedParam, settings.FastRestartsParam:
		return s.setSharing(p)
	case awaitedParam:
		s.Awaited, err = parseAwaited(p.Value)
		return err
	}
	fields := s.fields()
	i := slices.IndexFunc(fields, func(f field) bool { return f.name == p.Name })
	if i < 0 {
		return fmt.Errorf("the plan has the parameter %q, but this test has only latency, timeout, fault_phase, recovery_phase, long_fault, watch, age, late_work, client_work, clients, workload, length, episodes, late_timers, exceptions, liveness, awaited, boots, boot_seed, warm_up, fast_restarts and sync", p.Name)
	}
	d, err := time.ParseDuration(p.Value)
	if err != nil || d < shortest || d > longest {
		return fmt.Errorf("the plan's parameter %s is %q; it must be a duration from 1us to 10000h, such as 20ms", p.Name, p.Value)
	}
	*fields[i].value = d
	return nil
}

// expect checks a parameter that has only one value.
func expect(p faults.Param, value string) error {
	if p.Value != value {
		return fmt.Errorf("the plan's parameter %s is %q; set it to %s, or remove it", p.Name, p.Value, value)
	}
	return nil
}

// Of reads a scale from the parameters of a plan. It calls measure only if some are missing.
func Of(params []faults.Param, measure func() Scale) (Scale, error) {
	var s Scale
	fields := s.fields()
	for _, p := range params {
		if err := s.set(p); err != nil {
			return s, err
		}
	}
	if s.Latency == 0 || s.Timeout == 0 || s.Chaos == 0 {
		m := measure()
		for i, f := range m.fields() {
			*fields[i].value = cmp.Or(*fields[i].value, *f.value)
		}
		if s.Boots == nil {
			s.Boots = m.Boots
		}
		s.BootSeed = cmp.Or(s.BootSeed, m.BootSeed)
		s.LastPartition = s.LastPartition || m.LastPartition
		s.Unfinished = s.Unfinished || m.Unfinished
		s.Handovers = s.Handovers || m.Handovers
		s.Short = s.Short || m.Short
	}
	return s, nil
}

// A Test is what Measure runs.
type Test struct {
	World sim.Config
	Build func(w *sim.World)
	Setup func() sim.Node // may be nil
	Hang  time.Duration

	// GivesUp is asked after each run of handlers. If it says yes, no further run is made. It may be nil.
	GivesUp func(*run.Result) bool

	// These may be nil.
	Audit func() sim.Node
	Judge func(w *sim.World) func() ([]checker.Result, error)

	// Probed is the fault model of a test with a probe, whose run goes on to become its baseline; nil for any other test.
	Probed *faults.Model

	Scripted       bool // its clients do not wait for the servers
	AllowNoSuccess bool
	OneOfMany      bool // it is measured for each of many inputs, so that must be cheap
}

// Measure runs the world of a test twice, with seed 1 and without faults: once to see its timers,
// and once on the network that suits them, to see how long the clients are busy. The configuration's own
// latencies are used where it has any. Failures of these runs are left to the runs of the test. It also returns what
// else the second run has shown and, without guests, fills in idle. If the clients outlast that run, a third looks for their end.
func Measure(test Test, idle *Idle) (_ Scale, control Control) {
	world, build, hang := test.World, test.Build, test.Hang
	var seen timers
	first := run.System{World: Scale{Latency: 20 * time.Microsecond}.Apply(world), MinChaos: time.Minute, Chaos: time.Hour, Setup: test.Setup, Build: func(s *run.Setup) {
		build(s.World)
		s.World.AddInvariant(sim.Observe(seen.observe))
		if len(s.World.Internals().Guests()) > 0 {
			s.Err = errGuests
		}
	}}
	switch r, err := first.Run(noFaults(), run.Options{MaxRecords: 50_000, Hang: hang}); {
	case err == errGuests || err == nil && r.Guests.Any():
		return measureGuests(test)
	case err != nil || test.GivesUp != nil && test.GivesUp(r):
		return Default, control
	}
	s := Default
	if short, long, ok := seen.timeouts(); ok {
		s.Latency, s.Timeout = rounded(short/100), rounded(min(long, 30*short)) // a far longer one is for housekeeping
		if long > 2*s.Timeout {
			s.Long = rounded(min(2*long, 40*s.Timeout))
		}
	}
	busy := 40 * s.Timeout // if the clients never finish
	var messages messageCount
	var types survey.PeerTypes
	second := run.System{World: s.Apply(world), Chaos: busy, Setup: test.Setup, Build: func(setup *run.Setup) {
		build(setup.World)
		watch(setup.World)
		messages.watch(setup.World)
		types.Watch(setup.World)
		idle.watch(setup, s.Timeout)
	}}
	r, err := second.Run(noFaults(), run.Options{MaxRecords: handlerRecords, Hang: hang})
	if err == nil && len(r.Phases) > 0 {
		busy, control = time.Duration(r.Phases[0].To-r.Phases[0].From), controlOf(r)
		control.Messages = messages.rounded()
		control.Servers = len(r.Servers)
		control.PeersTalk = len(types) > 0
		control.Events = messageCount(r.Events).rounded()
		if !idle.Known {
			idle.perMinute = perMinute(r.Events, time.Duration(r.End))
		}
		idle.Known = idle.Known || r.Verdict().Broken() // if that was after the clients, only a seed that goes on shows it
	}
	s.Chaos = s.faultPhase(busy)
	if err == nil && test.GivesUp != nil && test.GivesUp(r) {
		return s, control
	}
	return s.withWorkload(test, r), control
}

// handlerRecords limits a run that measures handlers.
const handlerRecords = 1_000_000

// faultPhase suits clients that are busy for so long without faults.
func (s Scale) faultPhase(busy time.Duration) time.Duration {
	return rounded(min(3*busy, 40*s.Timeout) + 8*s.Timeout)
}

// Busy is about how long there is work under a few faults. It follows from the fault phase, so plans need not store it.
func (s Scale) Busy() time.Duration {
	return max(s.Chaos-s.LateWork-8*s.Timeout, 0)/3 + s.Timeout + s.LateWork
}

// Apply gives a world the scale's latencies, where it has none of its own.
func (s Scale) Apply(world sim.Config) sim.Config {
	world.Net.Latency, world.Disk.Sync = cmp.Or(world.Net.Latency, s.Net()), cmp.Or(world.Disk.Sync, s.Sync())
	return world
}

func noFaults() faults.Plan {
	return faults.Plan{Version: faults.Version, Seed: controlSeed, Semantics: faults.Semantics, Faults: []faults.Entry{}}
}

// rounded is the nearest of 1, 1.5, 2, 3, 5 and 7 times a power of ten, so that a small change of the
// protocol seldom changes the runs of its seeds.
func rounded(d time.Duration) time.Duration {
	d = min(max(d, shortest), longest)
	unit := time.Duration(1)
	for unit*100 <= d {
		unit *= 10
	}
	distance := func(k time.Duration) time.Duration { return (k*unit - d).Abs() }
	return unit * slices.MinFunc([]time.Duration{10, 15, 20, 30, 50, 70, 100}, func(a, b time.Duration) int { return cmp.Compare(distance(a), distance(b)) })
}
