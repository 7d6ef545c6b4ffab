package sim

import (
	"cmp"
	"fmt"
	"reflect" //simlint:allow reflect prints payloads; the text does not depend on addresses
	"slices"
	"strconv"
)

// Summary describes a message: with its Summary method if it has one, otherwise field by field
// like %+v. Unlike %+v it uses the String methods of unexported fields too, follows pointers,
// and prints no addresses. It leaves out fields with the tag sim:"-".
func Summary(m Message) string { return new(printer).summary(m) }

// fullSummary is Summary with the hidden fields, for text that must tell values apart.
func fullSummary(m Message) string { return (&printer{showHidden: true}).summary(m) }

func (p *printer) summary(m Message) (text string) {
	s, ok := m.(Summarizer)
	if !ok {
		p.value(reflect.ValueOf(m), 0)
		return string(p.text)
	}
	defer func() { // a run must be the same with and without records
		if r := recover(); r != nil {
			text = fmt.Sprintf("(Summary panicked: %v)", r)
		}
	}()
	return s.Summary()
}

// Limits for messages that are cyclic or refer to a large graph.
const (
	maxPrintDepth    = 16
	maxPrintPointers = 256
)

// printer writes a message field by field.
type printer struct {
	text       []byte
	pointers   int  // followed so far
	showHidden bool // fields with the tag sim:"-"
}

func (p *printer) write(s string) { p.text = append(p.text, s...) }

func (p *printer) value(v reflect.Value, depth int) {
	switch {
	case !v.IsValid():
		p.write("<nil>")
	case depth > maxPrintDepth:
		p.write("…")
	case printsItself(v.Type()):
		p.text = fmt.Appendf(p.text, "%+v", v.Interface())
	default:
		p.content(v, depth)
	}
}

func printsItself(t reflect.Type) bool {
	if t.Kind() == reflect.Interface || t.NumMethod() == 0 {
		return false
	}
	return t.Implements(reflect.TypeFor[fmt.Stringer]()) || t.Implements(reflect.TypeFor[error]()) || t.Implements(reflect.TypeFor[fmt.Formatter]())
}

func (p *printer) content(v reflect.Value, depth int) {
	switch v.Kind() {
	case reflect.Interface:
		p.value(v.Elem(), depth)
	case reflect.Pointer:
		p.pointer(v, depth)
	case reflect.Struct:
		p.fields(v, depth+1)
	case reflect.Slice, reflect.Array:
		p.elements(v, depth+1)
	case reflect.Map:
		p.entries(v, depth+1)
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		if v.IsNil() {
			p.write("<nil>")
		} else {
			p.write(v.Kind().String())
		}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		p.text = strconv.AppendInt(p.text, v.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		p.text = strconv.AppendUint(p.text, v.Uint(), 10)
	default:
		p.text = fmt.Append(p.text, v.Interface())
	}
}

// handles are the simulator's own objects. Following one would print the whole world.
var handles = []reflect.Type{reflect.TypeFor[*Env](), reflect.TypeFor[*Proc](), reflect.TypeFor[*World](),
	reflect.TypeFor[*File](), reflect.TypeFor[*Operation]()}

func (p *printer) pointer(v reflect.Value, depth int) {
	p.pointers++
	switch {
	case v.IsNil():
		p.write("<nil>")
	case slices.Contains(handles, v.Type()):
		p.write(v.Type().Elem().String())
	case p.pointers > maxPrintPointers:
		p.write("…")
	default:
		p.value(v.Elem(), depth)
	}
}

func (p *printer) fields(v reflect.Value, depth int) {
	t := v.Type()
	if !v.CanAddr() { // unexported fields are read through their addresses
		addressable := reflect.New(t).Elem()
		addressable.Set(v)
		v = addressable
	}
	p.write("{")
	start := len(p.text)
	for i := range v.NumField() {
		declared := t.Field(i)
		if !p.showHidden && declared.Tag.Get("sim") == "-" {
			continue
		}
		if len(p.text) > start {
			p.write(" ")
		}
		f := v.Field(i)
		if !f.CanInterface() {
			f = reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem() //simlint:allow pointer reads the field; the address is not used
		}
		p.write(declared.Name)
		p.write(":")
		p.value(f, depth)
	}
	p.write("}")
}

func (p *printer) elements(v reflect.Value, depth int) {
	p.write("[")
	for i := range v.Len() {
		if i > 0 {
			p.write(" ")
		}
		p.value(v.Index(i), depth)
	}
	p.write("]")
}

// entries writes a map in the order of its keys: numbers by value, others by their text.
func (p *printer) entries(v reflect.Value, depth int) {
	type entry struct {
		signed   int64
		unsigned uint64
		key      string
		value    reflect.Value
	}
	var all []entry
	for it := v.MapRange(); it.Next(); { //simlint:allow maprange sorted below
		var key printer
		k := it.Key()
		key.value(k, depth)
		e := entry{key: string(key.text), value: it.Value()}
		if k.CanInt() {
			e.signed = k.Int()
		} else if k.CanUint() {
			e.unsigned = k.Uint()
		}
		all = append(all, e)
	}
	slices.SortFunc(all, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.signed, b.signed), cmp.Compare(a.unsigned, b.unsigned), cmp.Compare(a.key, b.key))
	})
	p.write("map[")
	for i, e := range all {
		if i > 0 {
			p.write(" ")
		}
		p.write(e.key + ":")
		p.value(e.value, depth)
	}
	p.write("]")
}
