package sim

import (
	"errors"
	"testing"
	"time"
)

const second = Time(time.Second)

func TestHealthySince(t *testing.T) {
	n1, n2, n3 := Server(1), Server(2), Server(3)
	for name, disturb := range map[string]func(w *World) (heal func()){
		"crash": func(w *World) func() { w.Crash(n1, LoseAll); return func() { w.Restart(n1) } },
		"pause": func(w *World) func() { w.Pause(n1); return func() { w.Resume(n1) } },
		"slow":  func(w *World) func() { return w.Slow(n1, Fixed(time.Millisecond), "") },
		"drift": func(w *World) func() { w.Drift(n1, 10); return func() { w.Drift(n1, 0) } },
		"disk":  func(w *World) func() { return w.DisturbDisk(n1, DiskRule{Full: true}) },
		"hold":  func(w *World) func() { return w.Disturb(LinkRule{From: []NodeID{n2}, To: []NodeID{n1}, Hold: true}) },
		"straggler": func(w *World) func() {
			heal := w.Disturb(LinkRule{From: []NodeID{n2}, To: []NodeID{n1}, Hold: true, Limit: 1})
			w.At(w.Now(), func(*World) { w.Node(n2).(*puppet).env.Send(n1, "held") })
			return heal
		},
		"cut": func(w *World) func() { return w.Disturb(LinkRule{Groups: [][]NodeID{{n1}, {n2, n3}}, Cut: true}) },
	} {
		w := puppets(t, nil)
		w.RunUntil(second)
		heal := disturb(w)
		w.RunUntil(2 * second)
		equal(t, name+": while it lasts", w.HealthySince(n1, n2), Never)
		heal()
		w.RunUntil(3 * second)
		equal(t, name+": afterwards", w.HealthySince(n1, n2), 2*second)
		equal(t, name+": the others", w.HealthySince(n2, n3), 0)
	}
}

func TestStepsAndBacklogsAreUnhealthy(t *testing.T) {
	w := puppets(t, nil)
	w.RunUntil(second)
	w.StepWall(Server(2), time.Hour)
	equal(t, "after a step", w.HealthySince(Server(2)), second)
	perform(w, 1, func(p *puppet) {
		for range maxBacklog + 2 {
			p.env.File("log").Append([]byte("x"))
			p.env.File("log").Sync()
		}
	})
	equal(t, "with a backlog", w.HealthySince(Server(1)), Never)
	w.RunUntil(2 * second)
	equal(t, "after a backlog", w.HealthySince(Server(1)), second+Time(20*time.Millisecond))
}

// tickFor gives every server that is up an event each 10ms, for some time.
func tickFor(w *World, d time.Duration) {
	for end := w.in(d); w.Now() < end; w.RunUntil(w.in(10 * time.Millisecond)) {
		for _, id := range w.Servers() {
			if p, up := w.Node(id).(*puppet); up {
				w.At(w.Now(), func(*World) { p.env.Send(id, "tick") })
			}
		}
	}
}

func showsReplica(name string, term, applied int64) func(*View) {
	return func(v *View) {
		showsRole(name, term)(v)
		v.Int("applied", applied)
	}
}

func setView(w *World, n int, view func(*View)) { w.Node(Server(n)).(*puppet).view = view }

// lagging is n1 leading, n2 with it and n3 behind.
func lagging(t *testing.T, inv Invariant) *World {
	w := puppets(t, showsReplica("backup", 1, 9), inv)
	setView(w, 1, showsReplica("primary", 1, 9))
	setView(w, 3, showsReplica("backup", 1, 2))
	return w
}

func TestReplicasCatchUp(t *testing.T) {
	for name, excuse := range map[string]func(w *World, round int64){
		"it advances":        func(w *World, i int64) { setView(w, 3, showsReplica("backup", 1, 3+i)) },
		"the term changes":   func(w *World, i int64) { setView(w, 1, showsReplica("primary", 2+i, 9)) },
		"there is no leader": func(w *World, _ int64) { setView(w, 1, showsReplica("backup", 1, 9)) },
		"the leader is old":  func(w *World, _ int64) { setView(w, 3, showsReplica("backup", 2, 2)) },
		"it stands by":       func(w *World, _ int64) { setView(w, 3, showsReplica("standby", 1, 2)) },
		"brief faults":       func(w *World, _ int64) { w.Disturb(LinkRule{Cut: true})() },
		"another is down":    func(w *World, _ int64) { w.Crash(Server(2), LoseAll) },
	} {
		t.Run(name, func(t *testing.T) {
			w := lagging(t, ReplicasCatchUp("applied", "ballot", time.Second))
			for round := range int64(4) {
				tickFor(w, 800*time.Millisecond)
				excuse(w, round)
			}
			wantDetail(t, w, "")
		})
	}
	w := lagging(t, ReplicasCatchUp("applied", "ballot", time.Second))
	tickFor(w, 500*time.Millisecond)
	w.Disturb(LinkRule{Cut: true})()
	tickFor(w, 2*time.Second)
	wantDetail(t, w, "n3 has been stuck at position 2 since 0.500s while its leader n1 is at 9, although both are healthy and connected")
}

func TestAssertCatchUp(t *testing.T) {
	var transfer uint64
	followers := []NodeID{Server(2)}
	w := puppets(t, nil, AssertCatchUp("catch-up", time.Second, ReplicaGroup{Name: "g1", Read: func(_ *World, id NodeID) (Replica, bool) {
		if id == Server(1) {
			return Replica{Position: 9, Leads: true, Followers: followers}, true
		}
		return Replica{Transfer: transfer}, true
	}}))
	w.Crash(Server(2), LoseAll)
	tickFor(w, 2*time.Second) // n3 is no member
	followers = nil
	for range 3 {
		transfer++
		tickFor(w, 800*time.Millisecond)
	}
	wantDetail(t, w, "")
	tickFor(w, time.Second)
	wantDetail(t, w, "g1: n3 has been stuck at position 0 since 3.640s while its leader n1 is at 9, although both are healthy and connected")
}

// operates adds a client that performs an operation of some duration after each pause.
func operates(w *World, takes time.Duration, pauses ...time.Duration) {
	w.AddClient(Go(func(p *Proc) {
		for _, pause := range pauses {
			p.Sleep(pause)
			op := p.Invoke(p.NextOp(), "write")
			p.Sleep(takes)
			op.OK(nil)
		}
	}))
}

func TestReplicasConverge(t *testing.T) {
	const short = 900 * time.Millisecond
	for name, excuse := range map[string]func(w *World){
		"frequent operations": func(w *World) { operates(w, 0, short, short, short) },
		"a long operation":    func(w *World) { operates(w, time.Hour, 0) },
		"a fault":             func(w *World) { w.DisturbDisk(Server(2), DiskRule{Stall: true}) },
		"they converge":       func(w *World) { tickFor(w, short); setView(w, 3, showsReplica("backup", 1, 9)) },
	} {
		t.Run(name, func(t *testing.T) {
			w := lagging(t, ReplicasConverge("applied", time.Second))
			excuse(w)
			tickFor(w, 3*time.Second)
			wantDetail(t, w, "")
		})
	}
	const want = "n1 has applied=9 and n3 has applied=2, although there has been no fault and no operation since 0.500s"
	for _, silent := range []bool{false, true} {
		w := lagging(t, ReplicasConverge("applied", time.Second))
		if operates(w, 0, 500*time.Millisecond, 1500*time.Millisecond); !silent {
			tickFor(w, 2*time.Second)
		}
		w.RunUntil(2 * second)
		wantDetail(t, w, want)
	}
}

func TestAssertQuietAllowsBriefDifferences(t *testing.T) {
	var err error
	w := puppets(t, nil, AssertQuiet("settles", time.Second, func(*World) error { return err }))
	w.RunUntil(5 * second)
	err = errors.New("they differ")
	tickFor(w, 900*time.Millisecond)
	wantDetail(t, w, "")
	tickFor(w, 300*time.Millisecond)
	wantDetail(t, w, "they differ, although there has been no fault and no operation since 0.000s")
}

func TestClientsKeepSessions(t *testing.T) {
	n1, c1 := Server(1), Client(1)
	sends := func(w *World) { perform(w, 1, func(p *puppet) { p.env.Send(c1, "renewed") }) }
	for name, c := range map[string]struct {
		disturb func(w *World) // at 1s; the session is lost at 2.5s
		want    string
	}{
		"an old fault":   {func(w *World) { reboot(w, 2) }, "c1 and all servers have been healthy since 1.000s, but it lost a session or lock"},
		"a recent fault": {func(w *World) { w.RunUntil(2 * second); reboot(w, 2) }, ""},
		"a lost message": {func(w *World) { w.RunUntil(2 * second); w.Weather(NetConfig{Loss: million}, DiskConfig{}); sends(w) }, ""},
		"a late message": {func(w *World) {
			defer w.Disturb(LinkRule{From: []NodeID{n1}, Delay: Fixed(time.Second)})()
			sends(w)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w, lost := puppets(t, nil, ClientsKeepSessions("lost", time.Second)), int64(0)
			client := &puppet{view: func(v *View) { v.Int("lost", lost) }}
			w.AddClient(func() Node { return client })
			w.RunUntil(second)
			c.disturb(w)
			w.At(second*5/2, func(*World) { lost++; client.env.Send(c1, "expired") })
			w.At(5*second, func(*World) { client.env.Send(c1, "tick") })
			w.RunUntil(6 * second)
			wantDetail(t, w, c.want)
		})
	}
}

func TestTimedInvariantsNeedTheirFields(t *testing.T) {
	for want, inv := range map[string]Invariant{
		`numeric field "role"`: ReplicasCatchUp("role", "ballot", time.Second),
		`field "term"`:         ReplicasCatchUp("ballot", "term", time.Second),
		`field "state"`:        ReplicasConverge("state", time.Second),
		`numeric field "lost"`: ClientsKeepSessions("lost", time.Second, Server(1)),
	} {
		wantDetail(t, puppets(t, showsRole("backup", 0), inv),
			"cannot be checked: n1 shows no "+want+" (its view has role, ballot); add the field, or list the nodes to check")
	}
}
