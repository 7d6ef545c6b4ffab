package oracle

import (
	"cmp"
	"math"
	"reflect"
	"slices"
	"strings"

	"distsim/internal/self"
	"distsim/sim"
)

// digest hashes values with everything that they point to. It stops at functions and at the simulator.
type digest struct {
	sum    uint64
	fields []string // to leave out
	seen   map[pointer]bool
}

type pointer struct {
	to      reflect.Type
	address uintptr
}

var opaque = []reflect.Type{reflect.TypeFor[*sim.Env](), reflect.TypeFor[*sim.World](), reflect.TypeFor[*sim.Proc]()}

func newDigest(fields []string) *digest { return &digest{fields: fields, seen: map[pointer]bool{}} }

func (d *digest) word(x uint64) {
	d.sum = (d.sum ^ x + 1) * 0x9e3779b97f4a7c15
	d.sum ^= d.sum >> 29
}

func text[T string | []byte](d *digest, s T) {
	d.word(uint64(len(s)))
	for i := range len(s) {
		d.word(uint64(s[i]))
	}
}

// add hashes values by themselves: whether they share memory with others does not count.
func (d *digest) add(values ...any) { d.word(d.apart(reflect.ValueOf(values))) }

func (d *digest) apart(values ...reflect.Value) uint64 {
	other := newDigest(d.fields)
	for _, v := range values {
		other.value(v)
	}
	return other.sum
}

func (d *digest) value(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		d.flag(v.Bool())
	case reflect.String:
		text(d, v.String())
	case reflect.Float32, reflect.Float64:
		d.word(math.Float64bits(v.Float()))
	case reflect.Interface:
		if d.flag(v.IsNil()); !v.IsNil() {
			text(d, v.Elem().Type().String())
			d.value(v.Elem())
		}
	case reflect.Pointer:
		at := pointer{v.Type(), v.Pointer()}
		if d.flag(v.IsNil()); !v.IsNil() && !d.seen[at] && !slices.Contains(opaque, at.to) {
			d.seen[at] = true
			d.value(v.Elem())
		}
	case reflect.Func:
		d.flag(v.IsNil())
	case reflect.Slice, reflect.Array:
		d.elements(v)
	case reflect.Map:
		d.entries(v)
	case reflect.Struct:
		for i := range v.NumField() {
			if !d.leavesOut(v.Type(), i) {
				d.value(v.Field(i))
			}
		}
	default:
		d.word(integer(v))
	}
}

func (d *digest) flag(set bool) {
	if d.word(0); set {
		d.word(1)
	}
}

// integer is the value of any integer, and 0 for other kinds.
func integer(v reflect.Value) uint64 {
	switch {
	case v.CanInt():
		return uint64(v.Int())
	case v.CanUint():
		return v.Uint()
	}
	return 0
}

func (d *digest) elements(v reflect.Value) {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		text(d, v.Bytes())
		return
	}
	d.word(uint64(v.Len()))
	for i := range v.Len() {
		d.value(v.Index(i))
	}
}

// entries hashes a map in the order of the digests of its keys.
func (d *digest) entries(v reflect.Value) {
	type entry struct {
		key   uint64
		value reflect.Value
	}
	var all []entry
	for key, value := range v.Seq2() {
		all = append(all, entry{d.apart(key), value})
	}
	slices.SortFunc(all, func(a, b entry) int { return cmp.Compare(a.key, b.key) })
	d.word(uint64(len(all)))
	for _, e := range all {
		d.word(e.key)
		d.value(e.value)
	}
}

func (d *digest) leavesOut(t reflect.Type, field int) bool {
	return len(d.fields) > 0 && slices.Contains(d.fields, strings.TrimPrefix(t.PkgPath(), self.Prefix)+"."+t.Name()+"."+t.Field(field).Name)
}
