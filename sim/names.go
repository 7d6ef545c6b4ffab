package sim

import (
	"fmt"
	"strings"

	"distsim/internal/guests"
)

// AddNamedServer is AddServer for a server with a name, such as "orders". Guests resolve it as a host name, and
// reports show it in place of n1. It panics unless the name is a lower-case host name that no other node has.
func (w *World) AddNamedServer(name string, build func() Node) NodeID {
	if why := w.unfitName(name); why != "" {
		panic(guests.SetupError{Err: fmt.Errorf("sim: AddNamedServer(%q): %s", name, why)})
	}
	w.setName(Server(len(w.servers)+1), name)
	return w.AddServer(build)
}

func (w *World) setName(id NodeID, name string) {
	if w.trace.NodeNames == nil {
		w.trace.NodeNames = map[NodeID]string{}
	}
	w.trace.NodeNames[id] = name
}

// nodeNamed is the node that has a name, or 0.
func (w *World) nodeNamed(name string) NodeID {
	for _, m := range w.all {
		if w.trace.NodeNames[m.id] == name {
			return m.id
		}
	}
	return 0
}

// unfitName says why a server cannot have a name, or "".
func (w *World) unfitName(name string) string {
	const letters, digits, longest = "abcdefghijklmnopqrstuvwxyz", "0123456789", 63
	switch {
	case name == "" || len(name) > longest || strings.Trim(name, letters+digits+"-.") != "" || strings.Contains(name, "..") ||
		!strings.Contains(letters, name[:1]) || strings.Contains("-.", name[len(name)-1:]):
		return fmt.Sprintf("a name has up to %d lower-case letters, digits, hyphens and dots, begins with a letter, and ends with a letter or digit", longest)
	case name == "localhost" || len(name) > 1 && strings.Contains("nc", name[:1]) && strings.Trim(name[1:], digits) == "":
		return "localhost and the numbered names n1, c1 and so on are reserved; choose another"
	case w.nodeNamed(name) != 0:
		return fmt.Sprintf("%v has that name already", w.nodeNamed(name))
	}
	return ""
}

func (k hostedKernel) Name(node uint32) string {
	if name := k.e.w.trace.NodeNames[NodeID(node)]; name != "" && NodeID(node).IsServer() {
		return name
	}
	return NodeID(node).String()
}
