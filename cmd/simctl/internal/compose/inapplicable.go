package compose

import (
	"fmt"
	"slices"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// This file names the keys of x-sim that cannot apply to the project.

// idleFaults names the listed kinds that can strike no node of a world.
func idleFaults(p *project.Project, m faults.Model, w *sim.World) (lines []string) {
	for _, kind := range p.Faults {
		if need := unmetNeed(kind, m, w); need != "" && m.Allows(kind) {
			lines = append(lines, fmt.Sprintf("%s in x-sim.faults, which %s", kind, need))
		}
	}
	return lines
}

// unmetNeed says what a world lacks for a kind of fault, or "".
func unmetNeed(kind faults.Kind, m faults.Model, w *sim.World) string {
	servers := unprotected(m, w.Servers())
	switch kind {
	case "recreate":
		moves := func(id sim.NodeID) bool { return slices.Contains(settings.Of(w).Movable, uint32(id)) }
		hasImage := func(id sim.NodeID) bool { return w.Internals().Guest(uint32(id)).HasImage() }
		if !slices.ContainsFunc(servers, moves) && !slices.ContainsFunc(servers, hasImage) {
			return "needs an unprotected server with an image or without an ipv4_address"
		}
	case "crash", "terminate", "kill_child", "wipe":
		if len(servers) == 0 && !slices.Contains(m.ClientKinds, kind) {
			return "needs an unprotected server"
		}
	case "fire_timer":
		return "only a plan can have"
	}
	least := map[faults.Kind]int{"partition": 2, "partition_one_way": 2, "bridge": 3, "majorities_ring": 4}[kind]
	if w.ServerCount() < least {
		return fmt.Sprintf("needs %d servers", least)
	}
	return ""
}

// idleSettings names the other keys.
func idleSettings(p *project.Project, m faults.Model, w *sim.World) (lines []string) {
	hasClients := len(unprotected(m, w.Clients())) > 0
	if p.CrashClients && !hasClients {
		lines = append(lines, "x-sim.crash_clients, which needs an unprotected client")
	}
	mayCrash := len(unprotected(m, w.Servers())) > 0 || p.CrashClients && hasClients
	if p.FileSystem != "" && !(mayCrash && m.Allows("crash")) {
		lines = append(lines, "x-sim.file_system, which needs a node that may crash")
	}
	return lines
}

func unprotected(m faults.Model, nodes []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id sim.NodeID) bool { return slices.Contains(m.Protected, id) })
}
