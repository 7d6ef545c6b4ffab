package faults

import "distsim/internal/plan/matrix"

// Internals is for distsim's own packages. It is not part of the API, and may change in any version.
func (in *Installed) Internals() matrix.Injector[Fault] { return internals{in} }

type internals struct{ *Installed }
