package run_test

import (
	"crypto/rand"
	"math/big"
	"slices"
	"sync"
	"testing"
	"testing/cryptotest"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

type stepFunc func(*sim.Env, sim.Message)

func (f stepFunc) Step(env *sim.Env, _ sim.NodeID, m sim.Message) { f(env, m) }

// secretsOf runs a seed with a restart, and returns what crypto/rand has given to its nodes and to other code.
func secretsOf(t *testing.T, seed uint64) (ofNodes, ofOthers []string) {
	draw := func() { ofNodes = append(ofNodes, rand.Text()) }
	other := func() { ofOthers = append(ofOthers, rand.Text()) }
	step := func(*sim.Env, sim.Message) {
		n, _ := rand.Int(rand.Reader, big.NewInt(1e18))
		ofNodes = append(ofNodes, n.String())
		var background sync.WaitGroup
		background.Go(other)
		background.Wait()
	}
	s := &run.System{MinChaos: 30 * ms, Chaos: 30 * ms, Build: func(s *run.Setup) {
		other()
		for range 2 {
			s.World.AddServer(func() sim.Node { draw(); return stepFunc(step) })
		}
		s.World.At(sim.Time(ms), func(w *sim.World) {
			other()
			w.Crash(sim.Server(1), sim.KeepAll)
			w.Restart(sim.Server(1))
		})
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			draw()
			p.Part("inner").Attach(sim.NewProc(func(p *sim.Proc) { p.Sleep(ms); draw() }))
			p.Sleep(5 * ms)
		}))
	}}
	if _, err := s.Run(faults.Plan{Version: faults.Version, Seed: seed, Faults: []faults.Entry{}}, run.Options{}); err != nil {
		t.Error(err)
	}
	other()
	return ofNodes, ofOthers
}

func TestOnlyNodesGetCryptoRandFromTheSeed(t *testing.T) {
	const seeds, draws = 4, 8
	var ofNodes, ofOthers [2 * seeds][]string
	var parallel sync.WaitGroup
	for i := range ofNodes {
		parallel.Go(func() { ofNodes[i], ofOthers[i] = secretsOf(t, uint64(1+i%seeds)) })
	}
	parallel.Wait()
	for i := range seeds {
		if first, second := ofNodes[i], ofNodes[seeds+i]; len(first) != draws || !slices.Equal(first, second) {
			t.Errorf("seed %d: got %v and %v, want the same %d values twice", i+1, first, second, draws)
		}
	}
	seen := map[string]bool{}
	for _, value := range slices.Concat(slices.Concat(ofNodes[:seeds]...), slices.Concat(ofOthers[:]...)) {
		if seen[value] {
			t.Errorf("%s repeats for another node, boot or seed, or outside the nodes", value)
		}
		seen[value] = true
	}
}

func TestNodesFollowTheSeedAfterSetGlobalRandom(t *testing.T) {
	want, _ := secretsOf(t, 1)
	cryptotest.SetGlobalRandom(t, 7)
	if got, _ := secretsOf(t, 1); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
