package witness

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
)

const (
	mostAlterations = 6 // of one answer
	mostDepth       = 6 // to which an answer is taken apart, since its pointers may form a cycle
)

// altered returns copies of an answer that each differ from it in one place. The answer itself stays as it is.
func altered(answer any) (all []any) {
	if answer == nil {
		return nil
	}
	for _, v := range alterations(reflect.ValueOf(answer), 0) {
		all = append(all, v.Interface())
	}
	return all
}

func alterations(v reflect.Value, depth int) (all []reflect.Value) {
	// add makes a shallow copy of the value, and changes that.
	add := func(change func(c reflect.Value)) {
		c := shallowCopy(v)
		change(c)
		all = append(all, c)
	}
	switch kind := v.Kind(); {
	case depth == mostDepth:
	case kind == reflect.Bool:
		add(func(c reflect.Value) { c.SetBool(!v.Bool()) })
	case v.CanInt():
		add(func(c reflect.Value) { c.SetInt(v.Int() + 1) })
		add(func(c reflect.Value) { c.SetInt(-v.Int() - 1) })
	case v.CanUint():
		add(func(c reflect.Value) { c.SetUint(v.Uint() + 1) })
	case v.CanFloat():
		add(func(c reflect.Value) { c.SetFloat(v.Float() + 1) })
	case kind == reflect.String:
		add(func(c reflect.Value) { c.SetString(v.String() + "1") })
		for _, s := range otherNumbers(v.String()) {
			add(func(c reflect.Value) { c.SetString(s) })
		}
	case kind == reflect.Struct:
		for i := range v.NumField() {
			for _, x := range alterations(field(shallowCopy(v), i), depth+1) {
				add(func(c reflect.Value) { field(c, i).Set(x) })
			}
		}
	case kind == reflect.Pointer && !v.IsNil():
		for _, x := range alterations(v.Elem(), depth+1) {
			add(func(c reflect.Value) { c.Set(x.Addr()) })
		}
	case kind == reflect.Interface && !v.IsNil():
		for _, x := range alterations(v.Elem(), depth+1) {
			add(func(c reflect.Value) { c.Set(x) })
		}
	case (kind == reflect.Slice || kind == reflect.Array) && v.Len() > 0:
		last := v.Len() - 1
		if kind == reflect.Slice {
			add(func(c reflect.Value) { c.Set(reflect.Append(c, v.Index(last))) })
			add(func(c reflect.Value) { c.SetLen(last) })
		}
		for _, x := range alterations(v.Index(last), depth+1) {
			add(func(c reflect.Value) { c.Index(last).Set(x) })
		}
	case kind == reflect.Map && v.Len() > 0:
		key := slices.MinFunc(v.MapKeys(), func(a, b reflect.Value) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		for _, x := range alterations(v.MapIndex(key), depth+1) {
			add(func(c reflect.Value) { c.SetMapIndex(key, x) })
		}
	}
	return spread(all, mostAlterations)
}

// otherNumbers changes the last number within a text, and the one before it. So a text in JSON stays readable.
func otherNumbers(text string) (all []string) {
	isDigit := func(i int) bool { return i < len(text) && '0' <= text[i] && text[i] <= '9' }
	for i := len(text) - 1; i >= 0 && len(all) < 2; i-- {
		if isDigit(i) && !isDigit(i+1) {
			digit := text[i] - 1
			if text[i] <= '1' {
				digit = text[i] + 1
			}
			all = append(all, text[:i]+string(digit)+text[i+1:])
		}
	}
	return all
}

// shallowCopy returns an addressable copy. A slice or a map gets elements of its own.
func shallowCopy(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	switch v.Kind() {
	case reflect.Slice:
		c.Set(reflect.AppendSlice(c, v))
	case reflect.Map:
		c.Set(reflect.MakeMap(v.Type()))
		for key, value := range v.Seq2() {
			c.SetMapIndex(key, value)
		}
	default:
		c.Set(v)
	}
	return c
}

// field gives access to a field of an addressable struct, also to an unexported one.
func field(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	return reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem()
}
