package steps

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"distsim/sim"
)

// place is a position in the values of a type, with the plan for reading it.
type place struct {
	kind   reflect.Kind
	typ    reflect.Type
	path   path
	index  int      // in the struct around it
	field  int      // takes the scalar, the length, or whether the pointer is set; -1: none
	inside []*place // a struct's fields; what a pointer, slice or map holds; the types seen in an interface

	// The first pointer or map seen here. If another run has it too, it belongs to the test, not to the node.
	sample    reflect.Value
	sampleRun int
	shared    bool
}

// path leads from a node or message to a place.
type path struct {
	name   string
	around []reflect.Type // the structs on the way
	key    reflect.Type   // of the map on the way, if there is one
}

// maxDepth is how many structs a path may pass through.
const maxDepth = 4

// enters reports whether the fields of a struct at the end of the path are read.
func (at path) enters(t reflect.Type) bool {
	return !Opaque(t) && len(at.around) < maxDepth && !slices.Contains(at.around, t)
}

// field extends the path to a field of that struct.
func (at path) field(t reflect.Type, f reflect.StructField) path {
	in := path{at.name, append(slices.Clip(at.around), t), at.key}
	if !f.Anonymous || f.Type.Kind() != reflect.Struct {
		in.name = strings.TrimPrefix(at.name+"."+f.Name, ".")
	}
	return in
}

var nodeType = reflect.TypeFor[sim.NodeID]()

// place plans how to read a type; nil if there is nothing to read.
func (s *Schema) place(t reflect.Type, at path) *place {
	p := &place{kind: t.Kind(), typ: t, path: at, field: -1}
	hold := func(t reflect.Type, at path) {
		if in := s.place(t, at); in != nil {
			p.inside = append(p.inside, in)
		}
	}
	switch t.Kind() {
	case reflect.Struct:
		if !at.enters(t) {
			return nil
		}
		s.structs[t] = true
		for _, f := range Fields(t) {
			if inner := s.place(f.Type, at.field(t, f)); inner != nil {
				inner.index, p.inside = f.Index[0], append(p.inside, inner)
			}
		}
	case reflect.Pointer:
		if t.Elem().Kind() != reflect.Struct || Opaque(t.Elem()) {
			return nil
		}
		if len(at.around) > 0 {
			p.field = s.add(Field{Name: at.name + " != nil", Kind: Flag, Key: at.key})
		}
		hold(t.Elem(), at)
	case reflect.Slice:
		p.field = s.add(Field{Name: "len(" + at.name + ")", Key: at.key})
		if e := t.Elem().Kind(); e == reflect.Struct || e == reflect.Pointer {
			hold(t.Elem(), path{at.name + "[last]", at.around, at.key})
		}
	case reflect.Map:
		p.field = s.add(Field{Name: "len(" + at.name + ")", Key: at.key})
		if e := t.Elem().Kind(); at.key == nil && e != reflect.Map {
			hold(t.Elem(), path{at.name + "[…]", at.around, t.Key()})
		}
	case reflect.Interface:
	default:
		f, ok := scalar(t)
		if !ok {
			return nil
		}
		f.Name, f.Declared, f.Key = at.name, t, at.key
		p.field = s.add(f)
	}
	return p
}

// scalar describes a type that fits one value.
func scalar(t reflect.Type) (f Field, ok bool) {
	if t.PkgPath() != "" {
		f.Type = t
	}
	_, prints := t.MethodByName("String")
	switch k := t.Kind(); {
	case t == nodeType:
		f.Kind = Node
	case k == reflect.Bool:
		f.Kind = Flag
	case k == reflect.String:
		f.Kind = Text
		if f.Type != nil {
			f.words = map[int64]string{}
		}
	case k < reflect.Int || k > reflect.Uint64:
		return f, false
	case t == reflect.TypeFor[time.Duration]():
	case f.Type != nil && (t.Size() == 1 || prints && k == reflect.Int):
		f.Kind = Enum
	}
	return f, true
}

// each visits the places that are not shared between runs.
func (p *place) each(visit func(*place)) {
	if p == nil || p.shared {
		return
	}
	visit(p)
	for _, in := range p.inside {
		in.each(visit)
	}
}

// renumber gives the fields new indices, and drops the places that are left without any.
func (p *place) renumber(index []int) *place {
	if p == nil || p.shared {
		return nil
	}
	if p.field >= 0 {
		p.field = index[p.field]
	}
	p.sample = reflect.Value{}
	p.inside = slices.DeleteFunc(p.inside, func(in *place) bool { return in.renumber(index) == nil })
	if p.field < 0 && len(p.inside) == 0 {
		return nil
	}
	return p
}

// reader reads one value.
type reader struct {
	schema *Schema
	run    int
	out    Values
	keys   *[]reflect.Value // candidates for looking up maps; a message's reader collects them
	node   bool             // it reads a node, not a message
}

func (r *reader) read(p *place, v reflect.Value) {
	var x int64
	switch p.kind {
	case reflect.Struct:
		r.key(v, p)
		for _, in := range p.inside {
			r.read(in, v.Field(in.index))
		}
		return
	case reflect.Interface:
		r.dynamic(p, v)
		return
	case reflect.Pointer:
		if !v.IsNil() && r.private(p, v) {
			x = 1
			for _, in := range p.inside {
				r.read(in, v.Elem())
			}
		}
	case reflect.Slice:
		if x = int64(v.Len()); x > 0 && len(p.inside) > 0 {
			r.read(p.inside[0], v.Index(int(x)-1))
		}
	case reflect.Map:
		if !v.IsNil() && r.private(p, v) {
			x = int64(v.Len())
			r.entry(p, v)
		}
	case reflect.Bool:
		if v.Bool() {
			x = 1
		}
	case reflect.String:
		r.key(v, p)
		if p.field >= 0 && r.schema.Fields[p.field].words != nil {
			x = r.schema.Fields[p.field].word(v.String())
		} else {
			x = hash(v.String())
		}
	default:
		r.key(v, p)
		if p.kind <= reflect.Int64 {
			x = v.Int()
		} else {
			x = int64(v.Uint())
		}
	}
	if p.field >= 0 {
		r.out = set(r.out, p.field, x)
	}
}

// key offers a part of a message as a key of the node's maps. Plain numbers are too ambiguous.
func (r *reader) key(v reflect.Value, p *place) {
	if r.keys != nil && !r.node && (p.kind == reflect.String || p.typ.PkgPath() != "") {
		*r.keys = append(*r.keys, v)
	}
}

// entry reads the entry of a map whose key is the first one of that type in the message, or the sender.
// Until a second run has shown that the map is the node's own, another goroutine might be writing it.
func (r *reader) entry(p *place, v reflect.Value) {
	if !r.node || len(p.inside) == 0 || !r.schema.frozen && p.sampleRun == r.run {
		return
	}
	for _, key := range *r.keys {
		if key.Type() == p.typ.Key() && key.Comparable() {
			if e := v.MapIndex(key); e.IsValid() {
				r.read(p.inside[0], e)
			}
			return
		}
	}
}

// private reports whether a pointer or map of a node may be read: no other run has had it.
func (r *reader) private(p *place, v reflect.Value) bool {
	switch {
	case r.schema.frozen || !r.node || len(p.path.around) == 0:
	case !p.sample.IsValid():
		p.sample, p.sampleRun = reflect.ValueOf(v.UnsafePointer()), r.run // keeps the address in use
	case p.sampleRun != r.run && p.sample.UnsafePointer() == v.UnsafePointer():
		p.shared = true
	}
	return !p.shared
}

// dynamic reads what an interface holds, unless the schema has that struct elsewhere.
func (r *reader) dynamic(p *place, v reflect.Value) {
	if v.IsNil() {
		return
	}
	v = v.Elem()
	t := v.Type()
	for _, in := range p.inside {
		if in.typ == t {
			r.read(in, v)
			return
		}
	}
	if r.schema.frozen || t.Kind() == reflect.Pointer && r.schema.structs[t.Elem()] || len(r.schema.Fields) >= maxFields {
		return
	}
	if in := r.schema.place(t, p.path); in != nil {
		p.inside = append(p.inside, in)
		r.read(in, v)
	}
}
