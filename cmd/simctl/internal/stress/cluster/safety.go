package cluster

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"distsim/internal/check/raftmirror"
)

// A Violation is one of Raft's safety.
type Violation struct {
	Property string // terms-never-fall, or an invariant of package raftmirror
	Text     string
	Test     string // the top-level one that has begun last
}

// A group is the servers whose peers have the same addresses.
type group struct {
	prefix  string // of their names
	members []address
	servers []*server // the latest of each member; nil before its start

	roles       *monitor // of what GetState returns
	named       *monitor // of that with the fields of --state; nil until there are some
	placeholder raftmirror.Placeholder
}

func (g *group) name(member int) string { return fmt.Sprint(g.prefix, "s", member) }

// join finds the group of a server, and stops the server that it restarts.
func (r *Run) join(s *server, hasSavedState bool) {
	var members []address
	for _, e := range s.peers {
		members = append(members, e.to)
	}
	if slices.Contains(members, address{}) || s.me < 0 || s.me >= len(members) {
		r.Unchecked = "a server starts before its peers are connected, so its group is not known"
		return
	}
	g := r.groupOf(members)
	s.group, s.name, s.before = g, g.name(s.me), g.servers[s.me]
	g.servers[s.me] = s
	if s.before == nil {
		return
	}
	r.stop(s.before)
	if !hasSavedState && s.before.state.term > 0 { // the test may have begun a new cluster under the old names
		r.Unchecked = "a server restarts without any saved state, so it may belong to a new group"
	}
}

func (r *Run) groupOf(members []address) *group {
	for _, g := range r.groups {
		if slices.Equal(g.members, members) {
			return g
		}
		if slices.ContainsFunc(members, func(a address) bool { return slices.Contains(g.members, a) }) {
			r.Unchecked = "two groups of servers share an address, so they cannot be told apart"
		}
	}
	g := &group{members: members, servers: make([]*server, len(members)), roles: newMonitor(len(members))}
	if len(r.groups) > 0 {
		g.prefix = fmt.Sprint("g", len(r.groups)+1, ".")
	}
	r.groups = append(r.groups, g)
	return g
}

// check follows each new result of GetState. known says whether there was one before.
func (r *Run) check(s *server, was state, known bool) {
	if r.Unchecked != "" || s.group == nil {
		return
	}
	if known && s.state.term < was.term {
		r.violate("terms-never-fall", "the term of %s falls from %d to %d", s.name, was.term, s.state.term)
		return
	}
	s.deposed = known && was.leads
	g := s.group
	if v := g.roles.show(s.me, s.withRole(map[string]any{})); v != nil && v.Property == "one-leader-per-term" {
		r.violate(v.Property, "two leaders in term %d: first %s, then %s", s.state.term, g.nameOf(v.Nodes[1]), s.name)
	}
}

// withRole adds the result of GetState to the fields of a state.
func (s *server) withRole(fields map[string]any) map[string]any {
	fields["role"] = s.state.leads && !s.deposed
	fields["term"] = json.Number(strconv.Itoa(max(s.state.term, 0)))
	return fields
}

func (r *Run) violate(property, format string, args ...any) {
	r.Violation = &Violation{property, fmt.Sprintf(format, args...) + ", at " + seconds(r.now.at), r.test}
	r.over = true
}
