package redis

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

var c1, c2 = sim.Client(1), sim.Client(2)

// A narrator picks the steps of a recording, each after the one before. The test fails if the run lacks one.
type narrator struct {
	*testing.T
	run     *run.Result
	history []history.Op
	teller  *story.Teller
	steps   []story.Step
	last    uint64 // the record of the last step
}

func (n *narrator) say(r *sim.Record, format string, args ...any) *story.Step {
	n.last = r.Seq
	n.steps = append(n.steps, story.Step{AtNS: int64(r.At), Record: r.Seq, Text: fmt.Sprintf(format, args...), Map: n.mapAt(r)})
	return &n.steps[len(n.steps)-1]
}

// request is a step in which a client begins an operation on a server.
func (n *narrator) request(op history.Op, server, text string) {
	r := n.at(op.Invoked)
	n.say(r, "%s", text).Map.Arrow = &story.Arrow{From: r.Node.String(), To: server}
}

// mapAt shows the holders of the lock, and the audit only in its own step.
func (n *narrator) mapAt(r *sim.Record) story.Map {
	m := n.teller.Map(r.Seq)
	m.Arrow, m.Neither = nil, nil
	idle := func(name string) bool { return name == "audit" && r.Node != n.run.Clients[len(n.run.Clients)-1] }
	for i := range m.Sides {
		m.Sides[i] = slices.DeleteFunc(m.Sides[i], idle)
	}
	m.Nodes = slices.DeleteFunc(m.Nodes, func(node story.Node) bool { return idle(node.Name) })
	for i := range m.Nodes {
		node := &m.Nodes[i]
		if node.Role == "holder" {
			node.Lock = "lock"
		}
		if n.run.Plan.Scenario == "redis-redlock" { // each of its servers is a primary without replicas
			node.Leads = false
		}
	}
	return m
}

func (n *narrator) at(seq uint64) *sim.Record { return n.run.Trace.At(seq) }

// next is the first record that matches, of one of the nodes if any are given.
func (n *narrator) next(matches func(*sim.Record) bool, nodes ...sim.NodeID) *sim.Record {
	n.Helper()
	for r := n.at(n.last + 1); r != nil; r = n.at(r.Seq + 1) {
		if matches(r) && (len(nodes) == 0 || slices.Contains(nodes, r.Node)) {
			return r
		}
	}
	n.Fatalf("the run lacks step %d", len(n.steps)+1)
	return nil
}

// acknowledged is the first successful operation of a client that matches.
func (n *narrator) acknowledged(client sim.NodeID, matches func(history.Op) bool) history.Op {
	n.Helper()
	i := slices.IndexFunc(n.history, func(op history.Op) bool {
		return op.Invoked > n.last && op.Outcome == history.OK && sim.Client(op.ID.Client) == client && matches(op)
	})
	if i < 0 {
		n.Fatalf("the run lacks step %d", len(n.steps)+1)
	}
	return n.history[i]
}

func is(kind sim.Kind) func(*sim.Record) bool {
	return func(r *sim.Record) bool { return r.Kind == kind }
}

func becomes(role string) func(*sim.Record) bool {
	return func(r *sim.Record) bool {
		return slices.ContainsFunc(r.Fields, func(f sim.Field) bool { return f.Name == "role" && f.Text == role })
	}
}

// redisVersion is what the servers log when they start.
func (n *narrator) redisVersion() string {
	version := regexp.MustCompile(`Redis version=([\d.]+)`)
	n.last = 0
	line := n.next(func(r *sim.Record) bool { return version.MatchString(r.Text) })
	return "Redis " + version.FindStringSubmatch(line.Text)[1]
}
