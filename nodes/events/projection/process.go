package projection

import (
	"time"

	"distsim/nodes/events"
	"distsim/sim"
	"distsim/sim/history/ops"
)

const readBatch = 10 // the most events in one read

// Model is a read model that a Process feeds.
type Model interface {
	// Open reads what the disk has kept of the model under a name. If it is not ok, the files are
	// unreadable and the process ends.
	Open(env *sim.Env, name string) (ok bool)

	Next() int64              // the position of the first event that the model does not include
	Apply(events []ops.Event) // includes events; some may have been applied before
	Totals() map[string]int64

	// written returns a function to call when all that has been synced so far is durable.
	written() (durable func())
}

// Process feeds a read model from a subscription to all streams. After a crash it goes on where
// the model's checkpoint is.
type Process struct {
	Model   func() Model
	Until   time.Duration // it ends when there are no new events, but not before; 0: never
	Rebuild time.Duration // when a second model is begun from the first event; 0: never
	Opened  func(name string, m Model)
}

// The names of the running model and of the one that replaces it.
const (
	first   = "totals"
	rebuilt = "totals-2"
)

// wait is how long a read waits for an event.
const wait = 200 * time.Millisecond

// Node builds the process, anew for every incarnation; for World.AddClient.
func (c Process) Node() sim.Node {
	n := &process{cfg: c}
	n.Proc = sim.NewProc(n.run)
	return n
}

// process is a running Process.
type process struct {
	*sim.Proc
	cfg              Process
	running, rebuilt Model // nil: not open
}

// View shows the position of the last event that the running model includes, and the same for a model
// that is being rebuilt.
func (c *process) View(v *sim.View) {
	v.Int("checkpoint", checkpoint(c.running))
	if c.cfg.Rebuild > 0 {
		v.Int("rebuilt", checkpoint(c.rebuilt))
	}
}

func checkpoint(m Model) int64 {
	if m == nil {
		return 0
	}
	return m.Next() - 1
}

func (c *process) run(p *sim.Proc) {
	s := events.Open(p)
	for c.running = c.cfg.open(p, first); c.running != nil; {
		if c.rebuilt == nil && c.cfg.Rebuild > 0 && p.Elapsed() >= c.cfg.Rebuild {
			c.rebuilt = c.cfg.open(p, rebuilt)
		}
		if c.rebuilt != nil && c.rebuilt != c.running {
			c.cfg.follow(s, c.rebuilt, 0)
			if c.rebuilt.Next() >= c.running.Next() {
				p.Reached("read model replaced")
				c.running = c.rebuilt
			}
		}
		idle := c.cfg.follow(s, c.running, wait)
		if idle && c.cfg.Until > 0 && p.Elapsed() >= c.cfg.Until {
			return
		}
	}
}

// open returns a model as the disk has kept it, nil if it is unreadable.
func (c Process) open(p *sim.Proc, name string) Model {
	m := c.Model()
	if !m.Open(p.Env, name) {
		return nil
	}
	if c.Opened != nil {
		c.Opened(name, m)
	}
	return m
}

// follow applies the next events. It reports whether the store has answered that there are none.
func (c Process) follow(s *events.Session, m Model, wait time.Duration) (idle bool) {
	durable := m.written()
	answer, ok := s.ReadAll(m.Next(), readBatch, wait)
	if ok {
		durable() // the request left after the sync
	}
	m.Apply(answer.Events)
	return ok && len(answer.Events) == 0
}
