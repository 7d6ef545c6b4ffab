package availability

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestFailover(t *testing.T) {
	timeouts := []time.Duration{50 * time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond}
	simtest.Vary(t, "timeout", timeouts, func(t *testing.T, timeout time.Duration) {
		cfg := simtest.Config{
			Net:    sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
			Script: []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(time.Second)}},
		}
		simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { cluster(w, 3, timeout) })
	})
}

func TestResumes(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Seeds = 200
	cfg.MaxOutage = time.Second
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { cluster(w, 3, 100*time.Millisecond) })
}

func TestRegions(t *testing.T) {
	n := sim.Server
	cfg := simtest.Standard()
	cfg.Seeds, cfg.MaxOutage = 200, 2*time.Second
	cfg.Regions = simtest.Regions{
		Nodes:   map[string][]sim.NodeID{"east": {n(1), n(2)}, "west": {n(3), n(4)}, "south": {n(5)}},
		Between: sim.Uniform(35*time.Millisecond, 45*time.Millisecond),
	}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { cluster(w, 5, 300*time.Millisecond) })
}
