// Package values reads, for chosen steps of a run, the messages and the changes of the nodes' fields. It uses
// reflection, so it sees unexported fields and what a View omits, but not the variables of a Proc.
// Its request and its result are plain data, so a [Reader] also works for a run in another process.
package values

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/steps"
	"distsim/internal/self"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A Request names steps by their records, in order.
type Request struct {
	Steps  []uint64
	States []uint64 // those of Steps after which the node's whole state is wanted
}

// A Result is what has been read.
type Result struct {
	Steps         map[uint64]Step
	Latency, Sync time.Duration // the longest without a fault
	Partial       bool          // the nodes were too large to be read whole
	Custom        bool          // some server is not of a built-in protocol
}

// A Step is one call of a handler.
type Step struct {
	Got     string   // the fields of the message or the timer's key
	Sent    []string // likewise, of each message that it sent
	Changes []Change // of a restart: from before the crash
	State   []Change // each field as if it had been added
	Timers  []string // that are set, with State

	Slept   bool // the node is a Proc that was in Sleep
	Calling bool // or in Call
	NoReply bool // and is still in that call after the step
}

// A Reader is a sim.Observer.
type Reader struct {
	Request
	Result Result

	world  *sim.World
	latest sim.Core // of the record that begins the running step
	nodes  map[sim.NodeID]*node
	spent  int // values copied

	seq  uint64 // of the running step; 0: it is not wanted
	step Step

	handler sim.Node // of that step
	call    uint64   // for which it was waiting; 0: none
}

// node is an incarnation.
type node struct {
	parts []sim.Node // the handlers that have run, the root first
	state *value     // when it was last read, also in an earlier incarnation
	stale bool       // it has taken a step since
}

// budget is how many values the steps of a run may copy: about a second's work.
const budget = 1_500_000

// Start prepares for a run in a world, given its configuration without faults.
func (r *Reader) Start(w *sim.World, cfg *sim.Config) {
	*r = Reader{Request: r.Request, world: w, nodes: map[sim.NodeID]*node{}}
	r.Result = Result{Steps: map[uint64]Step{}, Latency: cfg.Net.Latency.Max(), Sync: cfg.Disk.Sync.Max()}
}

// Record implements sim.Observer.
func (r *Reader) Record(seq uint64, c *sim.Core) {
	switch c.Kind {
	case sim.KindBoot, sim.KindTimer, sim.KindDeliver:
		r.latest = *c
	case sim.KindCrash:
		if n := r.nodes[c.Node]; n != nil && n.stale && has(r.Steps, seq) {
			r.read(n)
		}
	}
}

func has(records []uint64, seq uint64) bool {
	_, found := slices.BinarySearch(records, seq)
	return found
}

// BeginStep implements sim.Observer.
func (r *Reader) BeginStep(seq uint64, handler sim.Node, m sim.Message) bool {
	n := cmp.Or(r.nodes[r.latest.Node], &node{})
	r.nodes[r.latest.Node] = n
	boots := r.latest.Kind == sim.KindBoot
	if boots {
		n.parts = []sim.Node{handler}
	} else if reflect.TypeOf(handler).Kind() == reflect.Pointer && !slices.Contains(n.parts, handler) {
		n.parts = append(n.parts, handler)
	}
	r.Result.Custom = r.Result.Custom || r.latest.Node.IsServer() && !isBuiltIn(reflect.TypeOf(handler))
	r.seq = 0
	switch {
	case !has(r.Steps, seq):
		n.stale = true
		return true
	case r.spent > budget && !has(r.States, seq):
		n.stale, r.Result.Partial = true, true
		return true
	case !boots:
		r.read(n) // another node may have changed what they share
	case n.stale:
		n.state = nil
	}
	r.seq, r.step = seq, Step{Got: payload(m)}
	r.handler, r.call = handler, 0
	if !boots {
		r.call, r.step.Slept = r.world.Internals().Waiting(handler)
		r.step.Calling = r.call != 0
	}
	r.Result.Steps[seq] = r.step // in case it panics
	return true
}

func isBuiltIn(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	pkg, own := strings.CutPrefix(t.PkgPath(), self.Prefix)
	return own && (pkg == "sim" || strings.HasPrefix(pkg, "nodes") || strings.HasPrefix(pkg, "scenarios"))
}

// Send implements sim.Observer.
func (r *Reader) Send(_ sim.NodeID, m sim.Message, _ bool) {
	if r.seq != 0 {
		r.step.Sent = append(r.step.Sent, payload(m))
	}
}

// EndStep implements sim.Observer.
func (r *Reader) EndStep(completed bool) {
	if r.seq == 0 {
		return
	}
	if completed {
		r.compare(r.nodes[r.latest.Node])
	}
	if r.call != 0 {
		call, _ := r.world.Internals().Waiting(r.handler)
		r.step.NoReply = completed && call == r.call
	}
	r.Result.Steps[r.seq] = r.step
	r.seq = 0
}

// compare reads the node at the end of its step.
func (r *Reader) compare(n *node) {
	before := n.state
	r.read(n)
	if before != nil {
		r.step.Changes = diff("", before, n.state)
	}
	if r.latest.Kind == sim.KindBoot { // a part that has not run yet is unknown, not lost
		r.step.Changes = slices.DeleteFunc(r.step.Changes, func(c Change) bool { return c.To == "" && !strings.Contains(c.Field, "[") })
	}
	if !has(r.States, r.seq) {
		return
	}
	r.step.State = flatten("", n.state)
	for _, t := range r.world.Timers(r.latest.Node) {
		r.step.Timers = append(r.step.Timers, phrase.Bare(r.world.Trace().Names[t.Type].Name))
	}
}

// read copies a node, and those of its parts that its fields do not lead to.
func (r *Reader) read(n *node) {
	c := newCopier()
	n.state, n.stale = &value{shape: record}, false
	for i, handler := range n.parts {
		v := reflect.ValueOf(handler)
		if i > 0 && c.seen[pointer{v.Type(), v.UnsafePointer()}] > 0 {
			continue
		}
		switch part := c.twice(v); {
		case part == nil:
		case i == 0 && part.shape == record:
			n.state.parts = part.parts
		default:
			part.name = phrase.Bare(v.Type().String())
			for slices.ContainsFunc(n.state.parts, func(p *value) bool { return p.name == part.name }) {
				part.name += "'"
			}
			n.state.parts = append(n.state.parts, part)
		}
	}
	n.markViewed()
	r.spent += c.values
	r.Result.Partial = r.Result.Partial || c.cuts > 0
}

// markViewed sets value.viewed, so that such a record is shown field by field.
func (n *node) markViewed() {
	var view sim.View
	if viewer, ok := n.parts[0].(sim.Viewer); ok {
		viewer.View(&view)
	}
	for _, p := range n.state.parts {
		isNamesake := func(f sim.Field) bool { return strings.EqualFold(f.Name, p.name) }
		p.viewed = p.shape == record && !p.own && slices.ContainsFunc(view.Fields, isNamesake)
	}
}

// flatten lists the fields of a record, and enters those that are viewed or long records, or small tables.
func flatten(path string, v *value) (out []Change) {
	const fewEntries = 5
	for _, p := range v.parts {
		at := strings.TrimPrefix(path+"."+p.name, ".")
		if v.shape == table {
			at = path + "[" + p.name + "]"
		}
		if p.viewed || len(p.text) > oldRoom && v.shape == record && (p.shape == record || p.shape == table && len(p.parts) <= fewEntries) {
			out = append(out, flatten(at, p)...)
		} else {
			out = append(out, Change{Field: at, To: p.brief(oldRoom)})
		}
	}
	return out
}

// payload prints a message without its type. If it describes itself, the fields that this omits follow.
func payload(m sim.Message) string {
	v := cmp.Or(newCopier().twice(reflect.ValueOf(m)), &value{})
	if _, summarizes := m.(sim.Summarizer); !summarizes && m != nil && steps.IsProtobuf(reflect.TypeOf(m)) {
		return v.brief(newRoom)
	}
	v.name = wholeMessage
	switch m.(type) {
	case sim.Summarizer, fmt.Stringer:
	default:
		return v.brief(newRoom)
	}
	summary := sim.Summary(m)
	text := Shorten(summary, newRoom)
	v.parts = slices.DeleteFunc(v.parts, func(p *value) bool { return !p.omittedBy(summary) })
	if v.shape != record || len(v.parts) == 0 || isVocabulary(reflect.TypeOf(m)) {
		return text
	}
	v.describe(func(*value) bool { return true })
	return "{" + text + "; " + v.brief(newRoom)[1:]
}
