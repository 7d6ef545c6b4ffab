package simtest

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/sim"
)

// The deprecated name Sometimes gives the same runs as Buggify, in every combination.
func TestSometimesIsBuggify(t *testing.T) {
	hash := func(cfg Config, buggify func(*sim.Env, string) bool) uint64 {
		return Try(cfg, 1, func(w *sim.World) {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 50 {
					if buggify(p.Env, "rare") {
						p.Reached("rare path")
					}
				}
			}))
		}).Hash()
	}
	sometimes := (*sim.Env).Sometimes
	want := hash(Config{Buggify: 300_000}, (*sim.Env).Buggify)
	if hash(Config{}, (*sim.Env).Buggify) == want {
		t.Error("Config.Buggify does not change the run")
	}
	if hash(Config{Buggify: 300_000}, sometimes) != want || hash(Config{Sometimes: 300_000}, (*sim.Env).Buggify) != want {
		t.Error("the old names give another trace hash")
	}
	_, err := Replay(Config{Buggify: 1, Sometimes: 2}, faults.Plan{Version: faults.Version, Seed: 1}, func(*sim.World) {})
	if err == nil || !strings.Contains(err.Error(), "remove Sometimes") {
		t.Errorf("with both fields set: %v, want an error that says which to remove", err)
	}
}
