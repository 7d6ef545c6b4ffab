package steps

import (
	"hash/maphash"
	"math"
	"reflect"
)

// A checksum covers the parts of a value that reports show, and is much cheaper than their text. It assumes that
// a String method depends on nothing else. Checksums can be compared only within a process.
type checksum uint64

// unknown is the checksum of a value that is too large or cyclic, or that points to an Opaque struct.
const unknown checksum = 0

// Limits for one value.
const (
	maxVisits  = 4096
	maxNesting = 32
)

var checksumSeed = maphash.MakeSeed()

// checksumOf also returns how many values it has visited, which does not depend on the order of any map.
// If brief is set, it covers only what briefText prints.
func checksumOf(v reflect.Value, brief bool) (sum checksum, visited int) {
	var s summer
	switch k := v.Kind(); {
	case brief && k == reflect.Map && v.Len() > maxItems:
		sum = mix(2, checksum(v.Len()))
	case brief && k == reflect.Slice && v.Len() > maxItems:
		sum = s.elements(v, v.Len()-maxItems, 0)
	default:
		sum = mix(1, s.value(v, 0))
	}
	if s.incomplete {
		sum = unknown
	}
	return sum, min(s.visited, maxVisits)
}

// A summer computes the checksum of one value.
type summer struct {
	visited    int
	incomplete bool
}

func (s *summer) value(v reflect.Value, depth int) checksum {
	s.visited++
	if s.visited > maxVisits || depth > maxNesting {
		s.incomplete = true
		return unknown
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return s.target(v, depth+1)
	case reflect.Struct:
		return s.fields(v, depth+1)
	case reflect.Slice, reflect.Array:
		return s.elements(v, 0, depth+1)
	case reflect.Map:
		return s.entries(v, depth+1)
	}
	return scalarSum(v)
}

func (s *summer) target(v reflect.Value, depth int) checksum {
	if v.IsNil() {
		return 0
	}
	to := v.Elem()
	switch {
	case v.Kind() == reflect.Interface:
		return mix(checksum(maphash.Comparable(checksumSeed, to.Type())), s.value(to, depth))
	case to.Kind() == reflect.Struct && Opaque(to.Type()): // it may lead to the whole world, or to other goroutines
		s.incomplete = true
		return unknown
	}
	return mix(1, s.value(to, depth))
}

func (s *summer) fields(v reflect.Value, depth int) (sum checksum) {
	shown := Fields(v.Type())
	for i := range shown {
		sum = mix(sum, s.value(v.Field(shown[i].Index[0]), depth))
	}
	return sum
}

// elements covers the length, and the elements from an index on.
func (s *summer) elements(v reflect.Value, from, depth int) checksum {
	sum := mix(3, checksum(v.Len()))
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		return mix(sum, s.bytes(v.Bytes()[from:]))
	}
	for i := from; i < v.Len() && s.visited <= maxVisits; i++ {
		sum = mix(sum, s.value(v.Index(i), depth))
	}
	return sum
}

func (s *summer) bytes(data []byte) checksum {
	const bytesPerVisit = 256
	s.visited += len(data) / bytesPerVisit
	s.incomplete = s.incomplete || s.visited > maxVisits
	return checksum(maphash.Bytes(checksumSeed, data))
}

// entries is a sum, so the order of iteration does not matter.
func (s *summer) entries(v reflect.Value, depth int) (sum checksum) {
	for it := v.MapRange(); s.visited <= maxVisits && it.Next(); {
		sum += mix(mix(4, s.value(it.Key(), depth)), s.value(it.Value(), depth))
	}
	return sum
}

func scalarSum(v reflect.Value) checksum {
	switch {
	case v.CanInt():
		return checksum(v.Int())
	case v.CanUint():
		return checksum(v.Uint())
	case v.Kind() == reflect.String:
		return checksum(maphash.String(checksumSeed, v.String()))
	case v.CanFloat():
		return checksum(math.Float64bits(v.Float()))
	case v.CanComplex():
		return checksum(maphash.Comparable(checksumSeed, v.Complex()))
	case v.IsZero(): // a boolean, a function or a channel
		return 0
	}
	return 1
}

// mix adds a value to a checksum, with the finalizer of SplitMix64.
func mix(sum, next checksum) checksum {
	x := (sum+1)*0x9e3779b97f4a7c15 + next
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
