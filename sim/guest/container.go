package guest

import (
	"fmt"

	"distsim/internal/guests/container"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/network"
	"distsim/internal/guests/process"
	"distsim/sim"
)

// Internals is for distsim's own packages. It is not part of the API, and may change in any version.
func (p Program) Internals() mounts.Internals[Program] { return internals{p} }

type internals struct{ p Program }

func (i internals) InContainer(o container.Options) Program {
	i.p.name = o.Name
	i.p.container = &o
	return i.p
}

func (i internals) With(e mounts.Extra) Program {
	i.p.extra = e
	return i.p
}

func (i internals) InImage(image *container.Image) Program {
	i.p.extra.Image = image
	return i.p
}

func (i internals) Executable() string { return i.p.command }

func (internals) CanTrace() error { return process.CanTrace() }

func (internals) Address(node uint32) string { return network.IP(sim.NodeID(node)) }

func (i internals) Output(file string, args ...string) (string, error) {
	return i.p.Prepared(args...).file(file)
}

// boundSources tells apart the programs that have other real files under the same paths.
func (p Program) boundSources() string {
	if p.container == nil {
		return ""
	}
	return fmt.Sprintf("%q", p.container.Binds)
}
