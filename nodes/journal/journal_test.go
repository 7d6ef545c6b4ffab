package journal

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// journalSpec is a list of lines.
var journalSpec = checker.Spec[string, ops.Operation, Result]{
	Name: "journal",
	Init: func() string { return "" },
	Step: func(lines string, in ops.Operation, out Result, known bool) (string, bool) {
		a, appends := in.(ops.LogAppend)
		if !appends {
			return lines, !known || strings.Join(out.Records, "\n") == strings.TrimSuffix(lines, "\n")
		}
		lines += a.Record + "\n"
		return lines, !known || out.Place == strings.Count(lines, "\n")
	},
}

// crashes lose what was not synced, or leave some of it, under a network that loses and
// repeats messages.
var crashes = simtest.Config{
	Seeds: 100,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond), Loss: 50_000, Duplicate: 50_000},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(5 * time.Millisecond)},
	Faults: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1,
		Least: 10 * time.Millisecond, Most: 60 * time.Millisecond},
	Chaos: 300 * time.Millisecond,
	Judge: simtest.Linearizable(journalSpec),
	Check: simtest.ClientsDone,
}

func world(server func() sim.Node) func(w *sim.World) {
	return func(w *sim.World) {
		w.AddServer(server)
		for range 3 {
			w.AddClient(Client{Ops: 8, Reads: 4, think: sim.Uniform(0, 20*time.Millisecond)}.Node)
		}
	}
}

func TestAcknowledgedRecordsOutliveCrashes(t *testing.T) {
	simtest.Run(t, crashes, func(_ *testing.T, w *sim.World) { world(New)(w) })
}

// hasty acknowledges a record, then saves it.
type hasty struct{ *Server }

func (h hasty) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if a, ok := m.(*Append); ok && a.N > h.latest[a.Process].n {
		env.Reply(env.ReplyTo(), &Result{Place: len(h.records) + 1})
	}
	h.Server.Step(env, from, m)
}

// Only a crash shows the difference.
func TestAHastyServerIsFound(t *testing.T) {
	build := world(func() sim.Node { return hasty{New().(*Server)} })
	calm := crashes
	calm.Faults = faults.Model{}
	found := 0
	seeds := testlevel.Size[uint64](8, 50)
	for seed := uint64(1); seed <= seeds; seed++ {
		if outcome := simtest.Try(calm, seed, build); outcome.Failed() {
			t.Fatalf("without a crash: %v", outcome)
		}
		if simtest.Try(crashes, seed, build).Failed() {
			found++
		}
	}
	t.Logf("%d of %d seeds show that a record was lost", found, seeds)
	if found == 0 {
		t.Error("no seed shows that a record was lost")
	}
}

func TestAListOfRecords(t *testing.T) {
	w := sim.New(sim.Config{})
	defer w.Close()
	w.AddServer(New)
	w.AddClient(Client{Workload: &client.List[ops.Operation]{
		{ID: history.ID{Client: 1, N: 1}, Op: ops.LogAppend{Record: "hello"}, At: time.Second},
		{ID: history.ID{Client: 1, N: 2}, Op: ops.LogAppend{}},
		{ID: history.ID{Client: 1, N: 3}, Op: ops.LogRead{}},
	}}.Node)
	w.RunClients(sim.Time(time.Minute))
	var got []string
	for _, op := range w.History() {
		got = append(got, op.String())
	}
	if want := []string{`c1#1 append("hello") -> 1`, `c1#2 append("c1#2") -> 2`, `c1#3 read() -> ["hello" "c1#2"]`}; !slices.Equal(got, want) {
		t.Errorf("asked were\n%q\nwant\n%q", got, want)
	}
}
