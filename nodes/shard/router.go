package shard

import (
	"slices"
	"time"

	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Router finds the group that owns a key, for a client. It keeps a map, and what refusals have told
// of later changes.
type Router struct {
	p       *sim.Proc
	cfg     Config
	latest  *Map
	learned []Shard                 // later than in the map
	groups  map[int]*client.Servers // by group: who leads it
	readers map[int]*client.Servers // by group: a member to read from, if any may answer
	keepers *client.Servers         // the directory
}

// NewRouter begins with the first map.
func NewRouter(p *sim.Proc, cfg Config) *Router {
	cfg = cfg.withDefaults(len(p.Servers()))
	r := &Router{p: p, cfg: cfg, latest: firstMap(&cfg), groups: map[int]*client.Servers{}, readers: map[int]*client.Servers{}}
	r.keepers = client.NewServers(cfg.members(directory, p.Servers()), p.ID().Ordinal())
	return r
}

// Find is the shard that holds a key, as far as the router knows.
func (r *Router) Find(key string) Shard {
	found := r.latest.Find(key)
	for _, s := range r.learned {
		if s.has(key) && s.Epoch > found.Epoch {
			found = s
		}
	}
	return found
}

// Try asks the owner of the key once. Without an answer, or refused, the attempt is in doubt: an
// earlier copy of the request may have been executed. Another attempt with the same process and
// number is executed once in all, whichever groups they reach.
func (r *Router) Try(process, n int, op ops.Op, timeout time.Duration) (result ops.Result, ok bool) {
	s := r.Find(op.Key)
	group := r.group(s.Group, op)
	reply, answered := sim.Call[*Reply](r.p, group.Target, &Request{process, n, s.Group, s.Epoch, op}, timeout)
	switch {
	case !answered:
		group.Next()
		r.Refresh(timeout)
	case reply.Done:
		return reply.Result, true
	default:
		r.learn(s, group, reply, timeout)
	}
	return result, false
}

// group is which member of a group to ask.
func (r *Router) group(group int, op ops.Op) *client.Servers {
	known := r.groups
	if op.Kind.ReadOnly() && r.cfg.Reads == kv.FromMemory {
		known = r.readers
	}
	if known[group] == nil {
		known[group] = client.NewServers(r.cfg.members(group, r.p.Servers()), r.p.ID().Ordinal())
	}
	return known[group]
}

// learn takes what a refusal tells. If that is nothing new it asks for the map, after a pause: the
// shard may be on its way, or an election.
func (r *Router) learn(asked Shard, group *client.Servers, reply *Reply, timeout time.Duration) {
	if reply.Owner.Epoch > asked.Epoch {
		r.learned = append(r.learned, reply.Owner)
		return
	}
	if group.Follow(reply.Leader, uint64(reply.Term)) {
		return
	}
	if reply.Leader != group.Target {
		group.Next()
	}
	r.p.Sleep(pause)
	r.Refresh(timeout)
}

// pause is how long a router waits when a refusal has told nothing new.
const pause = 20 * time.Millisecond

// Refresh asks for the latest map.
func (r *Router) Refresh(timeout time.Duration) {
	latest, ok := sim.Call[*Map](r.p, r.keepers.Target, &MapRequest{}, timeout)
	r.keepers.Next() // the next one may have a later map, or be up
	if ok && latest.Version > r.latest.Version {
		r.latest = latest
		r.learned = slices.DeleteFunc(r.learned, func(s Shard) bool { return s.Epoch <= latest.Find(s.From).Epoch })
	}
}
