package simtest

import (
	"testing"

	"distsim/sim"
)

func TestBuggifyChangesTheRun(t *testing.T) {
	hash := func(cfg Config) uint64 {
		return Try(cfg, 1, func(w *sim.World) {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 50 {
					if p.Buggify("rare") {
						p.Reached("rare path")
					}
				}
			}))
		}).Hash()
	}
	if hash(Config{}) == hash(Config{Buggify: 300_000}) {
		t.Error("Config.Buggify does not change the run")
	}
}
