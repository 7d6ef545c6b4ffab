package matrix

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/plan/sites"
	"distsim/sim"
)

// shop is the test of a server web with some requests to a server db, and with some work for a round.
func shop(requests int, round uint64) Test {
	web, db := sim.Server(1), sim.Server(2)
	from, to := []sim.NodeID{web}, []sim.NodeID{db}
	b := &recovery.Baseline{
		RoundWork: round, Passes: 3, Idle: 16 * time.Minute, IdleWork: 1_000_000, Outage: 16 * time.Minute,
		Servers: []sim.NodeID{web, db}, Names: map[sim.NodeID]string{web: "web", db: "db"},
		Requests: []*recovery.Request{{From: from, To: to, Gap: time.Second}},
	}
	for i := range requests {
		b.Sites = append(b.Sites, sites.Site{Selector: sites.Selector{From: from, To: to, Type: "tcp:5432", Request: fmt.Sprint("SELECT ", i)}})
	}
	allows := func(c Column, _ sim.NodeID) bool { return c != Recreate && c != NewAddress }
	return Test{Baseline: b, Longest: time.Hour, MaxDown: 2, Allows: allows, Boot: map[sim.NodeID]uint64{web: 9_000_000, db: 500_000}}
}

func TestEachCellHasOneSeed(t *testing.T) {
	report := Build(shop(100, 1_000_000)).Report()
	var ofServers []string
	seen := map[string]bool{}
	for _, e := range report.Cells {
		if seen[e.Name()] || e.Seed < 1 || e.Seed > report.Seeds {
			t.Errorf("%s comes twice, or has seed %d of %d", e.Name(), e.Seed, report.Seeds)
		}
		seen[e.Name()] = true
		if e.IsOfServer() {
			ofServers = append(ofServers, e.Name())
		}
	}
	want := "outage of db, power loss of all servers, restart in outage of web, power loss of db, power loss of web, reset all of db, reset often of db, " +
		"partition of db, frozen power loss of db, crash of db, crash of web, long outage of db"
	if got := strings.Join(ofServers, ", "); got != want || len(seen) != 400+len(ofServers) {
		t.Errorf("got %d cells, and for servers\n%s\nwant 412, and\n%s", len(seen), got, want)
	}
}

func TestTheFirstMinuteHasResetsAnOutageAndAPowerLoss(t *testing.T) {
	for _, requests := range []int{3, 40, 300} {
		var spent time.Duration
		var columns []Column
		for _, e := range Build(shop(requests, 600_000)).Report().Cells {
			if spent < time.Minute {
				columns = append(columns, e.Column)
			}
			spent += time.Duration(e.CostNS)
		}
		if got := slices.Compact(columns); len(got) < 3 || !slices.Equal(got[:3], []Column{Reset, Outage, PowerLoss}) {
			t.Errorf("with %d requests, the first minute has %v", requests, got)
		}
	}
}

func TestAProtectedBackEndIsNeverDown(t *testing.T) {
	test := shop(1, 1_000_000)
	test.Allows = func(c Column, server sim.NodeID) bool { return server != sim.Server(2) || c == Partition }
	for _, e := range Build(test).Report().Cells {
		if e.Column == RestartInOutage || e.Row == "db" && e.Column != Partition {
			t.Errorf("the matrix has the cell %s", e.Name())
		}
	}
}

func TestCallersThatShareABackEndHaveOutages(t *testing.T) {
	test := shop(1, 1_000_000)
	b, second := test.Baseline, sim.Server(3)
	b.Servers = append(b.Servers, second)
	b.Names[second] = "web-2"
	b.Sites = append(b.Sites, b.Sites[0])
	b.Sites[1].From = []sim.NodeID{second}
	var rows []string
	for _, e := range Build(test).Report().Cells {
		if e.Column == Outage {
			rows = append(rows, e.Row)
		}
	}
	if want := []string{"db", "web", "web-2"}; !slices.Equal(rows, want) {
		t.Errorf("%v have an outage, want %v", rows, want)
	}
}

func TestTheCostOfTheRestFollowsTheMachine(t *testing.T) {
	for slowdown, want := range map[float64]string{0: "about 10s", 2: "about 20s"} {
		r := Report{Cells: []Entry{{Result: Left, CostNS: int64(10 * time.Second)}}, Slowdown: slowdown}
		if got := r.Rest(); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyARequestThatTheBaselineLacksIsNew(t *testing.T) {
	use := func(name string) sites.Use {
		return sites.Use{At: 1, From: sim.Server(1), To: sim.Server(2), Type: "tcp:5432", Name: name}
	}
	test := shop(1, 1_000_000)
	test.Baseline.Rare = sites.Rare([]sites.Use{use("SELECT 0"), use("CREATE INDEX")}, test.Baseline.Sites)
	for name, want := range map[string]bool{"SELECT 0": false, "CREATE INDEX": false, "COMMIT after SELECT 0": false, "INSERT INTO errors": true} {
		if got := Build(test).IsNew(use(name)); got != want {
			t.Errorf("%s is new: %v, want %v", name, got, want)
		}
	}
}

func TestReportsAddUpInAnyOrder(t *testing.T) {
	m := Build(shop(2, 1_000_000))
	first, second := m.Report(), m.Report()
	batch := m.Batch(1)
	first.Enter(batch[0].Entry(1, Passed))
	first.Enter(batch[1].Entry(1, Missed))
	second.Enter(m.Batch(2)[0].Entry(2, Failed))
	joined := m.Join(sites.Use{From: sim.Server(1), To: sim.Server(2), Type: "tcp:5432", Name: "UPDATE"}, batch[0])[0]
	first.Enter(joined.Entry(1, Left))
	second.Enter(joined.Entry(2, Passed))
	sum := first.Plus(second)
	if !reflect.DeepEqual(sum, second.Plus(first)) || !AreAlike(first, m.Report()) || AreAlike(first, Build(shop(3, 1_000_000)).Report()) {
		t.Error("the order of two reports matters, or a cell that has joined tells them apart")
	}
	got := strings.Join(sum.Lines(), "\n")
	for _, want := range []string{
		"3 of 21 cells are done: reset 2/3, lost reply 0/2", "failed: outage of db", "never struck: reset at web → db:5432 SELECT 1", "17 left, in seeds 2-",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in:\n%s", want, got)
		}
	}
}

func TestMovesLeaveOtherCellsInTheirSeeds(t *testing.T) {
	for _, requests := range []int{3, 40, 300} {
		test := shop(requests, 600_000)
		without := Build(test).Report()
		test.Allows = func(c Column, _ sim.NodeID) bool { return c != Recreate }
		with := Build(test).Report()
		added := len(with.Cells) - len(without.Cells)
		if added != 1 || !AreAlike(with, without) {
			t.Errorf("with %d requests, %d cells are new, and all are\n%v\nwant 1, and\n%v", requests, added, with.Cells, without.Cells)
		}
	}
}

func TestACalleeMovesEvenIfItIsCalledOnlyAtABoot(t *testing.T) {
	test := shop(3, 600_000)
	test.Allows = func(c Column, _ sim.NodeID) bool { return c != Recreate }
	b, broker := test.Baseline, sim.Server(3)
	b.Servers = append(b.Servers, broker)
	b.Names[broker] = "broker"
	b.Requests = append(b.Requests, &recovery.Request{From: b.Requests[0].From, To: []sim.NodeID{broker}})
	var moved []string
	for _, e := range Build(test).Report().Cells {
		if e.Column == NewAddress {
			moved = append(moved, e.Row)
		}
	}
	if want := []string{"db", "broker"}; !slices.Equal(moved, want) {
		t.Errorf("%q move, want %q", moved, want)
	}
}
