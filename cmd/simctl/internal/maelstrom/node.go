package maelstrom

import (
	"bytes"
	"cmp"
	"fmt"
	"time"

	"distsim/internal/guests/stdio"
	"distsim/sim"
)

// The properties of a program that any workload checks.
const (
	protocolProperty = "protocol"
	stormProperty    = "message-storm"
	hangProperty     = "hang"
)

const (
	longestLine  = 16 << 20
	setupTimeout = 10 * time.Second
	setupClient  = "c0" // sends init and topology; it is no node of the simulator
)

// node connects one incarnation of a program to the network.
type node struct {
	stdio.Terminal
	cluster *cluster
	name    string
	partial []byte   // of a line
	setup   []object // the requests that are not answered yet; the first one is sent
	sent    int64    // of those
	failed  bool

	cause   *message // the last that the program has read
	causeAt sim.Time
	held    []*message // of a loop that is slowed down
	turns   int        // in which one of them was released
}

// setupDue is the deadline of a setup request.
type setupDue struct{}

func (setupDue) TypeName() string { return "setup-timeout" }

func (c *cluster) console(t stdio.Terminal) stdio.Console {
	return &node{Terminal: t, cluster: c, name: t.Proc().ID().String()}
}

// Boot implements stdio.Console. Nodes start at different times, or those that seed a generator with the clock would all draw alike.
func (n *node) Boot() {
	p := n.Proc()
	p.Sleep(p.Duration("start", sim.Uniform(time.Millisecond, setup/4)))
	n.cluster.loops.restarted(p.ID())
	var all []string
	for _, id := range p.Servers() {
		all = append(all, id.String())
	}
	n.setup = []object{{"type": "init", "node_id": n.name, "node_ids": all}}
	if n.cluster.Choice("workload") == "broadcast" {
		n.setup = append(n.setup, object{"type": "topology", "topology": topology(n.cluster.Choice("topology"), all)})
	}
	n.sendSetup()
}

func (n *node) sendSetup() {
	n.sent++
	n.setup[0]["msg_id"] = n.sent
	n.Input(compose(setupClient, n.name, n.setup[0]).line())
	n.Proc().Arm(setupDue{}, setupTimeout)
}

// Receive implements stdio.Console.
func (n *node) Receive(from sim.NodeID, m sim.Message) bool {
	switch m := m.(type) {
	case *message:
		n.arrive(from, m)
	case releaseDue:
		n.release()
	case setupDue:
		hint := "does it read its input, and print and flush one line for each message?"
		if len(n.partial) > 0 {
			hint = "its output ends without a newline: " + n.quote(n.partial)
		}
		if where := n.cluster.loops.busy[n.Proc().ID()]; where != "" {
			n.fail(hangProperty, "did not answer %s within %v, and a thread %s", n.setup[0]["type"], setupTimeout, where)
			break
		}
		n.fail(protocolProperty, "did not answer %s with %[1]s_ok within %v; %s", n.setup[0]["type"], setupTimeout, hint)
	default:
		return false
	}
	return true
}

// deliver hands a message to the program. What that sends at the same instant is caused by it.
func (n *node) deliver(m *message) {
	n.cause, n.causeAt = m, n.cluster.world.Now()
	n.Input(m.line())
}

// Output implements stdio.Console.
func (n *node) Output(data []byte) {
	for len(data) > 0 && !n.failed {
		line, rest, complete := bytes.Cut(data, []byte("\n"))
		if data = rest; !complete || len(n.partial) > 0 {
			n.partial = append(n.partial, line...)
			line = n.partial
		}
		if len(line) > longestLine {
			n.fail(protocolProperty, "printed a line of more than %d MiB, which begins %s", longestLine>>20, n.quote(line[:4096]))
		} else if complete {
			n.route(line)
			n.partial = n.partial[:0]
		}
	}
}

// route sends a line of the program's output on its way.
func (n *node) route(line []byte) {
	c := n.cluster
	m, err := parseLine(line, c.secrets)
	if err != nil {
		n.fail(protocolProperty, "printed a line that %v: %s", err, cmp.Or(n.quote(bytes.TrimSpace(line)), "it is empty"))
		return
	}
	if n.cause != nil && n.causeAt == c.world.Now() {
		m.depth = n.cause.depth + 1
	}
	to := c.address[m.dest]
	if !to.IsServer() && !isService(to) {
		m.maskTexts(c.secrets)
	}
	switch {
	case c.address[m.src] == 0:
		n.fail(protocolProperty, "sent a message whose src is %q; want its own name, from init", m.quote(m.src))
	case !n.admit(to, m):
	case m.dest == setupClient:
		n.setupAnswered(m)
	case to == 0:
		n.fail(protocolProperty, "sent a message to %q, which is no node, client or service", m.quote(m.dest))
	default:
		c.send(n.Proc().Env, to, m)
	}
}

func (n *node) setupAnswered(m *message) {
	id, numbered := m.fields().integer("in_reply_to")
	if len(n.setup) == 0 || numbered && id < n.sent { // a second answer
		return
	}
	if request := n.setup[0]["type"].(string); m.kind != request+"_ok" || id != n.sent {
		n.fail(protocolProperty, `answered %s with %s; want {"type":"%[1]s_ok","in_reply_to":%[3]d}`, request, n.quote(m.body), n.sent)
		return
	}
	if m.kind == "topology_ok" { // init has no schema
		if err := checkResponse("topology", m.fields(), nil); err != nil {
			n.fail(protocolProperty, "answered topology with %v", err)
			return
		}
	}
	if n.setup = n.setup[1:]; len(n.setup) > 0 {
		n.sendSetup()
		return
	}
	n.Proc().Cancel(setupDue{})
	n.cluster.ready[n.Proc().ID()] = true
}

// quote masks the program's output before it shortens it, or the beginning of a secret would remain.
func (n *node) quote(output []byte) string { return brief(string(n.cluster.secrets.Mask(output))) }

func (n *node) fail(property, format string, args ...any) {
	n.failed = true
	n.Fail(property, n.name+" "+n.cluster.secrets.MaskString(fmt.Sprintf(format, args...)))
}
