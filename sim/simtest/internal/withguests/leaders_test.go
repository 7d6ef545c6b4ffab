//go:build linux && (amd64 || arm64)

package withguests

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/plan/leading"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
	"distsim/sim/simtest/internal/timescale"
)

// electors show no role, so the planner must find their leader in the traffic. The clients try some of them.
func electors(bug string, tried ...string) func(*sim.World) {
	p := elector
	p.Views = []guest.Pattern{{Match: regexp.MustCompile(`^leads term (?P<won>\d+)`)}}
	return func(w *sim.World) {
		for range 3 {
			w.AddServer(p.Node(bug))
		}
		for _, verb := range []string{"put", "get"} {
			w.AddClient(roamer.Node(append([]string{verb}, tried...)...))
		}
		w.AddInvariant(distinctIn("won", w.Servers()))
	}
}

var allElectors = []string{"n1", "n2", "n3"}

// distinctIn is violated if two nodes show the same positive number in a field.
func distinctIn(field string, nodes []sim.NodeID) sim.Invariant {
	return sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !slices.Contains(nodes, id) {
			return
		}
		own := w.PeekAt(id, field).Int
		if own > 0 && slices.ContainsFunc(nodes, func(other sim.NodeID) bool { return other != id && w.PeekAt(other, field).Int == own }) {
			w.Report(sim.Violation{Property: "two-" + field})
		}
	})
}

func ofElectors() simtest.Config {
	cfg := simtest.Standard()
	cfg.Judge, cfg.Settle = simtest.Linearizable(spec.KV()), -1
	return cfg
}

func firstSeedOf(test schedule.Test, theme schedule.Theme) uint64 {
	seed := uint64(1)
	for test.Recipe(seed).Theme != theme {
		seed++
	}
	return seed
}

func firstProperty(o *simtest.Outcome) string {
	if !o.Failed() {
		return ""
	}
	return o.Findings[0].Property
}

// passesAndReplays returns the plan of a seed.
func passesAndReplays(t *testing.T, cfg simtest.Config, seed uint64, build func(*sim.World)) faults.Plan {
	t.Helper()
	o := tryUnder(t, semantics.Current, cfg, seed, build)
	again, err := simtest.Replay(cfg, o.Plan, build)
	if err != nil {
		t.Fatal(err)
	}
	if o.Failed() || again.Result.Hash != o.Result.Hash || again.Result.OutsideModel != nil {
		t.Errorf("seed %d has the hash %x, and its plan %x; outside the model: %v\n%s", seed, o.Result.Hash, again.Result.Hash, again.Result.OutsideModel, o.Report())
	}
	return o.Plan
}

func TestTheFirstSeedsFindBugsOfElections(t *testing.T) {
	needGuests(t)
	for _, c := range []struct {
		theme         schedule.Theme
		bug, property string
	}{
		{schedule.IsolatedLeader, "reads alone", "linearizable"},
		{schedule.RivalCandidates, "forgets its vote", "two-won"},
		{schedule.LateVotes, "counts old votes", "two-won"},
	} {
		seed := firstSeedOf(schedule.Test{Kind: schedule.Consensus}, c.theme)
		if got := firstProperty(tryUnder(t, semantics.Current, ofElectors(), seed, electors(c.bug, allElectors...))); got != c.property {
			t.Errorf("%s: a member that %s violates %q, want %q", c.theme, c.bug, got, c.property)
		}
		plan := passesAndReplays(t, ofElectors(), seed, electors("none", allElectors...))
		if seed == 1 {
			check(t, fmt.Sprint(plan.Faults), "partition", "crash: {target: [n1, n2, n3]")
		}
	}
}

func TestScriptsStayInsideANarrowModel(t *testing.T) {
	needGuests(t)
	cfg := ofElectors().WithClockSkew(50_000, time.Second).Protect(sim.Server(1), sim.Client(1))
	cfg.Faults.ClockSkew = false // only the servers
	cfg.Faults.MaxDown, cfg.Faults.Most, cfg.Faults.MinDowntime = 1, 2*time.Second, 50*time.Millisecond
	for _, theme := range []schedule.Theme{schedule.RivalCandidates, schedule.ShortTerms, schedule.SlowHolder, schedule.ClockHandovers} {
		passesAndReplays(t, cfg, firstSeedOf(schedule.Test{Kind: schedule.Consensus, Skewed: true}, theme), electors("none", allElectors...))
	}
}

func TestACoordinatorIsNotElected(t *testing.T) {
	needGuests(t)
	for _, c := range []struct {
		role    string
		servers int
		elects  bool
	}{{"leader", 3, true}, {"leader", 2, false}, {"coordinator", 3, false}} {
		p := elector
		p.Views = []guest.Pattern{{Match: regexp.MustCompile(`^leads`), Set: map[string]string{"role": c.role}}}
		_, control := timescale.Measure(timescale.Test{Build: func(w *sim.World) {
			for range c.servers {
				w.AddServer(p.Node("none"))
			}
			w.AddClient(roamer.Node("put", "n1", "n2", "n3"))
		}}, &timescale.Idle{})
		if !control.Led || control.Elects != c.elects {
			t.Errorf("%+v: Led is %t, and Elects %t", c, control.Led, control.Elects)
		}
	}
}

func showingRoles(p guest.Program) guest.Program {
	p.Views = []guest.Pattern{{Match: regexp.MustCompile(`^role (?P<role>\w+)`)}}
	return p
}

func TestAPrimaryLeadsOnlyItsReplicas(t *testing.T) {
	needGuests(t)
	db, other := showingRoles(primary), showingRoles(forwarder)
	for _, c := range []struct {
		others      []string
		led, elects bool
	}{
		{[]string{"api", "api"}, false, false},
		{[]string{"replica", "api"}, true, false},
		{[]string{"replica", "sentinel"}, true, true},
		{[]string{"leader", "follower", "follower"}, true, false}, // they talk only to the database
		{[]string{"follower", "follower", "follower leader"}, true, false},
	} {
		_, control := timescale.Measure(timescale.Test{Build: func(w *sim.World) {
			w.AddServer(db.Node())
			for _, roles := range c.others {
				id := w.AddServer(other.Node(strings.Fields(roles)...))
				w.AddClient(roamer.Node("put", id.String()))
			}
		}}, &timescale.Idle{})
		if control.Led != c.led || control.Elects != c.elects {
			t.Errorf("%+v: Led is %t, and Elects %t", c, control.Led, control.Elects)
		}
	}
}

// requireGroup runs a world, and compares the members of its groups with some ordinals.
func requireGroup(t *testing.T, want []int, build func(*sim.World), entries ...faults.Entry) {
	t.Helper()
	needGuests(t)
	var groups *leading.Groups
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: append([]faults.Entry{}, entries...)}
	_, err := simtest.Replay(simtest.Config{}, plan, func(w *sim.World) {
		build(w)
		groups = leading.Watch(w)
	})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.EqualFunc(groups.Members(), want, func(id sim.NodeID, n int) bool { return id == sim.Server(n) }) {
		t.Errorf("got the members %v, want the servers %v", groups.Members(), want)
	}
}

func TestTwoDatabasesAreNoGroupWhileOneIsDown(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: sim.Time(time.Millisecond)}
	requireGroup(t, nil, func(w *sim.World) {
		for range 2 {
			id := w.AddServer(showingRoles(primary).Node())
			w.AddClient(roamer.Node("put", id.String()))
		}
	}, crash)
}

func TestAGroupThatElectsThroughAStoreOutlastsItsFirstLeader(t *testing.T) {
	requireGroup(t, []int{2, 3}, func(w *sim.World) {
		w.AddServer(showingRoles(primary).Node())
		w.AddServer(showingRoles(forwarder).Node("leader"))
		w.AddServer(showingRoles(forwarder).Node("waiting", "leader"))
		w.AddClient(roamer.Node("put", "n3"))
	})
}

func TestAFormerLeaderThatWaitsAgainBelongsToItsSuccessor(t *testing.T) {
	requireGroup(t, []int{2, 3}, func(w *sim.World) {
		w.AddServer(showingRoles(primary).Node())
		w.AddServer(showingRoles(forwarder).Node("leader"))
		w.AddServer(showingRoles(forwarder).Node("leader", "waiting"))
		w.AddClient(roamer.Node("put", "n3"))
	})
}

// A handlerInRole only shows its role.
type handlerInRole string

func (handlerInRole) Step(*sim.Env, sim.NodeID, sim.Message) {}

func (h handlerInRole) View(v *sim.View) { v.Text("role", string(h)) }

func TestADatabaseLeadsNoHandlersThatHaveALeader(t *testing.T) {
	requireGroup(t, []int{2, 3}, func(w *sim.World) {
		w.AddServer(showingRoles(primary).Node())
		for _, role := range []string{"leader", "follower"} {
			w.AddServer(func() sim.Node { return handlerInRole(role) })
		}
		w.AddClient(roamer.Node("put", "n1"))
	})
}

func TestAScriptIsolatesNoDatabaseThatIsAlone(t *testing.T) {
	needGuests(t)
	plan := passesAndReplays(t, ofElectors(), 1, func(w *sim.World) {
		electors("none", allElectors...)(w)
		w.AddServer(showingRoles(primary).Node())
	})
	for _, e := range plan.Faults {
		if cut, ok := e.Fault.(faults.Partition); ok {
			if len(cut.Groups[0]) != 1 || cut.Groups[0][0] == sim.Server(4) {
				t.Errorf("the first partition is %v; want one elector alone", cut)
			}
			return
		}
	}
	t.Errorf("there is no partition in %v", plan.Faults)
}

func TestALeaseNeedsAMarginForDrift(t *testing.T) {
	needGuests(t)
	p := lessee
	p.Views = []guest.Pattern{{Match: regexp.MustCompile(`^trusts (?P<holders>\d)`)}}
	trusting := func(length string) func(*sim.World) {
		return func(w *sim.World) {
			w.AddServer(grantor.Node())
			w.AddClient(p.Node(length))
			w.AddClient(p.Node(length))
			w.AddInvariant(distinctIn("holders", w.Clients()))
		}
	}
	cfg, seed := simtest.Standard().WithClockSkew(100_000, 0), firstSeedOf(schedule.Test{Skewed: true}, schedule.SlowHolder)
	if got := firstProperty(tryUnder(t, semantics.Current, cfg, seed, trusting("1s"))); got != "two-holders" {
		t.Errorf("clients that trust their whole lease violate %q, want two-holders", got)
	}
	passesAndReplays(t, cfg, seed, trusting("750ms"))
	passesAndReplays(t, cfg, firstSeedOf(schedule.Test{Skewed: true}, schedule.ClockHandovers), trusting("750ms"))
}

func TestAHealedClusterMustServe(t *testing.T) {
	needGuests(t)
	cfg := ofElectors()
	cfg.Quiet = 10 * time.Second
	apart := faults.Partition{Groups: [][]sim.NodeID{{sim.Server(1)}, {sim.Server(2)}, {sim.Server(3)}}}
	violated := func(build func(*sim.World)) func(int) string {
		return func(version int) string {
			plan := faults.Plan{Version: faults.Version, Semantics: version, Seed: 1, Faults: []faults.Entry{{Fault: apart, At: sim.Time(time.Second)}}}
			o, err := simtest.Replay(cfg, plan, build)
			if err != nil {
				t.Fatal(err)
			}
			return firstProperty(o)
		}
	}
	semanticstest.Sides(t, semantics.UnservedClients, "", "recovers", violated(electors("never dials again", allElectors...)))
	for name, build := range map[string]func(*sim.World){
		"a correct cluster":                     electors("none", allElectors...),
		"clients that leave a server out":       electors("never dials again", "n1", "n2"),
		"a cluster that closes without a fault": electors("closes", allElectors...),
	} {
		if got := violated(build)(semantics.Current); got != "" {
			t.Errorf("%s: %s is violated", name, got)
		}
	}
}
