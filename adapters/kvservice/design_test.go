package kv

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

const crashAt = 5 * time.Second

// build adds the servers, and a client that begins one write just after the crash.
func build(w *sim.World, servers, ticks int, attempt time.Duration) {
	opt := Defaults()
	opt.Voters, opt.ElectionTicks = servers, ticks
	for range servers {
		w.AddServer(func() sim.Node { return New(opt) })
	}
	w.AddClient(sim.Go(func(p *sim.Proc) {
		p.Sleep(crashAt + time.Millisecond)
		id := p.NextOp()
		call := p.Invoke(id, "put")
		for at := range 400 {
			if r, ok := sim.Call[Reply](p, sim.Server(at%servers+1), Command{id.Client, id.N, "put", "a", "x", ""}, attempt); ok && r.OK {
				call.OK(r.Result)
				return
			}
			p.Sleep(10 * time.Millisecond)
		}
		call.Unknown("timeout")
	}))
}

func losing(target faults.Target) simtest.Config {
	net := sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond)}
	return simtest.Config{Net: net, Seeds: 20, Chaos: 20 * time.Second, Script: []faults.Entry{{Fault: faults.Crash{Target: target}, At: sim.Time(crashAt)}}}
}

func TestFailover(t *testing.T) {
	simtest.Vary(t, "ticks", []int{5, 10, 25, 50}, func(t *testing.T, ticks int) {
		simtest.Run(t, losing(faults.Aim(faults.Leader)), func(_ *testing.T, w *sim.World) { build(w, 3, ticks, 30*time.Millisecond) })
	})
}

var twoTwoOne = simtest.Regions{
	Nodes:   map[string][]sim.NodeID{"east": {sim.Server(1), sim.Server(2)}, "west": {sim.Server(3), sim.Server(4)}, "south": {sim.Server(5)}},
	Between: sim.Uniform(35*time.Millisecond, 45*time.Millisecond),
}

func TestRegions(t *testing.T) {
	simtest.Vary(t, "lost", twoTwoOne.Names(), func(t *testing.T, lost string) {
		cfg := losing(faults.InRegion(lost))
		cfg.Regions, cfg.MaxOutage = twoTwoOne, 10*time.Second
		simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w, 5, 25, 200*time.Millisecond) })
	})
}

// The outage of these runs is the time from the crash to the client's success.
func TestOutagesAgreeWithTheHistory(t *testing.T) {
	region := losing(faults.InRegion("east"))
	region.Regions = twoTwoOne
	for servers, cfg := range map[int]simtest.Config{3: losing(faults.Aim(faults.Leader)), 5: region} {
		for seed := range uint64(10) {
			o := simtest.Try(cfg, seed+1, func(w *sim.World) { build(w, servers, 25, 200*time.Millisecond) })
			op := o.World.History()[0]
			if got, want := o.Result.Coverage.Service.Longest.Length, op.ReturnedAt-crashAt; op.Outcome != history.OK || got != want-time.Millisecond {
				t.Errorf("%d servers, seed %d: got an outage of %v; the history has %v after %v", servers, seed+1, got, op, want)
			}
		}
	}
}
