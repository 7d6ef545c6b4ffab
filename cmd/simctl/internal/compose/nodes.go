package compose

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/guest"
)

// A node is a service, or one of its replicas.
type node struct {
	service *project.Service
	name    string     // web, or web-2
	replica int        // from 1
	id      sim.NodeID // 0 for a setup job and the audit, which the runner adds
	build   func() sim.Node

	images   *images   // of the project
	workload *workload // nil: it has no test commands
}

// nodesOf numbers the servers and the clients in the order of their names.
func nodesOf(p *project.Project) (nodes []node) {
	servers, clients := 0, 0
	for i := range p.Services {
		s := &p.Services[i]
		for replica := 1; replica <= s.Replicas; replica++ {
			n := node{service: s, name: s.Name, replica: replica}
			if s.Replicas > 1 {
				n.name = fmt.Sprint(s.Name, "-", replica)
			}
			switch s.Role {
			case project.Server:
				servers++
				n.id = sim.Server(servers)
			case project.Client, project.Workload:
				clients++
				n.id = sim.Client(clients)
			}
			nodes = append(nodes, n)
		}
	}
	for i := range nodes {
		if nodes[i].service.Role == project.Probe { // simtest adds it last
			nodes[i].id = sim.Client(clients + 1)
		}
	}
	return nodes
}

// label is the name in reports. It must not read as the number of another node.
func (n *node) label() string {
	numbered := len(n.name) > 1 && strings.Contains("nc", n.name[:1]) && strings.Trim(n.name[1:], "0123456789") == ""
	if numbered && n.name != n.id.String() {
		return "service_" + n.name
	}
	return n.name
}

func (n *node) hostname() string { return cmp.Or(n.service.Hostname, n.name) }

// names are those under which the others reach a node.
func (n *node) names() []string {
	return slices.Compact(slices.Concat([]string{n.hostname(), n.name, n.service.Name}, n.service.Aliases))
}

// allNames adds that of its container.
func (n *node) allNames() []string {
	if prefix := n.service.Since3.Container; prefix != "" {
		return append(n.names(), fmt.Sprint(prefix, n.replica))
	}
	return n.names()
}

// hostsOf is the /etc/hosts of the node at an index, in a run without the rule NameServer. The name of a service has the addresses of all its
// replicas, and each node gets them in another order, as from Docker's DNS.
func hostsOf(nodes []node, self int, namesOf func(*node) []string, addressOf func(*node) string) string {
	var hosts strings.Builder
	hosts.WriteString("127.0.0.1 localhost\n")
	if n := &nodes[self]; n.id == 0 {
		fmt.Fprintln(&hosts, "127.0.1.1", n.hostname())
	}
	for _, line := range nodes[self].service.Hosts {
		fmt.Fprintln(&hosts, line)
	}
	for first := 0; first < len(nodes); first += nodes[first].service.Replicas {
		replicas := nodes[first].service.Replicas
		for i := range replicas {
			if n := &nodes[first+(self+i)%replicas]; n.id != 0 {
				fmt.Fprintln(&hosts, addressOf(n), strings.Join(namesOf(n), " "))
			}
		}
	}
	return hosts.String()
}

func (n *node) address() string {
	if fixed := n.service.Since3.Address; fixed.IsValid() {
		return fixed.String()
	}
	return n.assignedAddress()
}

func (n *node) assignedAddress() string {
	return guest.Program{}.Internals().Address(uint32(n.id))
}

// movable lists the servers without a fixed address.
func movable(nodes []node) (ids []uint32) {
	for _, n := range nodes {
		if n.id.IsServer() && !n.service.Since3.Address.IsValid() {
			ids = append(ids, uint32(n.id))
		}
	}
	return ids
}

// fixedAddresses leaves out setup jobs, which have no node of their own.
func fixedAddresses(nodes []node) (all []container.Address) {
	for _, n := range nodes {
		if fixed := n.service.Since3.Address; fixed.IsValid() && n.id != 0 {
			all = append(all, container.Address{Node: uint32(n.id), IP: binary.BigEndian.Uint32(fixed.AsSlice())})
		}
	}
	return all
}

// publishedPorts are those that a service reaches on localhost.
func publishedPorts(s *project.Service, nodes []node) (all []container.Port) {
	if !s.RunsOnHost() {
		return nil
	}
	for _, n := range nodes {
		for _, p := range n.service.Since4.Ports {
			port := int(p.First) + n.replica - 1
			if n.id.IsServer() && port <= int(p.Last) {
				all = append(all, container.Port{UDP: p.UDP, Published: uint16(port), Target: p.Target, Node: uint32(n.id)})
			}
		}
	}
	return all
}

// stopsOf has the signal and the grace period of each server and client.
func stopsOf(nodes []node) map[uint32]settings.Stop {
	const defaultGrace = 10 * time.Second
	stops := map[uint32]settings.Stop{}
	for _, n := range nodes {
		signal := guests.SIGTERM
		if n.service.Image == project.Postgres {
			signal = guests.SIGINT // the STOPSIGNAL of its image
		}
		own := n.service.Since3
		signal = cmp.Or(own.StopSignal, signal)
		stops[uint32(n.id)] = settings.Stop{Signal: signal, Name: guests.SignalName(signal), Grace: cmp.Or(own.StopGrace, defaultGrace)}
	}
	return stops
}
