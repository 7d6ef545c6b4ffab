// Package store is what TestSweepDelve debugs. A comment "stop: NAME" marks the line on which Delve must stop.
package store

import (
	"fmt"
	"os"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/simtest"
)

type add struct{ N int }

var (
	world  *sim.World
	worlds int
)

// began prints the record that began the running step, which has had no effect yet.
func began(name string) { fmt.Printf("%s began at %d\n", name, world.Trace().Len) }

type server struct {
	requests int
	part     *sim.Env
}

func (s *server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) { // stop: handler
	case sim.Boot:
		s.part = env.Part("sum")
		s.part.Attach(sum{new(int)})
	case add:
		began("handler")
		s.requests++
		env.Reply(env.ReplyTo(), m.N+40)
		s.part.Send(env.ID(), m)
	}
}

type sum struct{ total *int }

func (s sum) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if a, ok := m.(add); ok { // stop: part
		if *s.total += a.N; *s.total > 9 {
			panic("too much")
		}
	}
}

func client(p *sim.Proc) {
	began("boot") // stop: boot
	n1 := sim.Server(1)
	reply, _ := sim.Call[int](p, n1, add{2}, time.Second) // stop: Call
	began("Call")
	sim.Call[int](p, n1, "ignored", time.Second)
	began("timeout") // stop: timeout
	p.Send(n1, add{3})
	p.Sleep(time.Second)
	began("Sleep") // stop: Sleep
	p.Recv()
	p.Send(n1, add{1})
	e := p.Recv() // stop: Recv
	began("Recv")
	p.Send(n1, add{1})
	e, _ = p.RecvTimeout(time.Second) // stop: RecvTimeout
	began("RecvTimeout")
	p.RecvTimeout(time.Second)
	began("silence") // stop: silence
	log := p.File("log")
	log.Append([]byte(fmt.Sprint(reply, e.Message)))
	p.Sync(log)
	began("Sync") // stop: Sync
	p.SyncDir()
	began("SyncDir") // stop: SyncDir
	sim.Call[int](p, n1, add{7}, time.Second)
	p.Sleep(time.Second)
}

func TestStore(t *testing.T) {
	t.Run("it's (too) much", func(t *testing.T) {
		cfg := simtest.Config{Seeds: 1, Chaos: time.Minute, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}}
		if os.Getenv("SIM_BREAK") != "" {
			cfg.Hang = time.Nanosecond // any watchdog would fire
			_, limited := t.Deadline()
			defer func() { fmt.Printf("%d worlds, timeout %t\n", worlds, limited) }()
		}
		simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
			world, worlds = w, worlds+1
			w.AddServer(func() sim.Node { return &server{} })
			w.AddClient(sim.Go(client))
		})
	})
}
