// Package evidencetest checks the sentences of a counterexample against its trace. It shares no code with the rules that
// write them: it reads the texts of records, as a person with the transcript would.
//
//	evidencetest.go  the entry, and how records are read
//	claims.go        what each kind of sentence says
//	links.go         the path from a sentence to the violation
package evidencetest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/guests"
	"distsim/sim"
)

// Check lists what the trace does not bear out in a story. nodes are those that its violation names.
func Check(t *sim.Trace, s *story.Story, nodes []sim.NodeID) (untrue []string) {
	c := &reader{trace: t, named: nodes, headline: s.Headline, records: t.Records()}
	for i := range t.Snapshots {
		if final := &t.Snapshots[i]; final.Final {
			c.final, c.records = final, t.Records()[:final.Record]
		}
	}
	for _, w := range s.Waits {
		if why := c.claim(&w); why != "" {
			untrue = append(untrue, w.Text+": "+why)
		}
		if why := c.path(w.Evidence); why != "" && !w.Hint {
			untrue = append(untrue, w.Text+": "+why)
		}
	}
	c.records = t.Records()
	for _, step := range s.Steps {
		if why := c.arrivesAgain(step); why != "" {
			untrue = append(untrue, step.Note+": "+why)
		}
	}
	return untrue
}

type reader struct {
	trace    *sim.Trace
	records  []sim.Record // up to the final snapshot
	final    *guests.Snapshot
	named    []sim.NodeID
	headline string
}

// A packet is a record that sends one.
type packet struct {
	*sim.Record
	title    string
	from, to uint16
	data     bool // it is the first transmission of some
}

var summary = regexp.MustCompile(`^(?:(.*) \()?port (\d+)→(\d+)(, \d+ B)?(.*)$`)

// packetAt has no Record if there is none at a number.
func (c *reader) packetAt(seq uint64) (p packet) {
	r := c.trace.At(seq)
	m := summary.FindStringSubmatch(r.Text)
	if r.Kind != sim.KindSend || m == nil {
		return p
	}
	from, _ := strconv.ParseUint(m[2], 10, 16)
	to, _ := strconv.ParseUint(m[3], 10, 16)
	return packet{r, m[1], uint16(from), uint16(to), m[4] != "" && !strings.Contains(m[5], "resent") && r.Copy == 0}
}

// after lists the packets that are sent after a record.
func (c *reader) after(seq uint64) (all []packet) {
	for _, r := range c.records[min(seq, uint64(len(c.records))):] {
		if p := c.packetAt(r.Seq); p.Record != nil {
			all = append(all, p)
		}
	}
	return all
}

func (p packet) answers(q packet) bool {
	return p.Node == q.Peer && p.Peer == q.Node && p.from == q.to && p.to == q.from
}

func (p packet) follows(q packet) bool {
	return p.Node == q.Node && p.Peer == q.Peer && p.from == q.from && p.to == q.to
}

func (c *reader) arrives(p packet) bool {
	return c.has(p.Seq, func(r sim.Record) bool { return r.Kind == sim.KindDeliver && r.Cause == p.Seq })
}

// has reports whether some record after another is of a sort.
func (c *reader) has(after uint64, sort func(sim.Record) bool) bool {
	return slices.ContainsFunc(c.records[min(after, uint64(len(c.records))):], sort)
}

// socketOf is the end of its connection that the sender of a packet still has, or nil.
func (c *reader) socketOf(p packet) *guests.Socket {
	if s := c.final.Node(uint32(p.Node)); s != nil {
		for i, k := range s.Sockets {
			if k.Port == p.from && k.PeerPort == p.to && k.Peer == uint32(p.Peer) {
				return &s.Sockets[i]
			}
		}
	}
	return nil
}

func (c *reader) thread(node uint32, id int64) *guests.Thread {
	if s := c.final.Node(node); s != nil {
		return s.Thread(id)
	}
	return nil
}

// unless is "" if a condition holds, and otherwise says why not.
func unless(holds bool, format string, args ...any) string {
	if holds {
		return ""
	}
	return fmt.Sprintf(format, args...)
}
