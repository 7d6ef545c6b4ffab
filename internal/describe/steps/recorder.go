// Package steps records what each step of a run received, changed and sent, for any protocol. It reads
// the nodes and messages by reflection, unexported fields included, so a node needs no View.
// It goes maxDepth structs deep. Of a slice it reads the length and the last element, and of a map the length and
// the entry that the message or its sender selects. The variables of a Proc, and what all runs share, are not read.
//
// A [Recorder] first learns from a few runs which fields there are and which of them vary. After
// [Recorder.Freeze] it reads only those, and the values of all runs can be compared. A [Watcher] prints the fields of one run.
package steps

import (
	"reflect"
	"slices"
	"strings"

	"distsim/sim"
)

// Step is one call of a node's handler.
type Step struct {
	sim.Core        // of the record that begins it
	Record   uint64 // the number of that record
	Origin   *Step  // that sent the message or set the timer; nil if none was recorded

	State         *Schema
	Owner         uintptr // identifies whose state it is, on a machine with several handlers
	Before, After Values  // After is Before if the step did not complete
	Got           Message
	Sent          []Message // the first of each type

	Wrote, Synced bool
	Unsynced      bool // it wrote, and the machine crashed before any later sync was complete
}

// Message is a message, a timer's key or a boot.
type Message struct {
	Schema *Schema
	Values Values
	Held   bool // it waited for a sync
}

// Options select what a run records.
type Options struct {
	Until sim.Time // later steps are not recorded; negative: none is
	Skip  uint64   // the record of a step that the node does not get to handle; 0: none
}

// Recorder is a sim.Observer for one run at a time.
type Recorder struct {
	nodes    map[reflect.Type]*Schema
	messages map[messageType]*Schema
	frozen   bool
	run      int

	o        Options
	steps    []*Step // of this run; those beyond its length are kept for reuse
	stepOf   []*Step // by record: the step that it begins or belongs to
	latest   sim.Core
	machines map[sim.NodeID]*machine
	running  *Step
	subject  sim.Node // whose state the running step reads
	keys     []reflect.Value
	view     sim.View
}

type messageType struct {
	typ  reflect.Type
	name string // if the value names itself
}

// machine is what the recorder knows of the running incarnation of a machine.
type machine struct {
	root     sim.Node
	last     *Step   // its latest step
	unsynced []*Step // that have written since the last sync was issued
	syncing  [][]*Step
}

// NewRecorder returns a recorder that has learned nothing yet.
func NewRecorder() *Recorder {
	return &Recorder{nodes: map[reflect.Type]*Schema{}, messages: map[messageType]*Schema{}, machines: map[sim.NodeID]*machine{}}
}

// Start prepares for a run. The steps of the previous one become invalid, unless they were kept.
func (r *Recorder) Start(o Options) {
	r.o, r.steps, r.stepOf, r.running = o, r.steps[:0], append(r.stepOf[:0], nil), nil
	r.run++
	clear(r.machines)
}

// Steps ends the run, and returns its steps in order.
func (r *Recorder) Steps() []*Step {
	r.EndStep(false) // after a panic
	return r.steps
}

// StepOf returns the step of the latest run that a record belongs to or results from; nil if there is none.
func (r *Recorder) StepOf(record uint64) *Step {
	if record >= uint64(len(r.stepOf)) {
		return nil
	}
	return r.stepOf[record]
}

// Keep makes the steps of the latest run stay valid.
func (r *Recorder) Keep() { r.steps = nil }

// Freeze ends the learning. Steps that were recorded before it do not fit the schemas any more.
func (r *Recorder) Freeze() {
	for _, s := range r.nodes {
		s.freeze(true)
	}
	for _, s := range r.messages {
		s.freeze(false)
	}
	r.frozen = true
}

// Record implements sim.Observer.
func (r *Recorder) Record(_ uint64, c *sim.Core) {
	if c.At > r.o.Until {
		return
	}
	cause := r.StepOf(c.Cause)
	r.stepOf = append(r.stepOf, cause)
	switch c.Kind {
	case sim.KindBoot, sim.KindTimer, sim.KindDeliver:
		r.latest = *c
	case sim.KindWrite, sim.KindSync, sim.KindSynced, sim.KindCrash:
		if m := r.machines[c.Node]; m != nil {
			m.disk(c.Kind, cause)
		}
	}
}

// disk follows the writes of a machine until they are synced.
func (m *machine) disk(kind sim.Kind, by *Step) {
	switch {
	case kind == sim.KindWrite && by != nil:
		by.Wrote, m.unsynced = true, append(m.unsynced, by)
	case kind == sim.KindSync:
		m.syncing, m.unsynced = append(m.syncing, m.unsynced), nil
		if by != nil {
			by.Synced = true
		}
	case kind == sim.KindSynced && len(m.syncing) > 0:
		m.syncing = m.syncing[1:]
	case kind == sim.KindCrash:
		for _, s := range slices.Concat(append(m.syncing, m.unsynced)...) {
			s.Unsynced = true
		}
	}
}

// BeginStep implements sim.Observer.
func (r *Recorder) BeginStep(seq uint64, n sim.Node, msg sim.Message) bool {
	if seq == r.o.Skip {
		return false
	}
	if seq >= uint64(len(r.stepOf)) {
		return true
	}
	s := r.next()
	s.Core, s.Record, s.Origin = r.latest, seq, r.stepOf[seq]
	if s.Kind == sim.KindBoot {
		s.Origin, r.machines[s.Node] = nil, &machine{root: n}
	}
	r.stepOf[seq], r.running, r.keys = s, s, r.keys[:0]
	s.Got = r.message(msg, s.Got.Values, &r.keys)
	if s.Kind == sim.KindDeliver {
		r.keys = append(r.keys, reflect.ValueOf(&s.Peer).Elem())
	}
	m := r.machines[s.Node]
	r.subject, s.State = m.root, r.schemaOf(m.root)
	if t := reflect.TypeOf(n); t.Kind() == reflect.Pointer && t != reflect.TypeOf(m.root) && !s.State.structs[t.Elem()] && !Opaque(t.Elem()) {
		r.subject, s.State, s.Owner = n, r.schemaOf(n), reflect.ValueOf(n).Pointer() // the root's fields do not lead to this part
	}
	if s.Before = r.state(s, s.Before); s.Kind != sim.KindBoot {
		s.Before = r.viewBefore(s, m.last)
	}
	m.last = s
	return true
}

// next returns an empty step, in the memory of an earlier run if there is any.
func (r *Recorder) next() *Step {
	n := len(r.steps)
	if r.steps = slices.Grow(r.steps, 1)[:n+1]; r.steps[n] == nil {
		r.steps[n] = &Step{}
	}
	s := r.steps[n]
	*s = Step{Before: s.Before, After: s.After, Got: s.Got, Sent: s.Sent[:0]}
	return s
}

// viewBefore adds the View to the state before a step. That is the View after the machine's last step.
func (r *Recorder) viewBefore(s, last *Step) Values {
	if last.State != s.State || last.Owner != s.Owner {
		return r.withView(s, s.Before)
	}
	out := s.Before
	for i, f := range s.State.Fields {
		if f.View {
			out = set(out, i, last.After.At(i))
		}
	}
	return out
}

// Send implements sim.Observer.
func (r *Recorder) Send(_ sim.NodeID, msg sim.Message, held bool) {
	s := r.running
	if s == nil {
		return
	}
	schema := r.messageSchema(msg)
	if slices.ContainsFunc(s.Sent, func(m Message) bool { return m.Schema == schema }) {
		return
	}
	n := len(s.Sent)
	s.Sent = slices.Grow(s.Sent, 1)[:n+1]
	s.Sent[n] = r.message(msg, s.Sent[n].Values, nil)
	s.Sent[n].Held = held
}

// EndStep implements sim.Observer.
func (r *Recorder) EndStep(completed bool) {
	s := r.running
	if s == nil {
		return
	}
	r.running = nil
	if !completed {
		s.After = append(s.After[:0], s.Before...)
		return
	}
	if s.After = r.withView(s, r.state(s, s.After)); !r.frozen {
		s.State.learn(s.After)
	}
}

// state reads the fields of the running step's node into a buffer.
func (r *Recorder) state(s *Step, buffer Values) Values {
	return r.read(reader{schema: s.State, run: r.run, keys: &r.keys, node: true}, r.subject, buffer)
}

func (r *Recorder) withView(s *Step, values Values) Values {
	v, ok := r.subject.(sim.Viewer)
	if !ok {
		return values
	}
	r.view.Fields = r.view.Fields[:0]
	v.View(&r.view)
	return s.State.readView(&r.view, values)
}

func (r *Recorder) message(msg sim.Message, buffer Values, keys *[]reflect.Value) Message {
	schema := r.messageSchema(msg)
	return Message{Schema: schema, Values: r.read(reader{schema: schema, keys: keys}, msg, buffer)}
}

func (r *Recorder) read(in reader, value any, buffer Values) Values {
	in.out = slices.Grow(buffer[:0], len(in.schema.Fields))[:len(in.schema.Fields)]
	for i := range in.out {
		in.out[i] = Absent
	}
	if in.schema.root != nil {
		in.read(in.schema.root, reflect.ValueOf(value))
	}
	return in.out
}

func (r *Recorder) schemaOf(n sim.Node) *Schema {
	t := reflect.TypeOf(n)
	s := r.nodes[t]
	if s == nil {
		s = r.newSchema(t, shortName(t.String()), "")
		r.nodes[t] = s
	}
	return s
}

func (r *Recorder) messageSchema(msg sim.Message) *Schema {
	key := messageType{typ: reflect.TypeOf(msg)}
	if named, ok := msg.(sim.Named); ok {
		key.name = named.TypeName()
	}
	s := r.messages[key]
	if s != nil {
		return s
	}
	switch {
	case key.typ == nil:
		s = &Schema{Name: "nil"}
	case key.name != "":
		s = r.newSchema(key.typ, shortName(key.name), shortName(key.name))
	default:
		s = r.newSchema(key.typ, shortName(key.typ.String()), shortName(key.typ.String()))
	}
	r.messages[key] = s
	return s
}

// newSchema makes one for a type. A type that first appears after Freeze has the fields that its declaration shows.
func (r *Recorder) newSchema(t reflect.Type, name, prefix string) *Schema {
	if r.frozen && prefix == "" { // nothing is known about what such a node shares
		return &Schema{Name: name, frozen: true}
	}
	s := newSchema(t, name, prefix)
	s.frozen = r.frozen
	return s
}

// shortName is the name of a type without its package, type arguments and pointer.
func shortName(name string) string {
	if i := strings.IndexByte(name, '['); i > 0 {
		name = name[:i]
	}
	return strings.TrimLeft(name[strings.LastIndexByte(name, '.')+1:], "*")
}
