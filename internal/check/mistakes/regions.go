package mistakes

import (
	"hash/maphash"
	"iter"
	"math"
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"sync"

	"distsim/internal/check/mistakes/source"
)

// A span is where memory lies. That of a map has the size 1.
type span struct{ at, size uintptr }

func (s span) covers(other span) bool { return s.at <= other.at && other.at+other.size <= s.at+s.size }

// A field names memory by the nearest struct on the way to it.
type field struct {
	owner reflect.Type
	index int // negative: there is no struct, and owner is the type of the whole
}

func (f field) String() string {
	if f.index < 0 {
		return f.owner.String()
	}
	return f.owner.String() + "." + f.owner.Field(f.index).Name
}

// A region is memory that can be shared: a map, the elements of a slice, or what a pointer refers to, field by field.
type region struct {
	span
	field field
	value reflect.Value // keeps the address from being reused
	whole bool          // value is a map or a slice, and the region is its content

	pointed bool  // it lies behind a pointer
	guarded bool  // see walker
	mutex   mutex // of the nearest struct that has one, or nil
}

// mostValues bounds a walk, and the elements that a digest covers.
const mostValues = 1024

type walker struct {
	regions  []region
	seen     map[span]bool
	left     int
	mutex    mutex // that is held
	pointers int   // on the way to the current value
	guarded  bool  // another goroutine may be changing maps, so only their lengths are read
}

// regionsOf lists the memory that a value refers to.
func regionsOf(x any, guarded bool) []region {
	w := walker{left: mostValues, guarded: guarded}
	w.walk(reflect.ValueOf(x), field{reflect.TypeOf(x), -1})
	return w.regions
}

func (w *walker) walk(v reflect.Value, f field) {
	if w.left <= 0 || !v.IsValid() || !traitsOf(v.Type()).refers {
		return
	}
	w.left--
	switch v.Kind() {
	case reflect.Interface:
		w.walk(v.Elem(), f)
	case reflect.Pointer:
		if !v.IsNil() {
			w.pointers++
			w.pointee(v.Elem(), f)
			w.pointers--
		}
	case reflect.Struct:
		for i := range w.fieldsOf(v) {
			w.walk(v.Field(i), field{v.Type(), i})
		}
	case reflect.Array:
		w.elements(v, f)
	case reflect.Slice:
		v = v.Slice(0, v.Len()) // no longer follows its variable
		if w.add(region{span: span{v.Pointer(), uintptr(v.Len()) * v.Type().Elem().Size()}, field: f, value: v, whole: true}) {
			w.elements(v, f)
		}
	case reflect.Map:
		v = v.Convert(v.Type()) // likewise
		if w.add(region{span: span{v.Pointer(), 1}, field: f, value: v, whole: true}) && !w.guarded && traitsOf(v.Type().Elem()).refers {
			for it := v.MapRange(); w.left > 0 && it.Next(); {
				w.walk(it.Value(), f)
			}
		}
	}
}

// fieldsOf yields the fields of a struct that are looked at. If it has a mutex, that must be free, and is held meanwhile.
func (w *walker) fieldsOf(v reflect.Value) iter.Seq[int] {
	return func(yield func(int) bool) {
		t := traitsOf(v.Type())
		if t.opaque {
			return
		}
		if t.locked {
			outer, m := w.mutex, mutexOf(v)
			if m == nil || !m.TryLock() {
				return
			}
			w.mutex = m
			defer m.Unlock()
			defer func() { w.mutex = outer }()
		}
		slices.Values(t.fields)(yield)
	}
}

type mutex interface {
	TryLock() bool
	Unlock()
}

// mutexOf is that of a struct; nil if it is out of reach, or if there are several.
func mutexOf(v reflect.Value) (m mutex) {
	for i := range v.NumField() {
		if !strings.HasSuffix(v.Field(i).Type().String(), "Mutex") {
			continue
		}
		f := reflect.Indirect(v.Field(i))
		if m != nil || !f.CanAddr() || f.Type().PkgPath() != "sync" {
			return nil
		}
		m = reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Interface().(mutex)
	}
	return m
}

func (w *walker) pointee(v reflect.Value, f field) {
	if v.Kind() == reflect.Struct {
		for i := range w.fieldsOf(v) {
			w.pointee(v.Field(i), field{v.Type(), i})
		}
	} else if w.add(region{span: span{v.UnsafeAddr(), v.Type().Size()}, field: f, value: v}) {
		w.walk(v, f)
	}
}

func (w *walker) elements(v reflect.Value, f field) {
	if !traitsOf(v.Type().Elem()).refers {
		return
	}
	for i := range min(v.Len(), w.left) {
		w.walk(v.Index(i), f)
	}
}

// add reports whether a region is new.
func (w *walker) add(r region) bool {
	if r.at == 0 || r.size == 0 || w.seen[r.span] {
		return false
	}
	if w.seen == nil {
		w.seen = map[span]bool{}
	}
	w.seen[r.span] = true
	r.pointed, r.guarded, r.mutex = w.pointers > 0, w.guarded, w.mutex
	w.regions = append(w.regions, r)
	return true
}

// digest hashes the content of a region. References count by their addresses. It is 0 while another holds its mutex.
func (r region) digest() uint64 {
	if r.mutex != nil {
		if !r.mutex.TryLock() {
			return 0
		}
		defer r.mutex.Unlock()
	}
	return mix(r.content(), 0) | 1
}

func (r region) content() (sum uint64) {
	switch v := r.value; {
	case !r.whole:
		return digest(v)
	case v.Kind() == reflect.Slice:
		return digestElements(v)
	case v.Len() <= mostValues && !r.guarded:
		for it := v.MapRange(); it.Next(); {
			sum += mix(digest(it.Key()), digest(it.Value()))
		}
	}
	return mix(sum, uint64(r.value.Len()))
}

var hashSeed = maphash.MakeSeed()

func mix(a, b uint64) uint64 {
	const odd = 0x9e3779b97f4a7c15
	hi, lo := bits.Mul64((a+1)*odd^b, odd)
	return hi ^ lo
}

func digest(v reflect.Value) (sum uint64) {
	switch {
	case v.CanInt():
		return uint64(v.Int())
	case v.CanUint():
		return v.Uint()
	case v.CanFloat():
		return math.Float64bits(v.Float())
	}
	switch v.Kind() {
	case reflect.Bool:
		return maphash.Comparable(hashSeed, v.Bool())
	case reflect.String:
		return maphash.String(hashSeed, v.String())
	case reflect.Pointer, reflect.Map:
		return uint64(v.Pointer())
	case reflect.Slice:
		return mix(uint64(v.Pointer()), uint64(v.Len()))
	case reflect.Interface:
		return digest(v.Elem())
	case reflect.Array:
		return digestElements(v)
	case reflect.Struct:
		if t := traitsOf(v.Type()); t.opaque || t.locked {
			return 0
		}
		for _, i := range traitsOf(v.Type()).fields {
			sum = mix(sum, digest(v.Field(i)))
		}
	}
	return sum
}

func digestElements(v reflect.Value) (sum uint64) {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		return maphash.Bytes(hashSeed, v.Bytes())
	}
	for i := range min(v.Len(), mostValues) {
		sum = mix(sum, digest(v.Index(i)))
	}
	return sum
}

// traits are those of a type.
type traits struct {
	local  bool // it is declared in the module under test
	opaque bool // it is a library's struct with private fields, which may be caches or belong to other goroutines
	locked bool // it is a struct with a mutex
	refers bool // its values may refer to regions

	fields []int // of a struct, without those that are tagged as shared on purpose
}

var knownTraits sync.Map // by reflect.Type

func traitsOf(t reflect.Type) traits {
	if known, ok := knownTraits.Load(t); ok {
		return known.(traits)
	}
	x := traits{local: t.PkgPath() == "main" || source.IsLocal(t.PkgPath())}
	switch t.Kind() {
	case reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map:
		x.refers = true
	case reflect.Array:
		x.refers = traitsOf(t.Elem()).refers
	case reflect.Struct:
		readable := x.local || t.PkgPath() == "" || t.PkgPath() == "bytes" || t.PkgPath() == "container/list"
		for f := range t.Fields() {
			x.opaque = x.opaque || !readable && !f.IsExported() || strings.HasPrefix(f.Type.PkgPath(), "google.golang.org/protobuf/")
			x.locked = x.locked || strings.HasSuffix(f.Type.String(), "Mutex")
			x.refers = x.refers || traitsOf(f.Type).refers
			if f.Tag.Get("sim") != "shared" {
				x.fields = append(x.fields, f.Index[0])
			}
		}
	}
	knownTraits.Store(t, x)
	return x
}
