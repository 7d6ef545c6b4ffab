package host

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/guests/container"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/network"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// nameServer is where a container of Docker sends its DNS queries: 127.0.0.11.
const nameServer = wire.Addr(127<<24|11)<<16 | 53

// lookupTime lets time pass in a program that repeats a lookup without a pause.
const lookupTime = time.Millisecond

// lookups are those of one incarnation. They are no messages of the network, so no fault delays or loses them.
type lookups struct {
	queries []wire.Message  // that await their answers
	turns   map[string]int  // counts the answers for each name
	logged  map[string]bool // the names and addresses whose failure the log has
}

// answersDue is the timer of the name server.
type answersDue struct{}

func (answersDue) TypeName() string { return "guest.lookup" }

// openNameServer precedes the boot.
func (n *node) openNameServer() {
	if n.settings.Names != nil {
		n.lookups = lookups{turns: map[string]int{}, logged: map[string]bool{}}
		n.tell(&wire.Message{Kind: wire.Divert, Local: nameServer, N: 1})
	}
}

func (n *node) isQuery(m *wire.Message) bool {
	return m.Kind == wire.Datagram && m.Peer == nameServer && n.settings.Names != nil
}

func (n *node) takeQuery(m *wire.Message) {
	if len(n.lookups.queries) == 0 {
		n.proc.Arm(answersDue{}, lookupTime)
	}
	n.lookups.queries = append(n.lookups.queries, wire.Message{Local: m.Local, Data: slices.Clone(m.Data)})
}

func (n *node) answerQueries() {
	for _, query := range n.lookups.queries {
		answer := n.settings.Names.Answer(query.Data, n.locate, n.nextTurn)
		n.noteAnswer(answer)
		if answer.Reply != nil {
			n.tell(&wire.Message{Kind: wire.Datagram, Peer: nameServer, Local: query.Local, Data: answer.Reply})
		}
	}
	n.lookups.queries = nil
}

// nextTurn differs between nodes and between their incarnations too, as many programs look a name up only once.
func (n *node) nextTurn(name string) int {
	n.lookups.turns[name]++
	return n.lookups.turns[name] + int(n.proc.Incarnation()) + n.proc.ID().Ordinal()
}

// locate implements container.Locator. A container that has yet to start for the first time is not stopped: computing
// takes no time here, so its callers would lose a race that they win under Docker.
func (n *node) locate(node uint32) (ip uint32, stopped bool) {
	m, up := n.kernel.Peer(node)
	return n.toProgram(network.Address(sim.NodeID(node))).IP(), m != nil && len(m.Boots) > 0 && !up
}

// noteAnswer logs the first of a series of lookups that fail.
func (n *node) noteAnswer(a container.Answer) {
	switch {
	case a.Name == "":
	case a.Addresses > 0:
		delete(n.lookups.logged, a.Name)
	case a.Known:
		n.logOnce(a.Name, fmt.Sprintf("cannot resolve %q, whose container is stopped", a.Name))
	default:
		n.logOnce(a.Name, fmt.Sprintf("cannot resolve %q, which is no name of a service", a.Name))
	}
}

func (n *node) noteStaleAddress(of sim.NodeID, stale, present uint32) {
	address := network.FormatIP(stale)
	n.logOnce(address, fmt.Sprintf("uses the stale address %s of %s, whose new container has %s", address, n.kernel.Name(uint32(of)), network.FormatIP(present)))
}

func (n *node) logOnce(subject, text string) {
	if !n.lookups.logged[subject] {
		n.lookups.logged[subject] = true
		n.proc.Logf("%s%s", guesttrace.NameNote, n.settings.Secrets.MaskString(text))
	}
}
