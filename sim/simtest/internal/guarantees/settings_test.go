package guarantees

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
)

type config = simtest.Config

// A guarantee is what a setting lets nodes rely on.
type guarantee struct {
	setting string
	kinds   string        // of faults, in place of those of Standard; "": those
	set     func(*config) // makes the guarantee
	loosen  func(*config) // then takes it back, which the watcher must notice
	watcher func() watcher
}

const rare = 10_000 // parts per million: five in a row take more luck than any test has

var guarantees = []guarantee{
	{"Net.FIFO", "hold clog swizzle_clog delay pause crash partition",
		func(c *config) {
			c.Net, c.Chaos = sim.NetConfig{Latency: sim.Uniform(ms, period), FIFO: true}, clientTicks*period
		},
		func(c *config) { c.Net.FIFO = false }, inOrder},
	{"Net.FIFO", "",
		func(c *config) { c.Net.FIFO = true },
		func(c *config) { c.Net.FIFO = false }, inOrder},
	{"Net.Latency", "crash partition",
		func(c *config) { c.Net.Latency = twoModes },
		func(c *config) { c.Net.Latency = sim.Uniform(ms, 18*ms) }, latenciesOfTwoModes},
	{"Net.Loss", "duplicate",
		func(c *config) { c.Net.Loss = rare },
		func(c *config) { c.Net.Loss = 600_000 }, losesAtMost(4)},
	{"Net.Duplicate", "loss",
		func(c *config) { c.Net.Duplicate = rare },
		func(c *config) { c.Net.Duplicate = 600_000 }, duplicatesAtMost(4)},
	{"Disk.Sync", "loss partition",
		func(c *config) { c.Disk.Sync, c.Net.Latency = twoModes, sim.Fixed(ms) },
		func(c *config) { c.Disk.Sync = sim.Uniform(ms, 18*ms) }, syncsOfTwoModes},
	{"Faults.Kinds", "",
		func(c *config) { *c = c.Without("crash") },
		func(c *config) { c.Faults.Kinds = append(c.Faults.Kinds, "crash") }, bootsAtMost(1)},
	{"Faults.ThoroughKinds", "loss partition",
		func(c *config) { c.Faults.ThoroughKinds = []faults.Kind{"pause"} },
		func(c *config) { c.Faults.ThoroughKinds = []faults.Kind{"crash"} }, bootsAtMost(1)},
	{"Faults.MaxDown", "",
		func(c *config) { c.Faults.MaxDown = 1 },
		func(c *config) { c.Faults.MaxDown = 2 }, oneStopsAtMost},
	{"Faults.Protected", "",
		func(c *config) { *c = c.Protect(sim.Server(2)) },
		func(c *config) { c.Faults.Protected = nil }, neverStops(sim.Server(2))},
	{"Faults.ClientKinds", "",
		func(c *config) { c.Faults.ClientKinds = []faults.Kind{"slow"} },
		func(c *config) { c.Faults.ClientKinds = []faults.Kind{"pause"} }, neverStops(sim.Client(1))},
	{"Faults.MinDowntime", "crash", // the fault phase often ends during a crash
		func(c *config) { c.Faults.MinDowntime, c.Chaos = 70*ms, 300*ms },
		func(c *config) { c.Faults.MinDowntime = 0 }, downAtLeast(70 * ms)},
	{"Faults.MinDowntime", "",
		func(c *config) { c.Faults.MinDowntime = 70 * ms },
		func(c *config) { c.Faults.MinDowntime = 0 }, downAtLeast(70 * ms)},
	{"Faults.Most", "crash loss partition",
		func(c *config) { c.Faults.Most = 50 * ms },
		func(c *config) { c.Faults.Most = 200 * ms }, downAtMost(50 * ms)},
	{"Faults.Long", "crash loss partition",
		func(c *config) { c.Faults.Most, c.Faults.Long = 50*ms, 150*ms },
		func(c *config) { c.Faults.Long = 600 * ms }, downAtMost(150 * ms)},
	{"Faults.CrashModels", "crash disk_stall loss partition",
		func(c *config) { c.Faults.CrashModels = nil },
		func(c *config) { c.Faults.CrashModels = []sim.CrashModel{sim.KeepAll} }, losesUnsynced},
	{"Faults.Builds", "upgrade loss partition",
		func(c *config) { c.Faults.Builds = []string{"new"} },
		func(c *config) { c.Faults.Builds = []string{"old"} }, neverOld},
	{"Faults.LossPPM", "loss",
		func(c *config) { c.Faults.LossPPM = rare },
		func(c *config) { c.Faults.LossPPM = 900_000 }, losesAtMost(4)},
	{"Faults.DuplicatePPM", "duplicate loss partition",
		func(c *config) { c.Faults.DuplicatePPM = rare },
		func(c *config) { c.Faults.DuplicatePPM = 900_000 }, duplicatesAtMost(4)},
	{"Faults.CorruptPPM", "corrupt",
		func(c *config) { c.Faults.CorruptPPM = rare },
		func(c *config) { c.Faults.CorruptPPM = 900_000 }, losesAtMost(4)},
	{"Faults.Undetected", "corrupt loss partition",
		func(c *config) { c.Faults.CorruptPPM = 300_000 },
		func(c *config) { c.Faults.Undetected = true }, intact},
	{"Faults.Types", "filter",
		func(c *config) { c.Faults.Types = []string{"guarantees.echo"} },
		func(c *config) { c.Faults.Types = []string{"guarantees.beat"} }, losesAtMost(0)},
	{"Faults.Types", "filter loss",
		func(c *config) { c.Faults.Types, c.Faults.LossPPM = []string{"guarantees.echo"}, rare },
		func(c *config) { c.Faults.Types = []string{"guarantees.beat"} }, losesAtMost(4)},
	{"Faults.LossPPM", "loss hold pause", // what those delay is not lost
		func(c *config) { c.Faults.LossPPM = rare },
		func(c *config) { c.Faults.LossPPM = 900_000 }, losesAtMost(4)},
	{"Faults.LossPPM", "loss bridge", // a bridge does not cut off the client
		func(c *config) { c.Faults.LossPPM = rare },
		func(c *config) { c.Faults.LossPPM = 900_000 }, ofClient(losesAtMost(4))},
	{"Faults.Delay", "delay loss partition",
		func(c *config) { c.Faults.Delay = 10 * ms },
		func(c *config) { c.Faults.Delay = 30 * ms }, arrivesWithin(latency + 10*ms)},
	{"Faults.Window", "reorder loss partition",
		func(c *config) { c.Faults.Window = 10 * ms },
		func(c *config) { c.Faults.Window = 30 * ms }, arrivesWithin(latency + 10*ms)},
	{"Faults.Slow", "slow loss partition", // a beat waits for its sender's step, and for a few of its receiver
		func(c *config) { c.Faults.Slow = ms },
		func(c *config) { c.Faults.Slow = 20 * ms }, arrivesWithin(latency + 10*ms)},
	{"Faults.Bandwidth", "bandwidth loss partition", // a message takes up to 1ms under each of a few faults
		func(c *config) { c.Faults.Bandwidth = 64_000 },
		func(c *config) { c.Faults.Bandwidth = 640 }, arrivesWithin(latency + 10*ms)},
	{"Faults.DriftPPM", "",
		func(c *config) { *c = c.WithClockSkew(10_000, 0) },
		func(c *config) { c.Faults.DriftPPM = 50_000 }, driftsAtMost(10_000)},
	{"Faults.Offset", "",
		func(c *config) { *c = c.WithClockSkew(0, 10*ms); c.Faults.ClockSkew = false },
		func(c *config) { c.Faults.Offset = 50 * ms }, offAtMost(10 * ms)},
	{"Faults.ClockSkew", "",
		func(c *config) { *c = c.WithClockSkew(10_000, 10*ms); c.Faults.ClockSkew = false },
		func(c *config) { *c = c.WithClockSkew(10_000, 10*ms) }, exactClients},
	{"Faults.Step", "clock_step loss partition", // a few steps may come between two ticks
		func(c *config) { c.Faults.Step = ms },
		func(c *config) { c.Faults.Step = 200 * ms }, jumpsAtMost(20 * ms)},
	{"Faults.SlewPPM", "clock_slew loss partition",
		func(c *config) { c.Faults.Step, c.Faults.SlewPPM = 5*ms, 10_000 },
		func(c *config) { c.Faults.SlewPPM = 100_000 }, slewsAtMost(10_000)},
}

// ofGuests are the settings that only guests can watch, with their tests. Guests have no random schedules, and no minimizer.
var ofGuests = map[string][2]string{
	"Faults.Stall": {"../../../guest/stall_test.go", "TestLongestOfOverlappingStallsCounts"},
}

// choices are the settings that guarantee nothing: they say where planners aim, or describe the world to them.
var choices = strings.Fields(`Least Each StallAtomics Moments ClientMoments Holders Servers Clients Busy Messages
	Thorough Scenes Patterns OnlyPatterns RoundMode Rounds`)

func TestEverySettingIsAPromiseOrAChoice(t *testing.T) {
	var settings []string
	for _, part := range []string{"Net", "Disk", "Faults"} {
		of, _ := reflect.TypeFor[config]().FieldByName(part)
		for _, f := range reflect.VisibleFields(of.Type) {
			settings = append(settings, part+"."+f.Name)
		}
	}
	for _, name := range settings {
		watched := slices.ContainsFunc(guarantees, func(p guarantee) bool { return p.setting == name })
		if test, ok := ofGuests[name]; ok {
			text, _ := os.ReadFile(test[0])
			watched = strings.Contains(string(text), "func "+test[1]+"(")
		}
		if watched == slices.Contains(choices, strings.TrimPrefix(name, "Faults.")) {
			t.Errorf("%s must be either in guarantees, with a watcher, or in choices", name)
		}
	}
}

const latency = 3 * ms // at most, unless a guarantee says otherwise

func (p guarantee) config() config {
	c := simtest.Standard()
	c.Net.Latency, c.ExtraChecks, c.Quiet = sim.Uniform(ms, latency), false, time.Second
	if p.kinds != "" {
		c.Faults.Kinds = nil
	}
	for kind := range strings.FieldsSeq(p.kinds) {
		c.Faults.Kinds = append(c.Faults.Kinds, faults.Kind(kind))
	}
	p.set(&c)
	return c
}

func TestSweepGuaranteesHold(t *testing.T) {
	seeds := testlevel.Pick[uint64](t, 20, 100, 1000)
	for _, p := range testlevel.Cases(t, 4, guarantees) {
		t.Run(p.setting, func(t *testing.T) {
			cfg, build := p.config(), buildCluster(p.watcher, false)
			correct := subjectOf(t, cfg, build)
			for _, r := range failures(t, correct, faults.Semantics, 1, seeds) {
				wantPass(t, fmt.Sprint("seed ", r.Plan.Seed), r)
			}
			lists := simtest.Plans(cfg, 3)
			for i := range int(seeds / 3) {
				wantPass(t, "a list of rapid", mustRun(t, correct, lists.Example(i)))
			}
			buggy := subjectOf(t, cfg, buildCluster(p.watcher, true))
			wantFixesToPass(t, buggy, correct, testlevel.Pick(t, 1, 1, 5), 50_000)

			p.loosen(&cfg)
			if failures(t, subjectOf(t, cfg, build), faults.Semantics, 1, 300) == nil {
				t.Error("the watcher does not notice that the guarantee is gone")
			}
		})
	}
}

// An older plan that violates a guarantee of the fault model replays unchanged, and is reported as outside the model.
func TestOldPlansSayWhichPromiseTheyBreak(t *testing.T) {
	outcome := func(p guarantee) func(version int) string {
		s := subjectOf(t, p.config(), buildCluster(p.watcher, false))
		return func(version int) string {
			all := failures(t, s, version, 1, 40)
			for i := 0; i < 100 && all == nil; i++ {
				plan := simtest.Plans(p.config(), 3).Example(i)
				plan.Semantics = version
				if r := mustRun(t, s, plan); r.Verdict().Broken() {
					all = append(all, r)
				}
			}
			if all == nil {
				return "passes"
			}
			saved := mustRun(t, s, all[0].Recorded())
			_, advice, _ := strings.Cut(fmt.Sprint(saved.OutsideModel), ". ")
			return fmt.Sprint(saved.Hash == all[0].Hash, ": ", advice)
		}
	}
	named := func(setting string) guarantee {
		return guarantees[slices.IndexFunc(guarantees, func(p guarantee) bool { return p.setting == setting })]
	}
	const upgrade = `true: Write "semantics: 6" into it, or delete it and search again`
	semanticstest.Sides(t, semantics.OrderedRelease, upgrade, "passes", outcome(named("Net.FIFO")))
	semanticstest.Sides(t, semantics.WholeDowntime, upgrade, "passes", outcome(named("Faults.MinDowntime")))
	draws := guarantee{set: func(*config) {}, watcher: drawsOfTwoModes(twoModes)}
	semanticstest.Sides(t, semantics.PlausibleSchedules, "true: Remove the override, or delete the plan and search again", "passes", outcome(draws))
}
