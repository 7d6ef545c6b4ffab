package checker

import (
	"encoding/binary"
	"math"
	"reflect"
)

// valueDepth is how far into a state or an output the shortcuts look.
const valueDepth = 5

// textsOf lists the strings and lists in a state or an output, in no fixed order. The text of a list begins with that of
// each of its prefixes.
func textsOf(x any) []string {
	return appendTexts(nil, reflect.ValueOf(x), valueDepth)
}

func appendTexts(texts []string, v reflect.Value, depth int) []string {
	if depth == 0 {
		return texts
	}
	switch v.Kind() {
	case reflect.String:
		return append(texts, v.String())
	case reflect.Pointer, reflect.Interface:
		return appendTexts(texts, v.Elem(), depth-1)
	case reflect.Struct:
		for i := range v.NumField() {
			texts = appendTexts(texts, v.Field(i), depth-1)
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			texts = appendTexts(texts, entry.Value(), depth-1)
		}
	case reflect.Slice:
		if v.Type() == reflect.TypeFor[[]any]() { // the states of a nondeterministic model
			for i := range v.Len() {
				texts = appendTexts(texts, v.Index(i), depth-1)
			}
			return texts
		}
		var text []byte
		for i := range v.Len() {
			text = binary.BigEndian.AppendUint64(text, fingerprint(v.Index(i)))
		}
		return append(texts, string(text))
	}
	return texts
}

// fingerprint hashes all that a value refers to. It is 0 for a huge or cyclic one.
func fingerprint(v reflect.Value) uint64 {
	left := 10_000
	sum := hashValue(v, &left)
	if left < 0 {
		return 0
	}
	return sum
}

func hashValue(v reflect.Value, left *int) uint64 {
	*left--
	if *left < 0 {
		return 0
	}
	sum := uint64(v.Kind())
	switch kind := v.Kind(); {
	case v.CanInt():
		return mix(sum, uint64(v.Int()))
	case v.CanUint():
		return mix(sum, v.Uint())
	case v.CanFloat():
		return mix(sum, math.Float64bits(v.Float()))
	case kind == reflect.Bool && v.Bool():
		return mix(sum, 1)
	case kind == reflect.Pointer || kind == reflect.Interface:
		return hashValue(v.Elem(), left)
	case kind == reflect.String:
		for _, b := range []byte(v.String()) {
			sum = mix(sum, uint64(b))
		}
	case kind == reflect.Struct:
		for i := range v.NumField() {
			sum = mix(sum, hashValue(v.Field(i), left))
		}
	case kind == reflect.Slice || kind == reflect.Array:
		for i := range v.Len() {
			sum = mix(sum, hashValue(v.Index(i), left))
		}
	case kind == reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			sum += mix(hashValue(entry.Key(), left), hashValue(entry.Value(), left))
		}
	}
	return sum
}

func mix(sum, x uint64) uint64 {
	sum = (31*sum + x + 1) * 0x9e3779b97f4a7c15
	return sum ^ sum>>32
}

// echoes are outputs that show an input or one of its exported fields, as a read does after a write.
// They have the type of like, unless that is nil.
func echoes(in, like any) (outputs []any) {
	if in == nil {
		return nil
	}
	for _, value := range withFields(reflect.ValueOf(in)) {
		if like == nil {
			outputs = append(outputs, value.Interface())
			continue
		}
		out := reflect.New(reflect.TypeOf(like)).Elem()
		for _, field := range withFields(out) {
			if value.Type().AssignableTo(field.Type()) {
				out.Set(reflect.ValueOf(like))
				field.Set(value)
				outputs = append(outputs, out.Interface())
			}
		}
	}
	return outputs
}

// withFields lists a value and its exported fields.
func withFields(v reflect.Value) []reflect.Value {
	all := []reflect.Value{v}
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if v.Field(i).CanInterface() {
			all = append(all, v.Field(i))
		}
	}
	return all
}
