package sim

// Audit starts the world's auditor: a client whose operations have history.Op.Audit set. The first call adds it,
// and each later one boots it anew, with the first call's build and with the files that it has written.
// Tests set simtest.Config.Audit instead of calling this.
func (w *World) Audit(build func() Node) NodeID {
	assert(!w.inRun, "World.Audit called from inside a step")
	if w.auditor == 0 {
		if w.auditor = w.AddClient(build); w.nodeNamed(auditorName) == 0 {
			w.setName(w.auditor, auditorName)
		}
		return w.auditor
	}
	if m := w.machine(w.auditor); m.up {
		w.drop(m)
		m.disk.crash(w, m, KeepAll)
	}
	w.Restart(w.auditor)
	return w.auditor
}

const auditorName = "audit"
