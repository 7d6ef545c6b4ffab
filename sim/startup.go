package sim

import (
	"slices"

	"distsim/internal/guests"
	"distsim/internal/kernel"
	"distsim/internal/kernel/startup"
)

// Internals is for distsim's own packages. It is not part of the API, and may change in any version.
func (w *World) Internals() kernel.World[Node] { return internals{w} }

// internals implements kernel.World.
type internals struct{ w *World }

func (s internals) State() *startup.State { return &s.w.startup }

func (internals) FullSummary(message any) string { return fullSummary(message) }

func (s internals) SwapSeeds(a, b uint64) {
	s.w.seed ^= a ^ b
	for _, m := range s.w.all {
		m.rekey(s.w)
	}
}

func (s internals) RunSetup(build func() Node) {
	state := &s.w.startup
	state.Fatal = ""
	if state.Client != 0 {
		s.w.machine(NodeID(state.Client)).build = build
	}
	state.Client = uint32(s.w.bootOwnClient(NodeID(state.Client), "setup", build))
}

func (s internals) Rerun(id uint32) {
	if p, ok := s.w.Node(NodeID(id)).(guests.Process); ok && p.Running() {
		s.w.Terminate(NodeID(id)) // which closes its connections
	}
	s.w.bootOwnClient(NodeID(id), "", nil)
}

func (s internals) StartServer(id uint32) {
	state := &s.w.startup
	state.Held = slices.DeleteFunc(state.Held, func(held uint32) bool { return held == id })
	if m := s.w.machine(NodeID(id)); m.inc == 0 && !m.booting {
		s.w.bootSoon(m, 0)
	}
}

func (s internals) DropInvariants() {
	s.w.cfg.Invariants = nil
	s.w.sortInvariants()
}

func (s internals) Constructor(id uint32) *func() Node { return &s.w.machine(NodeID(id)).build }

func (s internals) Name(id uint32, name string) { s.w.setName(NodeID(id), name) }

func (s internals) SyncDisks() {
	for _, m := range s.w.servers {
		d := &m.disk
		for i := range d.journal {
			if op := &d.journal[i]; op.sync != neverDurable {
				d.apply(op)
			}
		}
		clear(d.journal)
		d.journal = d.journal[:0]
		if d.volume != nil {
			d.volume.WriteBackAll()
		}
	}
}

func (s internals) StartClients() {
	s.w.startup.Holding = false
	for _, m := range s.w.clients {
		if m.inc == 0 && !m.booting {
			s.w.bootSoon(m, 0)
		}
	}
}

// bootUnlessHeld drops the boot of a client that must wait for StartClients, and of a server that must wait for StartServer.
func (w *World) bootUnlessHeld(m *machine, cause uint64) {
	held := slices.Contains(w.startup.Held, uint32(m.id))
	if w.startup.Holding && m.id.IsClient() && !w.isSetup(m) && (held || !w.runsCommands(m)) {
		m.booting = false
		w.boots--
		return
	}
	if held {
		m.booting = false
		return
	}
	w.boot(m, cause)
}

func (w *World) isSetup(m *machine) bool { return m.id == NodeID(w.startup.Client) }

func (w *World) runsCommands(m *machine) bool { return w.startup.Commands.RunOn(uint32(m.id)) }

// setsUp reports whether a client's operations are now those of the setup.
func (w *World) setsUp(m *machine) bool {
	return w.isSetup(m) || w.startup.Holding && w.runsCommands(m)
}

// audits reports whether a client's operations are now those of an audit.
func (w *World) audits(m *machine) bool {
	return m.id == w.auditor || w.startup.Commands.Stage == startup.Last && w.runsCommands(m)
}

// onlySetup reports whether the world has no client, apart from the setup client.
func (w *World) onlySetup() bool {
	return len(w.clients) == 0 || len(w.clients) == 1 && w.isSetup(w.clients[0])
}
