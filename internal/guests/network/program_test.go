package network

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

const (
	port   = 7000
	second = sim.Time(time.Second)
)

var (
	n1, c1    = sim.Server(1), sim.Client(1)
	keepAlive = wire.Timeouts{Idle: 15, Interval: 15, Probes: 9}
)

// A program stands in for a guest's process.
type program struct {
	env    *sim.Env
	kernel hosted.Kernel
	stack  *Stack
	boot   func(*program)
	accept func(*socket)

	sockets map[int64]*socket
	events  []wire.Message
	actions []func()
	wakeups int
}

type actionDue int

func (p *program) Host(k hosted.Kernel) { p.kernel = k }

func (p *program) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		p.env, p.sockets = env, map[int64]*socket{}
		p.stack = New(env, p.kernel, func(m *wire.Message) { p.events = append(p.events, *m) })
		p.boot(p)
	case actionDue:
		p.actions[m]()
	default:
		p.stack.Handle(from, m)
	}
	if len(p.events) > 0 {
		p.wakeups++
	}
	for ; len(p.events) > 0; p.events = p.events[1:] {
		p.onEvent(&p.events[0])
	}
	p.stack.Flush()
}

func (p *program) after(d time.Duration, f func()) {
	p.actions = append(p.actions, f)
	p.env.Arm(actionDue(len(p.actions)-1), d)
}

func (p *program) listen(accept func(*socket)) {
	p.accept = accept
	p.stack.Apply(&wire.Message{Kind: wire.Listen, Local: port, N: wire.PortOpen})
}

func (p *program) dial(to wire.Addr) *socket {
	k := &socket{program: p, id: int64(2*len(p.sockets) + 1)}
	p.sockets[k.id] = k
	p.stack.Apply(&wire.Message{Kind: wire.Connect, ID: k.id, Local: wire.Addr(wire.FirstEphemeral + k.id), Peer: to | port})
	return k
}

func (p *program) onEvent(m *wire.Message) {
	if m.Kind == wire.Accepted {
		p.sockets[m.ID] = &socket{program: p, id: m.ID, open: true}
		p.stack.Apply(&wire.Message{Kind: wire.Taken, ID: m.ID})
		p.accept(p.sockets[m.ID])
	}
	k := p.sockets[m.ID]
	switch {
	case k == nil:
		return
	case m.Kind == wire.Connected:
		k.open = true
	case m.Kind == wire.Data:
		if k.got = append(k.got, m.Data...); !k.stalled {
			p.stack.Apply(&wire.Message{Kind: wire.Taken, ID: k.id, N: int64(len(k.got))})
		}
	case m.Kind == wire.Credit:
		k.unacked -= int(m.N)
	case m.Kind == wire.Fin:
		k.eof, k.endedAt = true, p.env.Elapsed()
	case m.Kind == wire.Reset:
		k.errno, k.endedAt = m.Errno, p.env.Elapsed()
	}
	k.pump()
}

// A socket writes what it is given as fast as it may, and reads at once unless it is stalled.
type socket struct {
	*program
	id                 int64
	out, got           []byte
	unacked, read      int
	open, stalled, eof bool
	finishes, shut     bool // Fin follows out
	errno              int64
	endedAt            time.Duration
}

func (k *socket) do(kind wire.Kind) { k.stack.Apply(&wire.Message{Kind: kind, ID: k.id}) }

func (k *socket) configure(t wire.Timeouts) { k.stack.Apply(t.Message(k.id)) }

func (k *socket) write(b []byte) {
	k.out = append(k.out, b...)
	k.pump()
}

func (k *socket) pump() {
	if !k.open {
		return
	}
	if n := min(len(k.out), wire.SocketBuffer-k.unacked); n > 0 {
		k.stack.Apply(&wire.Message{Kind: wire.Data, ID: k.id, Data: k.out[:n]})
		k.out, k.unacked = k.out[n:], k.unacked+n
	}
	if k.finishes && len(k.out) == 0 && !k.shut {
		k.shut = true
		k.do(wire.Fin)
	}
	if n := len(k.got) - k.read; n >= wire.SocketBuffer/4 && !k.stalled {
		k.read += n
		k.stack.Apply(&wire.Message{Kind: wire.Credit, ID: k.id, N: int64(n)})
	}
}

// A world has the server n1 and the client c1.
type world struct {
	*sim.World
	latest map[sim.NodeID]*program
}

func newWorld(t testing.TB, seed uint64, server, client func(*program)) *world {
	return configuredWorld(t, sim.Config{Seed: seed}, server, client)
}

func configuredWorld(t testing.TB, cfg sim.Config, server, client func(*program)) *world {
	w := &world{latest: map[sim.NodeID]*program{}}
	cfg.Net.Latency = sim.Uniform(time.Millisecond, 5*time.Millisecond)
	w.World = sim.New(cfg)
	build := func(id sim.NodeID, boot func(*program)) func() sim.Node {
		return func() sim.Node {
			w.latest[id] = &program{boot: boot}
			return w.latest[id]
		}
	}
	w.AddServer(build(n1, server))
	w.AddClient(build(c1, client))
	t.Cleanup(func() {
		if v := w.Violations(); len(v) > 0 {
			t.Errorf("seed %d: %v", cfg.Seed, v)
		}
		w.Close()
	})
	return w
}

// connected returns a world at 1s, with one idle connection.
func connected(t *testing.T) (w *world, client, server *socket) {
	w = newWorld(t, 1,
		func(p *program) { p.listen(func(k *socket) { server = k }) },
		func(p *program) { client = p.dial(Address(n1)) })
	w.RunUntil(second)
	return w, client, server
}

// text is what every test stream is a prefix of.
var text = func() []byte {
	b := make([]byte, 1<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(b)
	return b
}()

func (k *socket) intact() bool { return bytes.HasPrefix(text, k.got) }
