package mounts

import (
	"distsim/internal/guests/container"
	"distsim/internal/guests/tracer"
)

// Extra is what distsim's other packages add to a program, beyond the options of a user.
type Extra struct {
	Wrapper []string         // a command of the system, whose last arguments become the program and its own
	Image   *container.Image // that runs in place of a program of the machine
	Files   []tracer.Mount   // real files under paths of their own, so that a run does not depend on where they are
}

// Internals is what guest.Program.Internals returns. P is guest.Program.
type Internals[P any] interface {
	// InContainer returns a copy of a native program that runs as a service of a Compose file.
	InContainer(container.Options) P

	// InImage returns a copy of a native program that runs an image in its place.
	InImage(*container.Image) P

	// With returns a copy of a native program with additions.
	With(Extra) P

	// Executable is the path or name of a native program on the machine.
	Executable() string

	// CanTrace says why this machine cannot run native programs, or is nil.
	CanTrace() error

	// Address is what {ip} stands for on the node with a sim.NodeID.
	Address(node uint32) string

	// Output runs the program as Prepare does, and returns the real path of a cached copy of one file in its root folder.
	Output(file string, args ...string) (string, error)
}
