package mistakes_test

import (
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"time"

	"distsim/sim"
)

type tick struct{}

// ticker does something every millisecond.
type ticker struct{ do func(*sim.Env) }

func (t *ticker) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if ticks(env, m) {
		t.do(env)
	}
}

func ticks(env *sim.Env, m sim.Message) bool {
	if m == (sim.Boot{}) || m == (tick{}) {
		env.Arm(tick{}, time.Millisecond)
	}
	return m == tick{}
}

func ticking(do func(*sim.Env)) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node { return &ticker{do} })
		w.AddServer(func() sim.Node { return &counter{} })
	}
}

// counter changes all that it has, apart from its peers.
type counter struct {
	n      int
	byKey  map[string]int
	slots  []int
	ledger *ledger
	peers  []sim.NodeID
}

func (c *counter) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if !ticks(env, m) || slices.Contains(c.peers, 0) {
		return
	}
	c.n++
	for key := range c.byKey {
		c.byKey[key]++
	}
	for i := range c.slots {
		c.slots[i]++
	}
	if c.ledger != nil {
		c.ledger.add()
	}
}

type ledger struct {
	mu    sync.Mutex
	total map[int]bool
}

func newLedger() *ledger { return &ledger{total: map[int]bool{}} }

func (l *ledger) add() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.total[len(l.total)] = true
}

type recorded struct {
	*counter `sim:"shared"`
}

type byValue struct{ n int }

func (b byValue) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	b.n++
	env.Logf("%d", b.n)
}

type (
	clock     interface{ now(*sim.Env) int64 }
	realClock struct{}
	envClock  struct{}
	clocked   struct{ clock clock }
)

func (realClock) now(*sim.Env) int64    { return time.Now().UnixNano() }
func (envClock) now(env *sim.Env) int64 { return env.Now() }

func (c *clocked) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { c.clock.now(env) }

func withClock(c clock) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node {
			if c == nil {
				return &clocked{realClock{}}
			}
			return &clocked{c}
		})
	}
}

var (
	saved, calls int
	books        = newLedger()
	counters     = map[sim.NodeID]*counter{sim.Server(1): {}}
)

func keepsInPackage(env *sim.Env) {
	saved++
	env.Logf("%d", saved)
}

func keepsByMethod(env *sim.Env) {
	books.add()
	env.Logf("%d", len(books.total))
}

func keepsByAlias(env *sim.Env) {
	own := counters[env.ID()]
	own.n++
}

func countsCalls(*sim.Env)    { calls++ }
func sleeps(*sim.Proc)        { time.Sleep(0) }
func readsFile(*sim.Env)      { _, _ = os.ReadFile("") }
func drawsGlobally(*sim.Env)  { rand.IntN(2) }
func drawsFromSeed(*sim.Env)  { rand.New(rand.NewPCG(1, 2)).IntN(2) }
func sendsAside(env *sim.Env) { go env.Send(sim.Server(2), "hello") }

func logsRealTime(env *sim.Env) {
	env.Logf("%v", time.Now()) //simlint:allow clock only for the log
}

func sendsAndWaits(env *sim.Env) {
	var wg sync.WaitGroup
	wg.Go(func() { env.Send(sim.Server(2), "hello") })
	wg.Wait()
}

func callsInParallel(p *sim.Proc) {
	done := make(chan bool)
	for range 2 {
		go func() {
			_, ok := sim.Call[string](p, p.ID(), "hello", time.Millisecond)
			done <- ok
		}()
	}
	<-done
	<-done
}

type table struct{ Rows map[int]int }

// replica n1 sends its rows to n2 at every tick.
type replica struct {
	rows map[int]int

	sendsCopy, keepsCopy, editsAtOnce, receiverEdits bool
}

func (r *replica) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if t, ok := m.(table); ok {
		r.rows = copyIf(r.keepsCopy, t.Rows)
		if r.receiverEdits {
			r.rows[1]++
		}
	} else if ticks(env, m) && env.ID() == sim.Server(1) {
		r.rows[0]++
		env.Send(sim.Server(2), table{copyIf(r.sendsCopy, r.rows)})
		if r.editsAtOnce {
			r.rows[0]++
		}
	}
}

func copyIf(copies bool, rows map[int]int) map[int]int {
	if copies {
		return maps.Clone(rows)
	}
	return rows
}

func replicas(like replica) func(*sim.World) {
	return servers(2, func() sim.Node {
		r := like
		r.rows = map[int]int{}
		return &r
	})
}

func servers(n int, build func() sim.Node) func(*sim.World) {
	return func(w *sim.World) {
		for range n {
			w.AddServer(build)
		}
	}
}
