package sim_test

// docs/sim.md shows this code. TestCodeOfThePages in package simtest compares them.

import (
	"errors"
	"fmt"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/explore"
	"distsim/sim/simtest"
)

type (
	increment struct{}
	total     struct{ N int }
)

// counter counts requests, in memory only.
type counter struct{ n int }

func (c *counter) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if _, ok := m.(increment); ok {
		c.n++
		env.Reply(env.ReplyTo(), total{c.n})
	}
}

func Example_nodes() {
	w := sim.New(sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
	defer w.Close()
	server := w.AddServer(func() sim.Node { return &counter{} })
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for range 2 {
			reply, ok := sim.Call[total](p, server, increment{}, time.Second)
			fmt.Println(p.Elapsed(), reply.N, ok)
		}
	}))
	w.RunUntil(sim.Time(time.Minute))
	// Output:
	// 2ms 1 true
	// 4ms 2 true
}

type tick struct{}

// ticker prints a line every 100ms.
type ticker struct{}

func (ticker) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m == (tick{}) {
		fmt.Println(env.Elapsed(), "tick in", env.PartName())
	}
	env.Arm(tick{}, 100*time.Millisecond) // at Boot, and after each tick
}

func Example_parts() {
	w := sim.New(sim.Config{})
	defer w.Close()
	w.AddServer(sim.Go(func(p *sim.Proc) {
		p.Part("a").Attach(ticker{})
		p.Sleep(30 * time.Millisecond)
		p.Part("b").Attach(ticker{}) // the same timer key, but a separate timer
		p.Sleep(time.Hour)
	}))
	w.RunUntil(sim.Time(200 * time.Millisecond))
	// Output:
	// 100ms tick in a
	// 130ms tick in b
	// 200ms tick in a
}

func Example_disk() {
	w := sim.New(sim.Config{Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}})
	defer w.Close()
	server := w.AddServer(sim.Go(func(p *sim.Proc) {
		log, index := p.File("log"), p.File("index")
		if p.Incarnation() == 2 {
			fmt.Printf("log: %q, index exists: %t\n", log.Bytes(), index.Exists())
			return
		}
		log.Append([]byte("kept"))
		p.Sync(log)
		p.SyncDir()
		log.Append([]byte(", lost")) // no Sync
		index.Append([]byte("lost"))
		p.Sync(index) // no SyncDir
	}))
	w.RunUntil(sim.Time(time.Second))
	w.Crash(server, sim.LoseAll)
	w.Restart(server)
	w.RunUntil(sim.Time(2 * time.Second))
	// Output:
	// log: "kept", index exists: false
}

func Example_clocks() {
	w := sim.New(sim.Config{})
	defer w.Close()
	server := w.AddServer(sim.Go(func(p *sim.Proc) {
		wall, monotonic := p.Now(), p.Elapsed()
		p.Sleep(time.Second)
		fmt.Println("wall:", time.Duration(p.Now()-wall), "monotonic:", p.Elapsed()-monotonic)
	}))
	w.At(sim.Time(time.Millisecond), func(w *sim.World) { w.StepWall(server, -5*time.Second) })
	w.RunUntil(sim.Time(time.Minute))
	// Output:
	// wall: -4s monotonic: 1s
}

func Example_buggify() {
	w := sim.New(sim.Config{Seed: 1, Buggify: 1_000_000}) // always, for this example
	defer w.Close()
	w.AddServer(sim.Go(func(p *sim.Proc) {
		batch := 64
		if p.Buggify("tiny-batch") {
			batch = 1
		}
		fmt.Println("batch size:", batch)
	}))
	w.RunUntil(sim.Time(time.Second))
	// Output:
	// batch size: 1
}

func (c *counter) View(v *sim.View) { v.Int("count", int64(c.n)) }

// neverDecreases returns an invariant for one world: it remembers each server's highest count.
func neverDecreases() sim.Invariant {
	var highest sim.PerNode[int]
	return sim.Assert("never-decreases", func(w *sim.World, node sim.NodeID) error {
		c, ok := w.Node(node).(*counter)
		if !ok { // a client, or a server that is down
			return nil
		}
		if c.n < *highest.Of(node) {
			return errors.New("the count went back")
		}
		*highest.Of(node) = c.n
		return nil
	})
}

// counterSystem is a counter, its invariant, and a client that increments it once.
func counterSystem(w *sim.World) {
	server := w.AddServer(func() sim.Node { return &counter{} })
	w.AddInvariant(neverDecreases())
	w.AddClient(sim.Go(func(p *sim.Proc) {
		if _, ok := sim.Call[total](p, server, increment{}, time.Second); !ok {
			p.Reached("request timed out")
		}
		p.Sleep(time.Second) // simtest stops injecting faults when the clients are done
	}))
}

func Example_invariant() {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(10 * time.Millisecond), For: 10 * time.Millisecond}
	fmt.Println(simtest.Try(simtest.Config{}, 1, counterSystem).Failed())
	fmt.Println(simtest.Try(simtest.Config{Script: []faults.Entry{crash}}, 1, counterSystem).Failed())
	// Output:
	// false
	// true
}

func Example_explore() {
	bounds := explore.Bounds{Crashes: 1, Losses: 1, RestartAfter: []time.Duration{time.Millisecond}}
	result := explore.Run(bounds, func(c *explore.Case) string {
		w := sim.New(sim.Config{Chooser: c, Explore: c.Explore()})
		defer w.Close()
		counterSystem(w)
		w.RunUntil(sim.Time(time.Minute))
		if len(w.Violations()) > 0 {
			return "violated"
		}
		return "holds"
	})
	for _, outcome := range result.Outcomes {
		fmt.Println(outcome.Name, outcome.Cases)
	}
	// Output:
	// holds 6
	// violated 2
}

func replicatedSystem(w *sim.World) {
	for range 2 {
		w.AddServer(newPrimary)
	}
	w.AddInvariant(sim.OneLeaderPerTerm("epoch"), sim.ReplicasAgree())
}

type primary struct {
	*sim.Proc
	epoch uint64
}

func newPrimary() sim.Node {
	return &primary{epoch: 1, Proc: sim.NewProc(func(p *sim.Proc) {
		p.Applied(1, "x="+p.ID().String())
	})}
}

func (p *primary) View(v *sim.View) {
	v.Text("role", "primary")
	v.Epoch("epoch", p.epoch)
}

func Example_replicated() {
	w := sim.New(sim.Config{})
	defer w.Close()
	replicatedSystem(w)
	w.RunUntil(sim.Time(time.Second))
	for _, v := range w.Violations() {
		fmt.Printf("%s: %s\n", v.Property, v.Detail)
	}
	// Output:
	// one-leader-per-term: n2 is primary in epoch 1, which n1 already led at 0.000s
	// replicas-agree: n2 applied "x=n2" at position 1, where n1 had applied "x=n1" at 0.000s
}
