package steps

import (
	"cmp"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"

	"distsim/sim"
)

// Kind says how the values of a field can be compared.
type Kind uint8

// Kinds of fields.
const (
	Number Kind = iota // ordered
	Flag               // 0 or 1
	Enum               // one of a few named values
	Text               // a hash; 0 for the empty string
	Node               // a sim.NodeID
)

// Absent is the value of a field that cannot be read, such as one behind a nil pointer.
const Absent = math.MinInt64

// Values are those of a node or a message, indexed like the fields of its Schema.
type Values []int64

// At returns one value, or Absent.
func (v Values) At(field int) int64 {
	if field >= len(v) {
		return Absent
	}
	return v[field]
}

// Field is a scalar that can be read from a node or a message.
type Field struct {
	Name string // as in Go: log.last, len(votes), data[…].version
	Kind Kind
	Type reflect.Type // nil unless it is a defined type
	View bool         // the node's View shows it

	Declared reflect.Type // of the scalar itself; nil for a length or a field of a View
	Key      reflect.Type // of the map that it is in, whose entry the step's message selects; nil: none

	first  int64 // the first value seen
	varies bool
	words  map[int64]string // of an Enum or Text, for as many values as an enumeration has
}

// Nesting is how many selectors the field's name has. That of a View counts as at most one.
func (f *Field) Nesting() int {
	n := strings.Count(f.Name, ".")
	if f.View {
		return min(n, 1)
	}
	return n
}

// enumerates reports whether the texts seen so far are a few names, such as roles.
func (f *Field) enumerates() bool {
	for _, word := range f.words {
		if strings.ContainsAny(word, "0123456789") {
			return false
		}
	}
	return len(f.words) > 1 && len(f.words) <= maxWords
}

// maxWords is how many values a text may have and still count as an enumeration.
const maxWords = 6

// Format prints a value of the field.
func (f *Field) Format(x int64) string {
	switch {
	case x == Absent:
		return "none"
	case f.Kind == Flag:
		return strconv.FormatBool(x != 0)
	case f.Kind == Node && x == 0:
		return "none"
	case f.Kind == Node:
		return sim.NodeID(x).String()
	case f.Kind == Text && x == 0:
		return `""`
	case f.Kind == Text:
		return "…"
	case f.words != nil:
		return cmp.Or(f.words[x], `""`)
	case f.Type == reflect.TypeFor[time.Duration]():
		return time.Duration(x).Round(time.Microsecond).String()
	case f.Kind == Enum:
		v := reflect.New(f.Type).Elem()
		if v.CanInt() {
			v.SetInt(x)
		} else {
			v.SetUint(uint64(x))
		}
		return sim.Summary(v.Interface())
	}
	return strconv.FormatInt(x, 10)
}

// Schema lists the fields of one type of node or message. It grows while its Recorder learns.
type Schema struct {
	Name   string // of the type, without its package
	Fields []*Field

	root    *place
	structs map[reflect.Type]bool // that places point to
	view    map[string]int        // the fields of a View, by name
	shown   []viewSlot            // in the order of the latest View, which rarely changes
	frozen  bool
}

type viewSlot struct {
	name  string
	field int // -1: none
}

// maxFields bounds a schema while it grows.
const maxFields = 400

func newSchema(t reflect.Type, name, prefix string) *Schema {
	s := &Schema{Name: name, structs: map[reflect.Type]bool{}, view: map[string]int{}}
	s.root = s.place(t, path{name: prefix})
	return s
}

// add returns the index of a new field, or -1 if there is no room.
func (s *Schema) add(f Field) int {
	if s.frozen || len(s.Fields) >= maxFields {
		return -1
	}
	f.first = Absent
	s.Fields = append(s.Fields, &f)
	return len(s.Fields) - 1
}

// learn notes which fields vary.
func (s *Schema) learn(values Values) {
	for i, x := range values {
		switch f := s.Fields[i]; {
		case x == Absent:
		case f.first == Absent:
			f.first = x
		case f.first != x:
			f.varies = true
		}
	}
}

// freeze ends the growth. It drops the fields that are shared between runs or that a View repeats, and
// with onlyVarying those that had a single value, such as a configuration.
func (s *Schema) freeze(onlyVarying bool) {
	keep := make([]bool, len(s.Fields))
	s.root.each(func(p *place) {
		if p.field >= 0 {
			_, shown := s.view[s.Fields[p.field].Name]
			keep[p.field] = !shown
		}
	})
	index, kept := make([]int, len(s.Fields)), []*Field(nil)
	for i, f := range s.Fields {
		index[i] = -1
		if (keep[i] || f.View) && (f.varies || !onlyVarying) {
			index[i], kept = len(kept), append(kept, f)
		}
		if f.Kind == Text && f.enumerates() {
			f.Kind = Enum
		}
	}
	s.root.each(func(p *place) { // a View's field takes the type of the field that it shows
		if p.field >= 0 && !keep[p.field] {
			f := s.Fields[p.field]
			if shown := s.Fields[s.view[f.Name]]; shown.Kind == Number && f.Kind == Number {
				shown.Type = f.Type
			}
		}
	})
	s.root = s.root.renumber(index)
	for name, i := range s.view {
		s.view[name] = index[i]
	}
	s.Fields, s.shown, s.frozen = kept, nil, true
}

// readView stores the fields of a View.
func (s *Schema) readView(v *sim.View, out Values) Values {
	for i := range v.Fields {
		shown := &v.Fields[i]
		if i == len(s.shown) {
			s.shown = append(s.shown, viewSlot{shown.Name, s.viewField(shown)})
		} else if s.shown[i].name != shown.Name {
			s.shown[i] = viewSlot{shown.Name, s.viewField(shown)}
		}
		field := s.shown[i].field
		if field < 0 {
			continue
		}
		x := shown.Int
		if f := s.Fields[field]; f.words != nil {
			x = f.word(shown.Text)
		}
		out = set(out, field, x)
	}
	return out
}

// viewField finds or adds the field of a View. Its kind shows in how the value 1 prints.
func (s *Schema) viewField(shown *sim.Field) int {
	if i, ok := s.view[shown.Name]; ok {
		return i
	}
	sample, f := *shown, Field{Name: shown.Name, View: true}
	sample.Int, sample.Text = 1, ""
	switch sample.Value() {
	case "1":
	case "true":
		f.Kind = Flag
	case "":
		f.Kind, f.words = Text, map[int64]string{}
	default:
		f.Kind = Node
	}
	i := s.add(f)
	if i >= 0 {
		s.view[shown.Name] = i
	}
	return i
}

// word returns the value of a text, and remembers the text if the field may be an enumeration.
func (f *Field) word(text string) int64 {
	x := hash(text)
	if f.Kind == Enum || len(f.words) <= maxWords {
		if _, known := f.words[x]; !known {
			f.words[x] = strings.Clone(text)
		}
	}
	return x
}

// hash is 0 for the empty string, and positive otherwise. Only the ends of a long string count.
func hash(text string) int64 {
	const end = 32
	h := uint64(len(text))
	for i := 0; i < len(text); i++ {
		if i == end {
			i = max(i, len(text)-end)
		}
		h = (h ^ uint64(text[i])) * 0x100000001b3
	}
	return int64(h >> 1)
}

// set stores a value, and extends the list if the schema has grown.
func set(v Values, field int, x int64) Values {
	for len(v) <= field {
		v = append(v, Absent)
	}
	v[field] = x
	return v
}
