package faults_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// drawnStory is the story of a kind that has no test of its own to tell one.
func drawnStory(k faults.Kind) string { return string(k) + "-drawn.txt" }

// The stories of drawn faults are golden, too.
func TestStoriesOfDrawnFaults(t *testing.T) {
	for _, k := range faults.Kinds() {
		if _, err := os.Stat(filepath.Join("..", "..", "testdata", "faults", drawnStory(k))); err == nil {
			tellDrawn(t, k)
		}
	}
}

// tellDrawn tells how the first fault of a kind that a planner draws strikes, and heals.
func tellDrawn(t *testing.T, k faults.Kind) {
	t.Helper()
	m := everything()
	m.Kinds = []faults.Kind{k}
	for seed := range uint64(100) {
		for _, e := range drawn(m, 5, seed) {
			w := shouting()
			in := install(t, w, between(15*ms, 35*ms, e.Fault))
			w.RunUntil(45 * ms)
			if len(in.Skips()) == 0 {
				wantStory(t, w, strings.TrimSuffix(drawnStory(k), ".txt"))
				return
			}
			w.Close()
		}
	}
	t.Errorf("no %s that is drawn for five servers and a client ever strikes", k)
}

// shout saves a byte every 20 ms and says so to all servers. The first of them leads.
type shout struct{ id sim.NodeID }

// shouting is a world of five such servers and such a client.
func shouting() *sim.World {
	w := sim.New(sim.Config{Records: true, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}})
	for range 5 {
		id := w.AddServer(func() sim.Node { return &shout{} })
		w.AddBuild(id, "v2", func() sim.Node { return &shout{} })
	}
	w.AddClient(func() sim.Node { return &shout{} })
	return w
}

func (s *shout) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot, tick:
		s.id = env.ID()
		env.Arm(tick{}, 20*time.Millisecond)
	}
	if m == (tick{}) {
		env.File("data").Append([]byte{1})
		env.File("data").Sync()
		for _, to := range env.Servers() {
			if to != env.ID() {
				env.Send(to, other{1})
			}
		}
	}
}

func (s *shout) View(v *sim.View) {
	if s.id == n(1) {
		v.Text("role", "leader")
	}
}
