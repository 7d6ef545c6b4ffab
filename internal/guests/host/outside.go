package host

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/network"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
)

// outside is what a guest that is alone has to do with other nodes.
type outside struct {
	ownPorts map[uint16]bool      // on which it has listened
	missed   map[string]bool      // since it last printed
	requests map[int64]suite.Step // the latest of each connection, if steps are recorded
}

// resolverFiles send the names that /etc/hosts lacks to wire.NameServer, so that the simulator learns of them.
var resolverFiles = map[string]string{
	"/etc/nsswitch.conf": "hosts: files dns\n",
	"/etc/resolv.conf":   "nameserver 127.0.0.53\n",
}

// awaitServers waits until they are all ready, if the guest is alone.
func (n *node) awaitServers() error {
	const interval = 5 * time.Millisecond
	if n.spec.Alone == nil {
		return nil
	}
	for _, server := range n.spec.Alone.Servers {
		for !server.Ready() {
			if n.proc.Elapsed() >= suite.StartLimit {
				return fmt.Errorf("%s is not ready after %v of virtual time", server.Name, suite.StartLimit)
			}
			n.proc.Sleep(interval)
		}
	}
	return nil
}

// openOutside tells the guest of its servers.
func (n *node) openOutside() {
	a := n.spec.Alone
	n.outside = outside{ownPorts: map[uint16]bool{}, missed: map[string]bool{}, requests: map[int64]suite.Step{}}
	for _, server := range a.Servers {
		for _, port := range server.Ports {
			n.tell(&wire.Message{Kind: wire.Forward, Local: wire.Addr(port), Peer: network.Address(server.Node) | wire.Addr(server.Port)})
		}
		n.account.Dozing = &guests.Dozing{}
	}
	if a.Statement != nil {
		n.net.Watch = n.statement
	}
}

// beforeEffect precedes each effect of the guest.
func (n *node) beforeEffect(m *wire.Message) {
	o := &n.outside
	switch m.Kind {
	case wire.Log:
		clear(o.missed)
	case wire.Listen:
		o.ownPorts[m.Local.Port()] = true
	case wire.Lingers:
		if d := n.account.Dozing; d != nil {
			d.TestsEnded = n.kernel.Now()
		}
	case wire.Connect, wire.Data:
		n.catchUp(m.Time)
		n.noteRequest(m)
	}
}

// catchUp waits until the simulator has reached a time of the guest's clock. Otherwise a server could get a request
// before it was sent.
func (n *node) catchUp(mono int64) {
	if mono == 0 {
		return
	}
	n.net.Flush()
	if ahead := time.Duration(mono-n.memory.origin) - n.proc.Elapsed(); ahead > 0 {
		n.proc.Sleep(ahead)
	}
}

func (n *node) noteRequest(m *wire.Message) {
	a := n.spec.Alone
	if a.Statement == nil {
		return
	}
	step := n.outside.requests[m.ID]
	if m.Kind == wire.Data {
		step.Goroutine, step.Line = m.N, m.Name
	} else if i := slices.IndexFunc(a.Servers, func(s suite.Server) bool { return network.Address(s.Node).IP() == m.Peer.IP() }); i >= 0 {
		step.Server = a.Servers[i].Name
	}
	n.outside.requests[m.ID] = step
}

// statement implements network.Stack.Watch. It leaves out housekeeping.
func (n *node) statement(connection int64, incoming bool, title string) {
	if strings.HasPrefix(title, "[") {
		return
	}
	step := n.outside.requests[connection]
	step.At = time.Duration(n.memory.origin-fixedOrigin) + n.proc.Elapsed()
	step.Action = "→ " + step.Server + ": " + title
	if incoming {
		step.Action = "← " + step.Server + ": " + title
	}
	n.spec.Alone.Statement(step)
}

// missed handles wire.Missed. The line in the log tells which subtest it was.
func (n *node) missed(m *wire.Message) {
	what := n.outside.describe(m)
	if what != "" && !n.outside.missed[what] {
		n.outside.missed[what] = true
		n.proc.Logf("%s%s", suite.Missed, what)
	}
}

// inTempDir matches a path in a folder with a random number, as from t.TempDir or os.MkdirTemp.
var inTempDir = lazyregexp.New(`^/tmp/[^/]*\d{6}[^/]*/`)

// describe returns "" for a place that the test would have to itself on the real machine too.
func (o *outside) describe(m *wire.Message) string {
	ip, port := m.Peer.IP(), m.Peer.Port()
	address := netip.AddrPortFrom(netip.AddrFrom4([4]byte{byte(ip >> 24), byte(ip >> 16), byte(ip >> 8), byte(ip)}), port)
	if ipv6, ok := netip.AddrFromSlice(m.Data); ok {
		address = netip.AddrPortFrom(ipv6, port)
	}
	switch m.N {
	case wire.MissedTCP:
		if address.Addr().IsLoopback() && wire.IsEphemeral(port) && o.ownPorts[port] {
			return ""
		}
		return "tcp " + address.String()
	case wire.MissedUDP:
		return "udp " + address.String()
	case wire.MissedUnix:
		if inTempDir.MatchString(m.Name) {
			return ""
		}
		return "unix " + m.Name
	}
	return "host " + questionName(m.Data)
}

// questionName reads the labels with which a DNS question begins.
func questionName(question []byte) string {
	var labels []string
	for len(question) > 0 && question[0] > 0 && int(question[0]) < len(question) {
		end := 1 + int(question[0])
		labels = append(labels, string(question[1:end]))
		question = question[end:]
	}
	return strings.Join(labels, ".")
}

// An idle server's timers are put off by a part of the time for which it has been idle, so that their number grows
// only with its logarithm. Short timers are a part of some work, and stay.
const (
	dozeAfter, dozeShare               = 5 * time.Second, 32
	longestLingerDoze, lingerDozeShare = time.Second, 4
	shortTimer                         = 10 * time.Millisecond
)

// doze returns the time until a server's next timer fires, given the time until it is due.
func (n *node) doze(due time.Duration) time.Duration {
	d, now := n.account.Dozing, n.kernel.Now()
	if d == nil || n.spec.Alone != nil || due < shortTimer {
		return due
	}
	least := (now - n.heardAt - dozeAfter) / dozeShare
	if d.TestsEnded != 0 {
		least = max(least, min((now-d.TestsEnded)/lingerDozeShare, longestLingerDoze))
	}
	return max(due, least)
}
