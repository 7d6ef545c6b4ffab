package sim

// Audit starts the client that reads the final state of the system. Its operations have history.Op.Audit set. The first
// call adds the client. Each later call restarts it with the files that it has written, and ignores build. Tests set
// simtest.Config.Audit instead of calling this.
func (w *World) Audit(build func() Node) NodeID {
	assert(!w.inRun, "World.Audit called from inside a step")
	w.auditor = w.bootOwnClient(w.auditor, "audit", build)
	return w.auditor
}

// bootOwnClient boots one of the runner's clients anew. If id is 0 it adds the client, with the name if that is free.
func (w *World) bootOwnClient(id NodeID, name string, build func() Node) NodeID {
	if id == 0 {
		id = w.AddClient(build)
		if w.nodeNamed(name) == 0 {
			w.setName(id, name)
		}
		return id
	}
	if m := w.machine(id); m.up {
		w.drop(m)
		m.disk.crash(w, m, KeepAll)
	}
	w.Restart(id)
	return id
}
