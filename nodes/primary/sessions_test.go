package primary_test

import (
	"testing"
	"time"

	"distsim/nodes/kv"
	"distsim/nodes/primary"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// appendX sends request n of one session, and reports whether it was answered in time.
func appendX(p *sim.Proc, to sim.NodeID, n int, timeout time.Duration) bool {
	req := &kv.Request{Process: 1, N: n, Op: ops.Op{Kind: ops.Append, Key: "k", Value: "x"}}
	r, ok := sim.Call[*kv.Reply](p, to, req, timeout)
	return ok && r.Status == kv.Done && r.Result.OK
}

func wantValue(t *testing.T, p *sim.Proc, at sim.NodeID, want string) {
	t.Helper()
	if got := ask(t, p, at, ops.Op{Kind: ops.Get, Key: "k"}).Value; got != want {
		t.Errorf("k at %v: got %q, want %q", at, got, want)
	}
}

func runClient(t *testing.T, w *sim.World) {
	t.Helper()
	defer w.Close()
	if w.RunClients(sim.Time(10 * time.Second)); !w.ClientsDone() {
		t.Error("the client did not finish")
	}
}

func TestRetriedRequestIsExecutedOnce(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	w := world(3, func(p *sim.Proc) {
		for _, n := range []int{1, 1, 2} {
			if !appendX(p, n1, n, time.Second) {
				t.Errorf("request %d was not answered", n)
			}
		}
		if appendX(p, n1, 1, 10*time.Millisecond) {
			t.Error("a late copy of an earlier request was answered")
		}
		wantValue(t, p, n1, "xx")
		p.Sleep(time.Second) // n2 takes over
		if !appendX(p, n2, 2, time.Second) {
			t.Error("the new primary did not answer the retry")
		}
		wantValue(t, p, n2, "xx")
	})
	w.At(sim.Time(100*time.Millisecond), func(w *sim.World) { w.Crash(n1, sim.LoseAll) })
	runClient(t, w)
}

func TestRetryWaitsUntilBackupsHaveTheWrite(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	w := world(2, func(p *sim.Proc) {
		for range 2 {
			if appendX(p, n1, 1, 10*time.Millisecond) {
				t.Error("a write was acknowledged that the backup does not have")
			}
		}
		if !appendX(p, n1, 1, 150*time.Millisecond) {
			t.Error("the lost write was not sent again")
		}
		p.Sleep(time.Second) // n2 takes over
		wantValue(t, p, n2, "x")
	})
	heal := w.Disturb(sim.LinkRule{Cut: true, Groups: [][]sim.NodeID{{n1}, {n2}}})
	w.At(sim.Time(30*time.Millisecond), func(*sim.World) { heal() })
	w.At(sim.Time(300*time.Millisecond), func(w *sim.World) { w.Crash(n1, sim.LoseAll) })
	runClient(t, w)
}

func TestBackupIgnoresOvertakenWrite(t *testing.T) {
	n1 := sim.Server(1)
	runClient(t, world(1, func(p *sim.Proc) {
		p.Send(n1, &primary.Replicate{Number: 2, Entry: primary.Entry{Key: "k", Value: "new", Present: true}})
		p.Send(n1, &primary.Replicate{Number: 1, Entry: primary.Entry{Key: "k", Value: "old", Present: true}})
		p.Sleep(10 * time.Millisecond)
		wantValue(t, p, n1, "new")
	}))
}

func TestOnlyWritesThatTheSurvivorNeverExecutedAreDiscarded(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	type put struct {
		to         sim.NodeID
		process, n int
		value      string
	}
	red, retry, blue := put{n1, 1, 1, "red"}, put{n2, 1, 1, "red"}, put{n1, 1, 3, "blue"}
	for name, c := range map[string]struct {
		split []put
		want  string
	}{
		"a retry of a write that is overwritten": {[]put{retry, blue}, ""},
		"a write before a later request":         {[]put{{n2, 1, 2, "green"}, blue}, "green"},
		"a write before another's retry":         {[]put{{n2, 2, 1, "green"}, retry}, "green"},
	} {
		w := world(2, func(p *sim.Proc) {
			send := func(x put) {
				req := &kv.Request{Process: x.process, N: x.n, Op: ops.Op{Kind: ops.Put, Key: "x", Value: x.value}}
				if r, ok := sim.Call[*kv.Reply](p, x.to, req, time.Second); !ok || r.Status != kv.Done {
					t.Errorf("%s: %v is not acknowledged", name, x)
				}
			}
			send(red)
			p.Sleep(time.Second)
			for _, x := range c.split {
				send(x)
			}
			p.Sleep(2 * time.Second)
		})
		var heal func()
		w.At(sim.Time(100*time.Millisecond), func(w *sim.World) {
			heal = w.Disturb(sim.LinkRule{Cut: true, Groups: [][]sim.NodeID{{n1}, {n2}}})
		})
		w.At(sim.Time(2*time.Second), func(*sim.World) { heal() })
		w.RunClients(sim.Time(10 * time.Second))
		got := ""
		for _, r := range server(w, 2).Discarded() {
			got += r.Entry.Value
		}
		if got != c.want {
			t.Errorf("%s: n2 has discarded %q, want %q", name, got, c.want)
		}
		w.Close()
	}
}
