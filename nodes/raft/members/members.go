// Package members is who belongs to a Raft group, and how one configuration may follow another
// (dissertation chapter 4). It is pure data: what is in force, and since when, is the node's to know.
//
//	c := members.Config{Voters: servers[:3]}
//	next := members.Safest(c, members.Config{Voters: servers[2:]}) // joint: two voters change
//
// Contents: members.go configurations · path.go how they change.
package members

import (
	"fmt"
	"slices"
	"strings"

	"distsim/nodes/wal/record"
	"distsim/sim"
)

// Config is a configuration of a group.
type Config struct {
	Voters   []sim.NodeID // a majority of them decides
	Outgoing []sim.NodeID // in a joint configuration: the voters before the change, a majority of whom must agree, too
	Learners []sim.NodeID // get the log, and have no vote
}

// Side says in which sets of voters a member is.
type Side uint8

const (
	Incoming Side = 1 << iota // among Voters
	Outgoing                  // among Outgoing
)

// Joint reports whether two sets of voters must agree.
func (c *Config) Joint() bool { return len(c.Outgoing) > 0 }

// Side is where a server votes; 0: nowhere.
func (c *Config) Side(id sim.NodeID) (s Side) {
	if slices.Contains(c.Voters, id) {
		s |= Incoming
	}
	if slices.Contains(c.Outgoing, id) {
		s |= Outgoing
	}
	return s
}

// All lists every member once, voters first.
func (c *Config) All() (all []sim.NodeID) {
	for _, id := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}

// Encode is the configuration as it stands in the log.
func (c *Config) Encode() (b []byte) {
	for _, ids := range [][]sim.NodeID{c.Voters, c.Outgoing, c.Learners} {
		b = record.AppendInt(b, len(ids))
		for _, id := range ids {
			b = record.AppendUint(b, uint64(id))
		}
	}
	return b
}

// Decode reads what Encode has written.
func Decode(b []byte) (c Config, err error) {
	d := record.Decode(b)
	for _, ids := range []*[]sim.NodeID{&c.Voters, &c.Outgoing, &c.Learners} {
		for range d.Count() {
			*ids = append(*ids, sim.NodeID(d.Uint()))
		}
	}
	if !d.End() {
		return c, fmt.Errorf("members: cannot decode the configuration %x", b)
	}
	return c, nil
}

// String prints the voters, such as n1,n2,n3; of a joint configuration those before the change first;
// learners in brackets.
func (c *Config) String() string {
	text := list(c.Voters)
	if c.Joint() {
		text = list(c.Outgoing) + " and " + text
	}
	if len(c.Learners) > 0 {
		text += " (" + list(c.Learners) + ")"
	}
	return text
}

func list(ids []sim.NodeID) string {
	var names []string
	for _, id := range ids {
		names = append(names, id.String())
	}
	return strings.Join(names, ",")
}
