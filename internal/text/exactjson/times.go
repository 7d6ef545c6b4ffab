package exactjson

import (
	"fmt"
	"reflect"
	"time"

	"distsim/internal/lazyregexp"
)

// jsonTime matches the text of a time.Time.
var jsonTime = lazyregexp.New(`\d\dT\d\d:\d\d:\d\d`)

// withPortableTimes is a copy of a value whose times in the machine's zone are in UTC, so that it is the same on every
// machine. It is an error if a time has a zone with rules of its own, since JSON has only the offset.
func withPortableTimes[V any](value V) (_ V, err error) {
	value = withTimes(value, func(t time.Time) time.Time {
		if t.Location() == time.Local {
			return t.UTC()
		}
		if start, end := t.ZoneBounds(); !start.IsZero() || !end.IsZero() {
			err = fmt.Errorf("a time would lose its zone %v; draw it in UTC, and put the name of the zone into a field of its own", t.Location())
		}
		return t
	})
	return value, err
}

// withTimes is a copy of a value in which change has replaced each time that JSON stores.
func withTimes[V any](value V, change func(time.Time) time.Time) V {
	replaceTimes(reflect.ValueOf(&value).Elem(), change)
	return value
}

// replaceTimes copies whatever v refers to before it changes that.
func replaceTimes(v reflect.Value, change func(time.Time) time.Time) {
	changed := func(old reflect.Value) reflect.Value {
		own := reflect.New(old.Type()).Elem()
		own.Set(old)
		replaceTimes(own, change)
		return own
	}
	switch kind := v.Kind(); {
	case kind == reflect.Struct && v.Type() != reflect.TypeFor[time.Time]():
		for field, value := range v.Fields() {
			if (field.IsExported() || field.Anonymous) && field.Tag.Get("json") != "-" {
				replaceTimes(value, change)
			}
		}
	case !v.CanSet() || v.IsZero():
	case kind == reflect.Struct:
		v.Set(reflect.ValueOf(change(v.Interface().(time.Time))))
	case kind == reflect.Pointer:
		v.Set(changed(v.Elem()).Addr())
	case kind == reflect.Array:
		for i := range v.Len() {
			replaceTimes(v.Index(i), change)
		}
	case kind == reflect.Slice:
		own := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		for i := range v.Len() {
			own.Index(i).Set(changed(v.Index(i)))
		}
		v.Set(own)
	case kind == reflect.Map:
		own := reflect.MakeMap(v.Type())
		for key, value := range v.Seq2() { //simlint:allow maprange fills another map
			own.SetMapIndex(changed(key), changed(value))
		}
		v.Set(own)
	}
}
