package sim

import (
	"bytes"
	"reflect" //simlint:allow reflect copies the memory of payloads
)

// A footprint is a copy of the memory through which a payload can change: what its pointers, slices and strings refer to.
// The freeze check looks at hundreds of payloads after every step, and comparing bytes costs far less than hashing them
// by reflection. If the bytes differ, the hash decides.
type footprint struct {
	regions []region
	hasMap  bool // the memory of a map is out of reach
}

type region struct{ live, saved []byte }

// add copies what a value refers to directly, if anything.
func (f *footprint) add(v reflect.Value) {
	n := 0
	switch kind := v.Kind(); {
	case kind == reflect.Map && !v.IsNil():
		f.hasMap = true
	case kind == reflect.Pointer && !v.IsNil():
		n = 1
	case kind == reflect.String && v.Len() > 0: // a codec may have made it without a copy of its buffer
		f.regions = append(f.regions, region{bytesAt(v, v.Len()), []byte(v.String())})
	case kind == reflect.Slice:
		n = v.Len()
	}
	if n == 0 {
		return
	}
	live := reflect.SliceAt(v.Type().Elem(), v.UnsafePointer(), n) //simlint:allow pointer only the content is used
	saved := reflect.MakeSlice(live.Type(), n, n)                  // a typed copy keeps the addresses in it from being reused
	reflect.Copy(saved, live)
	f.regions = append(f.regions, region{memoryOf(live), memoryOf(saved)})
}

func memoryOf(slice reflect.Value) []byte {
	size := int(slice.Type().Elem().Size()) //simlint:allow unsafe it is a size, not an address
	return bytesAt(slice, slice.Len()*size)
}

// bytesAt is the memory that a slice or a string refers to.
func bytesAt(v reflect.Value, n int) []byte {
	return reflect.SliceAt(reflect.TypeFor[byte](), v.UnsafePointer(), n).Bytes() //simlint:allow pointer only the content is used
}

// unchanged reports whether the payload is known to be as it was. A nil footprint knows nothing.
func (f *footprint) unchanged() bool {
	if f == nil || f.hasMap {
		return false
	}
	for _, r := range f.regions {
		if !bytes.Equal(r.live, r.saved) {
			return false
		}
	}
	return true
}
