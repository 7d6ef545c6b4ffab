package cluster

import (
	"slices"
	"strings"
	"time"
)

// An address is the name of a server in one labrpc.Network.
type address struct {
	network int
	name    string
}

// An end is what calls are sent through.
type end struct {
	to      address // zero outside a lab
	owner   *server // nil: a client, or outside a lab
	enabled bool
}

// disabled is what an end of labrpc is at first.
func (e *end) disabled() bool { return !e.enabled && e.to != address{} }

// A network is the state of the links between running servers, from a moment on.
type network struct {
	moment
	settled time.Duration // when its last link has changed
	cuts    [][2]string   // from, to
	text    string
}

// settling is the time within which changes of links count as one. A test makes them one by one, and may stall.
const settling = 12 * time.Millisecond

func (r *Run) end(name string) *end {
	if r.ends[name] == nil {
		r.ends[name] = &end{}
	}
	return r.ends[name]
}

func (r *Run) networkEvent(kind string, number int, name, value string) {
	switch kind {
	case "connect":
		r.end(name).to = address{number, value}
	case "enable":
		r.end(name).enabled = value == "true"
		r.noteNetwork()
	case "delete":
		if g, i := r.member(address{number, name}); g != nil && g.servers[i] != nil {
			r.stop(g.servers[i])
		}
	}
}

func (r *Run) member(a address) (*group, int) {
	for _, g := range r.groups {
		if i := slices.Index(g.members, a); i >= 0 {
			return g, i
		}
	}
	return nil, 0
}

func (r *Run) noteNetwork() {
	now := &network{moment: r.now, settled: r.now.at}
	var texts []string
	for _, g := range r.groups {
		if cuts := g.cuts(); cuts != nil {
			now.cuts = append(now.cuts, cuts...)
			texts = append(texts, g.describe(cuts))
		}
	}
	now.text = strings.Join(texts, "; ")
	if now.text == r.partition() {
		return
	}
	if i := len(r.networks) - 1; i >= 0 && now.at-r.networks[i].settled < settling {
		now.moment = r.networks[i].moment
		r.networks = r.networks[:i]
	}
	if now.text != r.partition() {
		r.networks = append(r.networks, now)
	}
}

// partition describes the latest state; "" if all links work.
func (r *Run) partition() string {
	if len(r.networks) == 0 {
		return ""
	}
	return r.networks[len(r.networks)-1].text
}

func (g *group) running() []*server {
	return slices.DeleteFunc(slices.Clone(g.servers), func(s *server) bool { return s == nil || s.down })
}

func (s *server) reaches(other *server) bool { return s == other || !s.peers[other.me].disabled() }

func (g *group) cuts() (all [][2]string) {
	running := g.running()
	for _, from := range running {
		for _, to := range running {
			if !from.reaches(to) {
				all = append(all, [2]string{from.name, to.name})
			}
		}
	}
	return all
}

// describe gives the sides of a partition, or else the links that are cut.
func (g *group) describe(cuts [][2]string) string {
	var sides []string
	placed, running := 0, g.running()
	for _, s := range running {
		var names []string
		for _, other := range running {
			if s.reaches(other) {
				names = append(names, other.name)
			}
		}
		if side := "{" + strings.Join(names, " ") + "}"; !slices.Contains(sides, side) {
			sides = append(sides, side)
			placed += len(names)
		}
	}
	if placed == len(running) {
		return "partition " + strings.Join(sides, " | ")
	}
	text := "cut links"
	for _, link := range cuts {
		text += " " + link[0] + "→" + link[1]
	}
	return text
}
