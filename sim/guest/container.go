package guest

import (
	"fmt"

	"distsim/internal/guests/container"
	"distsim/sim"
	"distsim/sim/guest/internal/network"
)

func init() {
	container.Address = func(node uint32) string { return network.IP(sim.NodeID(node)) }
	container.Executable = func(program any) string { return program.(Program).command }
	container.With = func(program any, o container.Options) any {
		p := program.(Program)
		p.name = o.Name
		p.container = &o
		return p
	}
}

// boundSources tells apart the programs that have other real files under the same paths.
func (p Program) boundSources() string {
	if p.container == nil {
		return ""
	}
	return fmt.Sprintf("%q", p.container.Binds)
}
