package network

import (
	"math/rand/v2"
	"testing"
	"time"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
	"distsim/sim"
)

// talk writes size bytes in pieces, with pauses in its writing and its reading, and then shuts down.
func talk(k *socket, r *rand.Rand, size int) {
	k.configure(keepAlive)
	var next func(at int)
	next = func(at int) {
		end := min(size, at+1+r.IntN(1+size/(1+r.IntN(50))))
		k.finishes, k.stalled = end == size, end < size && r.IntN(3) == 0
		k.write(text[at:end])
		if end < size {
			k.after(time.Duration(r.IntN(300))*time.Millisecond, func() { next(end) })
		}
	}
	next(0)
}

// disturbances each last for some seconds.
var disturbances = map[string]func(w *world) (end func()){
	"none":      func(*world) func() { return func() {} },
	"loss":      rule(sim.LinkRule{Loss: 300_000}),
	"duplicate": rule(sim.LinkRule{Duplicate: 500_000, Delay: sim.Uniform(0, time.Second)}),
	"reorder":   rule(sim.LinkRule{Reorder: 300_000, Window: time.Second}),
	"corrupt":   rule(sim.LinkRule{Corrupt: 200_000}),
	"partition": rule(sim.LinkRule{Cut: true}),
	"one-way":   rule(sim.LinkRule{From: []sim.NodeID{n1}, Cut: true}),
	"no-acks":   rule(sim.LinkRule{Type: ack, Cut: true}),
	"hold":      rule(sim.LinkRule{Hold: true}),
	"clog":      rule(sim.LinkRule{Clog: true}),
	"bandwidth": rule(sim.LinkRule{Rate: 50_000, Queue: 3}),
	"all":       rule(sim.LinkRule{Loss: 100_000, Duplicate: 200_000, Reorder: 200_000, Window: time.Second, Rate: 1 << 20, Queue: 20}),
	"pause": func(w *world) func() {
		w.Pause(n1)
		return func() { w.Resume(n1) }
	},
}

func rule(r sim.LinkRule) func(*world) func() { return func(w *world) func() { return w.Disturb(r) } }

// exchange has two connections carry size bytes each way. It lists the sockets of all incarnations.
func exchange(t *testing.T, seed uint64) (w *world, r *rand.Rand, size int, sockets *[]*socket) {
	r, sockets = rand.New(rand.NewPCG(seed, 0)), new([]*socket)
	size = []int{0, 100, 20_000, 600_000}[seed%4]
	start := func(k *socket) {
		*sockets = append(*sockets, k)
		talk(k, r, size)
	}
	w = newWorld(t, seed, func(p *program) { p.listen(start) }, func(p *program) {
		start(p.dial(Address(n1)))
		p.after(time.Second, func() { start(p.dial(Address(n1))) })
	})
	w.RunUntil(sim.Time(r.IntN(1500)) * second / 1000)
	return w, r, size, sockets
}

// settle runs a world until it is quiet, and checks that no connection is left.
func settle(t *testing.T, w *world) {
	t.Helper()
	w.RunUntil(3600 * second)
	events := w.Events()
	if w.RunUntil(7200 * second); w.Events() != events {
		t.Errorf("%d events in the second hour, want none", w.Events()-events)
	}
	for _, id := range []sim.NodeID{n1, c1} {
		if s := w.latest[id].stack; len(s.conns)+len(s.incoming)+len(s.timers) > 0 {
			t.Errorf("%v keeps %d connections, %d origins and %d timers", id, len(s.conns), len(s.incoming), len(s.timers))
		}
	}
}

func TestStreamsArriveCompleteUnderEveryFault(t *testing.T) {
	for name, disturb := range disturbances {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(12) {
				w, r, size, sockets := exchange(t, seed)
				end := disturb(w)
				w.RunUntil(w.Now() + sim.Time(1+r.IntN(20))*second)
				end()
				settle(t, w)
				if len(*sockets) != 4 {
					t.Errorf("seed %d: %d sockets, want 4", seed, len(*sockets))
				}
				for _, k := range *sockets {
					if !k.intact() || len(k.got) != size || !k.eof {
						t.Errorf("seed %d: %v has %d of %d bytes; intact %t, end %t, errno %d", seed, k.env.ID(), len(k.got), size, k.intact(), k.eof, k.errno)
					}
				}
			}
		})
	}
}

func TestStreamsArriveOrFailAcrossRestarts(t *testing.T) {
	for seed := range uint64(64) {
		w, r, size, sockets := exchange(t, seed)
		end := disturbances["all"](w)
		for range 3 {
			victim := []sim.NodeID{n1, c1}[r.IntN(2)]
			w.RunUntil(w.Now() + sim.Time(r.IntN(2000))*second/1000)
			w.Crash(victim, []sim.CrashModel{sim.LoseAll, sim.KeepAll}[r.IntN(2)])
			w.RunUntil(w.Now() + sim.Time(r.IntN(500))*second/1000)
			w.Restart(victim)
		}
		w.RunUntil(w.Now() + 10*second)
		end()
		settle(t, w)
		for _, k := range *sockets {
			if alive := w.latest[k.env.ID()] == k.program; !k.intact() || alive && !k.eof && k.errno == 0 {
				t.Errorf("seed %d: %v has %d of %d bytes; intact %t, end %t, errno %d", seed, k.env.ID(), len(k.got), size, k.intact(), k.eof, k.errno)
			}
		}
	}
}

func TestRecoveryUnderHeavyLoss(t *testing.T) {
	const messages = 200
	w, client, server := connected(t)
	w.Disturb(sim.LinkRule{Loss: 300_000})
	for i := range messages {
		client.after(0, func() { client.write(text[i : i+1]) })
		w.RunWhile(3600*second, func() bool { return len(server.got) <= i })
	}
	if mean := time.Duration(w.Now()-second) / messages; mean > 200*time.Millisecond {
		t.Errorf("a message takes %v on average, want at most one retransmission timeout", mean)
	}
}

func TestSlowLinkCarriesLittleTwice(t *testing.T) {
	const size, rate = 500_000, 20_000
	w, client, server := connected(t)
	w.Disturb(sim.LinkRule{Rate: rate, Queue: 100})
	client.after(0, func() { client.write(text[:size]) })
	w.RunWhile(3600*second, func() bool { return len(server.got) < size })
	if took, least := w.Now()-second, size/rate*second; took > least*3/2 {
		t.Errorf("the transfer takes %v, and the link needs %v", took, least)
	}
}

func TestAcknowledgementsAreCheap(t *testing.T) {
	const calls = 100
	w, client, server := connected(t)
	wakeups, events := client.wakeups+server.wakeups, w.Events()
	for i := range time.Duration(calls) {
		client.after(i*100*time.Millisecond, func() { client.write([]byte("request")) })
		server.after(i*100*time.Millisecond+6*time.Millisecond, func() { server.write([]byte("response")) })
	}
	w.RunUntil(60 * second)
	if got := client.wakeups + server.wakeups - wakeups; got != 2*calls {
		t.Errorf("%d wake-ups, want one for each of %d messages", got, 2*calls)
	}
	// A message is an action and a delivery. The rest is timers that are postponed.
	if got := w.Events() - events; got > 7*calls {
		t.Errorf("%d events for %d calls, want at most 7 each", got, calls)
	}
}

func TestWindowReopensAfterLostUpdate(t *testing.T) {
	w, client, server := connected(t)
	server.stalled = true
	client.after(0, func() { client.write(text) })
	w.RunUntil(2000 * second)
	if len(server.got) != wire.SocketBuffer || client.errno != 0 {
		t.Fatalf("the server has %d bytes and the client errno %d, want %d and none", len(server.got), client.errno, wire.SocketBuffer)
	}
	end := w.Disturb(sim.LinkRule{Cut: true})
	server.after(0, func() { server.stalled = false; server.pump() })
	w.RunUntil(2001 * second)
	end()
	if w.RunUntil(2200 * second); len(server.got) != len(text) {
		t.Errorf("the server has %d bytes, want %d", len(server.got), len(text))
	}
}

func TestTimeoutsInPartition(t *testing.T) {
	for _, c := range []struct {
		name  string
		begin func(*socket) *socket
		errno int64
		after time.Duration
	}{
		{"connect", func(k *socket) *socket { return k.dial(Address(n1)) }, errTimedOut, 127 * time.Second},
		{"no such node", func(k *socket) *socket { return k.dial(Address(sim.Server(2))) }, errNoRoute, 3 * time.Second},
		{"write", func(k *socket) *socket { k.write(text[:1]); return k }, errTimedOut, 924 * time.Second},
		{"keep-alive", func(k *socket) *socket { k.configure(keepAlive); return k }, errTimedOut, 149 * time.Second},
		{"user timeout", func(k *socket) *socket {
			k.configure(wire.Timeouts{User: 20_000})
			k.write(text[:1])
			return k
		}, errTimedOut, 20 * time.Second},
	} {
		w, k, _ := connected(t)
		w.Disturb(sim.LinkRule{Cut: true})
		k.after(0, func() { k = c.begin(k) })
		w.RunUntil(3600 * second)
		if after := (k.endedAt - time.Second).Round(time.Second); k.errno != c.errno || after != c.after {
			t.Errorf("%s: errno %d after %v, want %d after %v", c.name, k.errno, after, c.errno, c.after)
		}
	}
}

func TestKeepAliveKeepsConnectionAndFindsRestart(t *testing.T) {
	w, client, _ := connected(t)
	client.after(0, func() { client.configure(keepAlive) })
	if w.RunUntil(1000 * second); client.errno != 0 {
		t.Fatalf("errno %d on a healthy connection", client.errno)
	}
	w.Crash(n1, sim.LoseAll)
	w.Restart(n1)
	if w.RunUntil(1016 * second); client.errno != errReset {
		t.Errorf("errno %d after the restart, want a reset", client.errno)
	}
}

func TestOrphansEnd(t *testing.T) {
	for _, size := range []int{0, len(text)} {
		w, client, server := connected(t)
		server.stalled = true
		client.after(0, func() { client.write(text[:size]) })
		server.after(0, func() { server.configure(keepAlive) })
		client.after(time.Second, func() { client.do(wire.Close) })
		settle(t, w)
	}
}

func TestReplayedConnectionIsNotAcceptedAgain(t *testing.T) {
	for seed := range uint64(50) {
		accepted := 0
		w := newWorld(t, seed, func(p *program) {
			p.listen(func(k *socket) { accepted++; k.finishes = true })
		}, func(p *program) {
			k := p.dial(Address(n1))
			k.out, k.finishes = text[:10], true
		})
		w.Disturb(sim.LinkRule{Duplicate: 1_000_000, Delay: sim.Bimodal(0, 0, time.Second, 5*time.Second, 500_000)})
		if settle(t, w); accepted != 1 {
			t.Errorf("seed %d: accepted %d times", seed, accepted)
		}
	}
}

func TestResetWaitsForDataBeforeIt(t *testing.T) {
	w, client, server := connected(t)
	w.Disturb(sim.LinkRule{Type: "tcp:7000", Delay: sim.Fixed(50 * time.Millisecond)})
	server.after(0, func() { server.write(text[:10]); server.do(wire.Reset) })
	if w.RunUntil(2 * second); len(client.got) != 10 || client.errno != errReset {
		t.Errorf("%d bytes and errno %d, want 10 and a reset", len(client.got), client.errno)
	}
}

func TestDataForAClosedSocketDrawsAReset(t *testing.T) {
	w, client, server := connected(t)
	server.after(0, func() { server.do(wire.Close) })
	client.after(100*time.Millisecond, func() { client.write(text[:10]) })
	if w.RunUntil(second + second/5); !client.eof || client.errno != errReset {
		t.Errorf("end of stream %t and errno %d, want both, and a reset", client.eof, client.errno)
	}
}

func TestProcessDownMachineUp(t *testing.T) {
	for _, c := range []struct {
		name    string
		stop    func(*world, *socket)
		answers bool
	}{
		{"keep-all", func(w *world, _ *socket) { w.Crash(n1, sim.KeepAll) }, true},
		{"terminate", func(w *world, _ *socket) { w.Terminate(n1) }, true},
		{"fatal", func(_ *world, k *socket) { k.after(0, func() { k.env.Fatal("the end") }) }, true},
		{"exit", func(_ *world, k *socket) { k.after(0, k.stack.Exit) }, true},
		{"lose-all", func(w *world, _ *socket) { w.Crash(n1, sim.LoseAll) }, false},
		{"partitioned", func(w *world, _ *socket) { w.Disturb(sim.LinkRule{Cut: true}); w.Terminate(n1) }, false},
	} {
		w, client, server := connected(t)
		c.stop(w, server)
		var later *socket
		client.after(10*time.Millisecond, func() { later = client.dial(Address(n1)) })
		w.RunUntil(second + second/20)
		if client.eof != c.answers || (later.errno == errRefused) != c.answers {
			t.Errorf("%s: end of stream %t, errno of a new connection %d; want answers: %t", c.name, client.eof, later.errno, c.answers)
		}
	}
}

func TestMachineDoesNotAnswerOverHeldLink(t *testing.T) {
	w, client, _ := connected(t)
	w.Terminate(n1)
	end := w.Disturb(sim.LinkRule{To: []sim.NodeID{n1}, Hold: true})
	client.after(0, func() { client = client.dial(Address(n1)) })
	if w.RunUntil(3 * second); client.errno != 0 {
		t.Fatalf("errno %d while the link is held", client.errno)
	}
	end()
	if w.RunUntil(5 * second); client.errno != errRefused {
		t.Errorf("errno %d afterwards, want a refusal", client.errno)
	}
}

func TestMachineRetransmitsForEndedProcess(t *testing.T) {
	w, client, server := connected(t)
	end := w.Disturb(sim.LinkRule{Cut: true})
	server.after(0, func() { server.write(text[:100_000]) })
	w.RunUntil(2 * second)
	w.Terminate(n1)
	w.RunUntil(3 * second)
	end()
	if w.RunUntil(10 * second); len(client.got) != 100_000 || !client.eof {
		t.Errorf("%d bytes and end of stream %t, want all of 100000", len(client.got), client.eof)
	}

	w.Restart(n1)
	var later *socket
	client.after(time.Second, func() { later = client.dial(Address(n1)) })
	if w.RunUntil(12 * second); !later.open {
		t.Errorf("errno %d after the restart, want a connection", later.errno)
	}
}

// FuzzApply gives both ends of a connection the same effects.
func FuzzApply(f *testing.F) {
	r := rand.New(rand.NewPCG(1, 0))
	number := func() int64 { return []int64{0, 1, 2, 3, port, -1, 1 << 32, 1<<63 - 1, -1 << 63}[r.IntN(9)] }
	for range 100 {
		var batch []byte
		for range 20 {
			batch = wire.Append(batch, &wire.Message{
				Kind: wire.Accepted + wire.Kind(r.IntN(13)), ID: []int64{1, 2, number()}[r.IntN(3)], N: number(), Time: number(),
				Local: wire.Addr(number()), Peer: Address(n1) ^ wire.Addr(number()), Data: text[:r.IntN(20)],
			})
		}
		f.Add(batch)
	}
	f.Fuzz(func(t *testing.T, batch []byte) {
		w, client, server := connected(t)
		var m wire.Message
		for rest, ok := wire.Next(batch, &m); ok; rest, ok = wire.Next(rest, &m) {
			for _, k := range []*socket{client, server} {
				k.after(0, func() { k.stack.Apply(&m) })
			}
			w.RunUntil(w.Now() + 1 + sim.Time(len(m.Data)%4)*second/200)
		}
		w.Terminate(n1)
		w.Terminate(c1)
		settle(t, w)
	})
}

func TestOrphanWaitsForASlowReader(t *testing.T) {
	const size = 400_000
	for _, c := range []struct {
		pause   time.Duration
		version int
		whole   bool
	}{
		{300 * time.Second, semantics.OrphanTimeout.Since(), true},
		{400 * time.Second, semantics.OrphanTimeout.Since(), false},
		{70 * time.Second, semantics.OrphanTimeout.Before(), false},
	} {
		w, client, server := connected(t)
		client.stack.Rules, server.stalled = semantics.Of(c.version), true
		client.after(0, func() { client.write(text[:size]) })
		client.after(time.Second, func() { client.do(wire.Close) })
		server.after(c.pause, func() { server.stalled = false; server.pump() })
		w.RunUntil(500 * second)
		if whole := len(server.got) == size && server.eof; whole != c.whole {
			t.Errorf("%+v: the reader has %d bytes, and errno %d", c, len(server.got), server.errno)
		}
	}
}

func TestUserTimeoutOutlastsADelayedAcknowledgement(t *testing.T) {
	for _, c := range []struct {
		cut     bool
		version int
		errno   int64
	}{
		{false, semantics.UserTimeout.Since(), 0},
		{true, semantics.UserTimeout.Since(), errTimedOut},
		{false, semantics.UserTimeout.Before(), errTimedOut},
	} {
		w, client, _ := connected(t)
		client.stack.Rules = semantics.Of(c.version)
		w.Disturb(sim.LinkRule{Cut: c.cut})
		client.after(0, func() { client.configure(wire.Timeouts{User: 100}); client.write(text[:1]) })
		w.RunUntil(2 * second)
		if client.errno != c.errno {
			t.Errorf("%+v: got errno %d", c, client.errno)
		}
	}
}
