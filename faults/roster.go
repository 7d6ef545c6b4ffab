package faults

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/plan/planerr"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// roster is who exists.
type roster struct {
	servers, clients []sim.NodeID
	later            []sim.NodeID // who will
}

func rosterOf(w *sim.World) roster { return roster{servers: w.Servers(), clients: w.Clients()} }

// missing says that a node does not exist, and who does; nil when it does, or is nobody.
func (r roster) missing(id sim.NodeID) error {
	if id == 0 || slices.Contains(r.servers, id) || slices.Contains(r.clients, id) || slices.Contains(r.later, id) {
		return nil
	}
	return fmt.Errorf("there is no node %v among %s and %s", id, english.Plural(len(r.servers), "server"), english.Plural(len(r.clients), "client"))
}

// identity says which node that an identity names does not exist, and where, or nil.
func (r roster) identity(id sim.Identity) *planerr.PlaceError {
	subject, node := subjectKey(id.Subject), "node"
	if id.Subject == sim.OfMessage {
		node = "from"
	}
	if err := r.missing(id.Node); err != nil {
		return &planerr.PlaceError{Path: []string{subject, node}, Err: err}
	}
	if err := r.missing(id.Peer); err != nil {
		return &planerr.PlaceError{Path: []string{subject, "to"}, Err: err}
	}
	return nil
}

// subjectKey is how a plan spells what an identity is about.
func subjectKey(s sim.Subject) string {
	switch s {
	case sim.OfMessage:
		return "message"
	case sim.OfTimer:
		return "timer"
	case sim.OfSync:
		return "sync"
	case sim.OfCrash:
		return "crash"
	case sim.OfRecord:
		return "record"
	default:
		return "draw"
	}
}

// checkNodes says which node of the entry does not exist, or nil.
func (e Entry) checkNodes(there roster) error {
	var err error
	look := func(field string, ids ...sim.NodeID) {
		for _, id := range ids {
			if why := there.missing(id); why != nil && err == nil {
				err = &planerr.PlaceError{Path: []string{string(e.Fault.Kind()), field}, Err: why}
			}
		}
	}
	e.Fault.visit(&finder{look: look})
	return firstError(err, below(there.identity(e.After), "after"))
}

// CheckNodes says which node that the plan names beside its faults does not exist,
// with its place, or nil. Those of later are added while the run is under way. (Install
// looks at the faults.)
func (p *Plan) CheckNodes(w *sim.World, later ...sim.NodeID) error {
	there := rosterOf(w)
	if p.Workload != nil {
		for i, c := range p.Workload.Calls {
			if id := sim.Client(c.ID.Client); !slices.Contains(there.clients, id) {
				return &planerr.PlaceError{Path: []string{"workload", item(i), "op"}, Err: there.missing(id)}
			}
			if c.Via != 0 && there.missing(c.Via) != nil {
				return &planerr.PlaceError{Path: []string{"workload", item(i), "via"}, Err: there.missing(c.Via)}
			}
		}
	}
	for _, q := range p.Quotas {
		if err := there.missing(sim.Client(q.Client)); err != nil {
			return &planerr.PlaceError{Path: []string{"workload"}, Err: err}
		}
	}
	there.later = later
	for i, o := range p.Overrides {
		if err := there.identity(o.ID); err != nil {
			return below(err, "overrides", item(i))
		}
	}
	if p.Reseed != nil {
		return below(there.identity(p.Reseed.After), "reseed", "after")
	}
	return nil
}

// CheckOperations says which listed operation the clients of a run cannot read, with its
// place, or nil. They read what vocabulary has; nil is the key-value store's.
func (p *Plan) CheckOperations(vocabulary ops.Vocabulary) error {
	if p.Workload == nil {
		return nil
	}
	if vocabulary == nil {
		vocabulary = ops.KV()
	}
	if len(vocabulary) == 0 {
		return &planerr.PlaceError{Path: []string{"workload"}, Err: errors.New("the clients of this scenario cannot take a list of operations; write workload: drawn, or omit workload")}
	}
	for i, c := range p.Workload.Calls {
		if op := c.Operation(); !vocabulary.Has(op) {
			return &planerr.PlaceError{Path: []string{"workload", item(i), op.Verb()}, Err: fmt.Errorf("%v: the clients of this scenario cannot %s; want one of %s",
				c.ID, op.Verb(), strings.Join(vocabulary.Verbs(), ", "))}
		}
	}
	return nil
}

// finder is a visitor that sees every node that a fault names.
type finder struct {
	aims
	look func(field string, ids ...sim.NodeID)
}

func (f *finder) Target(t *Target) { f.look("target", t.Nodes...); f.look("was", t.Was...) }

func (f *finder) Nodes(name string, ids *[]sim.NodeID) { f.look(name, *ids...) }

func (f *finder) Groups(name string, groups *[][]sim.NodeID) {
	for _, g := range *groups {
		f.look(name, g...)
	}
}
