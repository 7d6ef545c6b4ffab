package network

import (
	"testing"
	"time"

	"bytes"

	"distsim/faults"
	"distsim/internal/describe/transcript"
	"distsim/internal/dev/golden"
	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

const ms = second / 1000

func (p *program) Connections() []guests.Connection { return p.stack.Connections() }

// A pool is a world at 1s, in which c1 has two idle connections to n1.
type pool struct {
	*world
	clients, servers [2]*socket
	faults           *faults.Installed
}

func newPool(t *testing.T, entries ...faults.Entry) *pool {
	t.Helper()
	p, accepted := &pool{}, 0
	accept := func(k *socket) {
		p.servers[accepted%2] = k
		accepted++
	}
	p.world = configuredWorld(t, sim.Config{Seed: 1, Records: true}, func(g *program) { g.listen(accept) }, func(g *program) {
		p.clients[0] = g.dial(Address(n1))
		g.after(100*time.Millisecond, func() { p.clients[1] = g.dial(Address(n1)) })
	})
	var err error
	if p.faults, err = faults.Install(p.World, entries); err != nil {
		t.Fatal(err)
	}
	p.RunUntil(second)
	return p
}

// at has the program of a socket do something later.
func (p *pool) at(when sim.Time, k *socket, do func()) {
	p.At(when, func(*sim.World) {
		k.actions = append(k.actions, do)
		k.kernel.Interrupt(actionDue(len(k.actions) - 1))
	})
}

func (p *pool) say(when sim.Time, k *socket, text string) {
	p.at(when, k, func() { k.write([]byte(text)) })
}

func (p *pool) wantGot(t *testing.T, when sim.Time, k *socket, want string) {
	t.Helper()
	if p.RunUntil(when); string(k.got) != want {
		t.Errorf("at %v socket %d of %v has read %q, want %q", when, k.id, k.env.ID(), k.got, want)
	}
}

// wantStory compares the transcript with the one from which docs/reference/faults.md takes its example.
func (p *pool) wantStory(t *testing.T, name string) {
	t.Helper()
	p.Close()
	var got bytes.Buffer
	if err := transcript.Write(&got, p.Trace(), transcript.Options{}); err != nil {
		t.Fatal(err)
	}
	golden.Compare(t, "faults/"+name+".txt", got.Bytes())
}

func during(from, to sim.Time, f faults.Fault) faults.Entry {
	return faults.Entry{At: from, For: time.Duration(to - from), Fault: f}
}

var (
	requests = faults.Connection{To: []sim.NodeID{n1}}
	replies  = faults.Connection{From: []sim.NodeID{n1}, Type: "tcp:7000"}
	commits  = faults.Connection{To: []sim.NodeID{n1}, Contains: "commit"}
)

func TestHoldDelaysOneRequest(t *testing.T) {
	p := newPool(t, during(second, 1500*ms, faults.HoldConnection{Connection: commits}))
	p.say(1010*ms, p.clients[0], "BEGIN;")
	p.say(1020*ms, p.clients[0], "COMMIT;")
	p.at(1030*ms, p.clients[0], func() { p.clients[0].do(wire.Fin) })
	p.say(1040*ms, p.clients[1], "COMMIT;")
	p.say(1050*ms, p.servers[0], "NOTICE")
	p.wantGot(t, 1499*ms, p.servers[0], "BEGIN;")
	p.wantGot(t, 1499*ms, p.servers[1], "COMMIT;")
	p.wantGot(t, 1499*ms, p.clients[0], "NOTICE")
	if p.servers[0].eof {
		t.Error("the FIN has overtaken the request")
	}
	if p.wantGot(t, 1500*ms, p.servers[0], "BEGIN;COMMIT;"); !p.servers[0].eof {
		t.Error("the FIN is not released")
	}
	p.wantStory(t, "hold_connection")
}

func TestSkipLetsMatchingPacketsPass(t *testing.T) {
	third := commits
	third.Skip = 2
	p := newPool(t, during(second, 2*second, faults.HoldConnection{Connection: third}))
	p.Disturb(sim.LinkRule{Duplicate: 1_000_000})
	for i, text := range []string{"COMMIT 1;", "BEGIN;", "COMMIT 2;", "COMMIT 3;"} {
		p.say(1100*ms+sim.Time(i)*100*ms, p.clients[0], text)
	}
	p.wantGot(t, 2*second-1, p.servers[0], "COMMIT 1;BEGIN;COMMIT 2;")
	p.wantGot(t, 2*second, p.servers[0], "COMMIT 1;BEGIN;COMMIT 2;COMMIT 3;")
}

func TestHoldsTakeDifferentPackets(t *testing.T) {
	hold := faults.HoldConnection{Connection: requests}
	inFlight := 1010*ms + 1000
	p := newPool(t, during(inFlight, 2*second, hold), during(inFlight, 3*second, hold), during(inFlight, 4*second, hold))
	p.Disturb(sim.LinkRule{Duplicate: 1_000_000})
	p.say(1010*ms, p.clients[0], "a")
	p.say(1020*ms, p.clients[1], "b")
	p.wantGot(t, 2*second-1, p.servers[0], "")
	p.wantGot(t, 2*second, p.servers[0], "a")
	p.wantGot(t, 3*second-1, p.servers[1], "")
	p.wantGot(t, 3*second, p.servers[1], "b")
	if idle := p.faults.Unapplied(); len(idle) != 1 || idle[0].Index != 2 {
		t.Errorf("got %v, want the third hold without a packet", idle)
	}
}

func TestResetBetweenRequestAndReply(t *testing.T) {
	p := newPool(t, during(second, 2*second, faults.ResetConnection{Connection: replies}))
	p.say(1010*ms, p.clients[0], "INCR")
	p.say(1020*ms, p.servers[0], "1")
	p.say(1030*ms, p.servers[1], "2")
	p.wantGot(t, 1100*ms, p.servers[0], "INCR")
	p.wantGot(t, 1100*ms, p.clients[0], "")
	p.wantGot(t, 1100*ms, p.clients[1], "2")
	if got := [...]int64{p.clients[0].errno, p.servers[0].errno, p.clients[1].errno, p.servers[1].errno}; got != [...]int64{errReset, errReset, 0, 0} {
		t.Errorf("the errors are %v, want a reset at both ends of the first connection alone", got)
	}
	p.wantStory(t, "reset_connection")
}

func TestResetOfAllConnections(t *testing.T) {
	other := faults.Connection{Type: "tcp:80"}
	p := newPool(t, faults.Entry{At: second / 2, Fault: faults.ResetConnection{Connection: other, All: true}},
		faults.Entry{At: 2 * second, Fault: faults.ResetConnection{Connection: replies, All: true}})
	p.RunUntil(2 * second)
	for _, k := range append(p.clients[:], p.servers[:]...) {
		if k.errno != errReset || k.endedAt != 2*time.Second {
			t.Errorf("socket %d of %v has error %d at %v, want a reset at 2s", k.id, k.env.ID(), k.errno, k.endedAt)
		}
	}
}

// An end that a partition has kept from its reset gets another when it sends.
func TestResetBehindAPartition(t *testing.T) {
	p := newPool(t, during(second, 3*second, faults.Isolate{Target: faults.On(n1), Clients: true}),
		faults.Entry{At: 2 * second, Fault: faults.ResetConnection{All: true}})
	p.say(4*second, p.clients[0], "GET")
	p.wantGot(t, 5*second, p.servers[0], "")
	if k := p.clients[0]; k.errno != errReset || k.endedAt < 4*time.Second {
		t.Errorf("got error %d at %v, want a reset after 4s", k.errno, k.endedAt)
	}
}

func TestDropIsFoundByTimeouts(t *testing.T) {
	p := newPool(t, during(second, 2*second, faults.DropConnection{Connection: requests}))
	p.at(1001*ms, p.servers[0], func() { p.servers[0].configure(keepAlive) })
	p.say(1010*ms, p.clients[0], "GET")
	p.RunUntil(3 * second)
	p.faults.HealAll()
	p.say(4*second, p.clients[1], "PUT")
	p.wantGot(t, 1000*second, p.servers[0], "")
	p.wantGot(t, 1000*second, p.servers[1], "PUT")
	for k, want := range map[*socket]time.Duration{p.servers[0]: 150 * time.Second, p.clients[0]: 925 * time.Second} {
		if k.errno != errTimedOut || k.endedAt.Round(time.Second) != want {
			t.Errorf("%v has error %d at %v, want a timeout at %v", k.env.ID(), k.errno, k.endedAt, want)
		}
	}
}

func TestAcknowledgedDropHangsForGood(t *testing.T) {
	p := newPool(t, during(second, 2*second, faults.DropConnection{Connection: requests, Acknowledged: true}))
	for _, k := range []*socket{p.clients[0], p.servers[0]} {
		p.at(1001*ms, k, func() { k.configure(keepAlive) })
	}
	p.say(1010*ms, p.clients[0], "GET")
	p.say(5*second, p.servers[0], string(text))
	p.wantGot(t, 2000*second, p.servers[0], "")
	p.At(p.Now(), func(w *sim.World) { w.Crash(n1, sim.LoseAll) })
	p.wantGot(t, 4000*second, p.clients[0], "")
	if c, s := p.clients[0], p.servers[0]; c.errno != 0 || s.errno != 0 || c.eof || len(s.out) > 0 {
		t.Errorf("the errors are %d and %d, and %d bytes are unsent; want a connection that seems to work", c.errno, s.errno, len(s.out))
	}
}

func TestStoryOfADrop(t *testing.T) {
	p := newPool(t, during(second, 1100*ms, faults.DropConnection{Connection: commits}))
	p.say(1010*ms, p.clients[0], "COMMIT;")
	p.say(1020*ms, p.clients[1], "SELECT 1;")
	p.RunUntil(1500 * ms)
	p.wantStory(t, "drop_connection")
}
