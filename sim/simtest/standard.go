package simtest

import (
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/hunt/survey"
	"distsim/sim"
)

// Standard returns a Config with every fault that a crash-tolerant protocol should survive. Set its Judge, and pass it
// to [Check] or [Run]:
//
//	cfg := simtest.Standard()
//	cfg.Judge = simtest.Linearizable(spec.Register(0))
//	simtest.Run(t, cfg, cluster)
//
// It injects these faults, some of them at the moment of a sync or a timeout:
//
//   - Partitions of all shapes, and messages that are lost, duplicated, delayed or reordered.
//   - Crashes of any number of servers, in which unsynced writes are lost, torn or kept. If the servers use
//     [sim.View.Recovering], only a minority crashes.
//   - Paused and slow servers, paused clients, and stalled disks.
//   - Faults that last longer than the system's timeouts.
//
// Between servers that are handlers, it also drops the messages of one type while others arrive, and delivers old
// duplicates. Some seeds try several short random schedules of events, and build their world once for each.
//
// Guests, which are existing programs that run as nodes, also get these faults:
//
//   - Crashes that keep only some sectors of a write, or the size of an append without its data. The seeds alternate
//     between ext4 and xfs.
//   - Goroutines that stall for up to 20ms before they use a lock, channel, file or socket.
//   - SIGTERM, and frozen processes whose sockets still answer.
//   - Single TCP connections that are delayed or reset.
//
// With guests, a long fault lasts up to a minute, or up to Faults.Long if you set that. About one seed in three lets
// the servers run for minutes before the clients and faults begin. The number of restarts is limited, so that a seed
// costs at most about as much as three runs without faults. Unless you choose the seeds, short runs with up to three
// faults get a part of the time; see docs/programs/guest-runs.md.
//
// Disks keep what was synced. Clocks are exact unless you call [Config.WithClockSkew], and clients do not crash unless
// you call [Config.WithClientCrashes]. No connection hangs forever unless you call [Config.WithDroppedConnections].
// Latencies and the lengths of faults follow the protocol's timeouts; see Config.Adapt. If the workload is long, each seed
// has its faults at another point of it, and the clients get the time to finish.
//
// The test runs 3,000 seeds, but stops early once their counted work is worth about 40 seconds of CPU time. So every
// machine runs the same seeds. If you set Seeds, all of them run.
//
// Later versions may add faults and change the runs of seeds. Saved plans replay as before.
func Standard() Config {
	return Config{
		Adapt: true,

		varySeeds:   true,
		ExtraChecks: true,
		StopEarly:   true,

		Faults: faults.Model{
			Kinds: []faults.Kind{
				"partition", "partition_one_way", "isolate", "bridge", "majorities_ring", "flap",
				"loss", "duplicate", "delay", "reorder", "hold", "clog", "swizzle_clog", "straggler",
				"crash", "pause", "slow", "disk_stall", "stall", "terminate", "kill_child",
				"hold_connection", "reset_connection", "freeze",
			},
			MaxDown:      anyNumber,
			LossPPM:      survey.HeavyLoss,
			DuplicatePPM: 300_000,
			Stall:        20 * time.Millisecond,
			CrashModels:  []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepAll, sim.KeepSectors},
			Moments:      []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}, {Of: sim.Timeout}},
			Thorough:     true,
			Scenes:       true,
			Patterns:     true,
			RoundMode:    faults.RoundsOn,
		},
	}
}

const (
	standardSeeds = 3000
	anyNumber     = 1 << 20 // of servers
)

// Without returns the Config without some kinds of faults, such as "duplicate" for a protocol that assumes its
// transport removes duplicates. It panics if a kind does not exist.
//
// Removing a kind also removes its variants: "crash" removes "terminate" and "kill_child", "pause" removes "freeze",
// and "hold" removes "hold_connection".
//
// Standard uses the kind "filter" to drop messages by their type. It stops doing so if you remove "filter", "loss" or
// "partition", or lower Faults.LossPPM.
func (c Config) Without(kinds ...faults.Kind) Config {
	for _, k := range kinds {
		if _, ok := faults.OfKind(k); !ok {
			panic(fmt.Sprintf("simtest: Config.Without: %v", faults.Model{Kinds: []faults.Kind{k}}.CheckKinds()))
		}
	}
	for _, k := range kinds {
		kinds = append(slices.Clip(kinds), variants[k]...)
	}
	omits := c.roundMode() == faults.RoundsOn || c.roundMode() == faults.RoundsWithinMost
	if omits && slices.Contains(kinds, "filter") {
		c.Faults.RoundMode, c.noFilters = faults.RoundsWithoutOmission, true
	}
	c.Faults.Kinds = slices.DeleteFunc(slices.Clone(c.Faults.Kinds), func(k faults.Kind) bool { return slices.Contains(kinds, k) })
	c.Faults.ClientKinds = slices.DeleteFunc(slices.Clone(c.Faults.ClientKinds), func(k faults.Kind) bool { return slices.Contains(kinds, k) })
	return c
}

// roundMode is Faults.RoundMode, or its default: a test that replaces the Faults of Standard keeps its rounds.
func (c Config) roundMode() faults.RoundMode {
	if c.noFilters && c.Faults.RoundMode != faults.RoundsOff {
		return faults.RoundsWithoutOmission
	}
	if c.varySeeds && c.Faults.RoundMode == faults.RoundsByDefault {
		return faults.RoundsOn
	}
	return c.Faults.RoundMode
}

// variants are the kinds that Without removes along with another.
var variants = map[faults.Kind][]faults.Kind{
	"crash": {"terminate", "kill_child"},
	"pause": {"freeze"},
	"hold":  {"hold_connection"},
}

// WithDroppedConnections returns the Config with a further fault for guests: a TCP connection goes silent forever, as
// when a NAT forgets it or a proxy loses its backend. A program needs its own timeouts to survive that. See
// [faults.DropConnection].
func (c Config) WithDroppedConnections() Config {
	if !c.Faults.Allows("drop_connection") {
		c.Faults.Kinds = append(slices.Clip(c.Faults.Kinds), "drop_connection")
	}
	return c
}

// WithClientCrashes returns the Config with clients that crash too. A crashed client restarts from the beginning of its
// code, and the outcome of its open operations stays unknown.
func (c Config) WithClientCrashes() Config {
	if !slices.Contains(c.Faults.ClientKinds, "crash") {
		c.keepClientPauses = len(c.Faults.ClientKinds) == 0
		c.Faults.ClientKinds = append(slices.Clip(c.Faults.ClientKinds), "crash")
	}
	return c
}

// model is Faults with the pauses and freezes of clients that Standard has. They are not listed there, since a test that
// replaces Faults.Kinds would have to remove them. A test that sets Faults.ClientKinds gets only those.
func (c Config) model() faults.Model {
	m := c.Faults
	byDefault := len(m.ClientKinds) == 0 || c.keepClientPauses && slices.Equal(m.ClientKinds, []faults.Kind{"crash"})
	if !c.varySeeds || !byDefault || !m.Patterns || !m.Allows("pause") {
		return m
	}
	for _, k := range []faults.Kind{"pause", "freeze"} {
		if m.Allows(k) {
			m.ClientKinds = append(slices.Clip(m.ClientKinds), k)
		}
	}
	return m
}

// fileSystems are those that the seeds take in turn.
func (c Config) fileSystems(otherwise []string) []string {
	switch {
	case c.FileSystem != "":
		return []string{c.FileSystem}
	case c.varySeeds:
		return []string{guests.Ext4.String(), guests.XFS.String()}
	}
	return otherwise
}

// Protect returns the Config with some nodes that are never crashed, paused or frozen, such as a coordinator
// that is not replicated. Their links and connections can still fail.
func (c Config) Protect(servers ...sim.NodeID) Config {
	c.Faults.Protected = slices.Concat(c.Faults.Protected, servers)
	return c
}

// WithClockSkew returns the Config with skewed clocks on all servers and clients. Each clock runs fast or slow by up to
// driftPPM parts per million. In addition, each wall clock jumps ahead or behind by up to offset, and later jumps back.
// A zero argument turns that fault off.
//
// The limits apply to each clock, so two clocks can differ by twice as much. Many seeds use this largest difference.
// About one in six also has a network that is far faster than the bounds, and takes the lease or the lead from one node
// after another, right after a write.
//
// WithClockSkew(0, 0) states that clocks are exact. Without any statement, a test is inconclusive if its nodes read the
// wall clock, and a few extra runs with skew violate a property.
func (c Config) WithClockSkew(driftPPM int64, offset time.Duration) Config {
	c = c.Without("clock_drift", "clock_offset")
	c.Faults.DriftPPM, c.Faults.Offset = driftPPM, offset
	c.Faults.ClockSkew = true
	if driftPPM != 0 {
		c.Faults.Kinds = append(c.Faults.Kinds, "clock_drift")
	}
	if offset != 0 {
		c.Faults.Kinds = append(c.Faults.Kinds, "clock_offset")
	}
	return c
}

// checkProtected validates Faults.Protected for a world with the given numbers of nodes.
func (c Config) checkProtected(servers, clients int) error {
	for _, id := range c.Faults.Protected {
		switch {
		case id.IsClient() && id.Ordinal() > clients:
			return fmt.Errorf("Config.Faults.Protected lists %v, but the test has %s", id, count(clients, "client"))
		case id.IsClient():
		case !id.IsServer() || id.Ordinal() > servers:
			return fmt.Errorf("Config.Faults.Protected lists %v, but the test has %s, from n1", id, count(servers, "server"))
		case c.Live != nil && !slices.Contains(c.Live.Exempt, id):
			return fmt.Errorf("Config.Faults.Protected lists %v, but the liveness check may stop it: add it to Config.Live.Exempt", id)
		}
	}
	return nil
}
