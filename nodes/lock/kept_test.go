package lock

import (
	"testing"
	"time"

	"distsim/sim"
)

// forgetful is a server that confirms renewals without extending the session.
type forgetful struct{ *Server }

func (f forgetful) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if beat, ok := m.(*KeepAlive); ok && f.raft.Leads() {
		f.read(reading{beat: beat, owed: owed{to: env.ReplyTo()}})
		return
	}
	f.Server.Step(env, from, m)
}

func TestHealthyClientKeepsItsSession(t *testing.T) {
	cfg := Config{TTL: time.Second}
	mutant := func() sim.Node { return forgetful{cfg.Server().(*Server)} }
	cutOff := func(w *sim.World) {
		w.Disturb(sim.LinkRule{To: []sim.NodeID{sim.Client(1)}, Cut: true})
	}
	for name, c := range map[string]struct {
		server         func() sim.Node
		fault          func(*sim.World)
		lost, violated bool
	}{
		"correct":                {cfg.Server, func(*sim.World) {}, false, false},
		"cut off":                {cfg.Server, cutOff, true, false},
		"renewals do not extend": {mutant, func(*sim.World) {}, true, true},
	} {
		w := sim.New(sim.Config{Seed: 1, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Invariants: cfg.KeepsSessions()})
		for range 3 {
			w.AddServer(c.server)
		}
		client := w.AddClient(Client{Config: cfg, Ops: 1000}.Node)
		w.At(sim.Time(4*time.Second), c.fault)
		w.RunUntil(sim.Time(8 * time.Second))
		if lost := w.Node(client).(sessionUser).SessionsLost(); lost > 0 != c.lost || len(w.Violations()) > 0 != c.violated {
			t.Errorf("%s: %d sessions lost, violations %v", name, lost, w.Violations())
		}
		w.Close()
	}
}
