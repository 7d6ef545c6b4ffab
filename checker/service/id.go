package service

import (
	"cmp"
	"encoding/hex"
	"reflect"
	"strconv"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// id is an id of any type.
type id struct {
	kind idKind
	bits uint64 // of an integer, in two's complement
	text string // of a string, or the bytes
}

type idKind uint8

const (
	negative idKind = iota
	natural
	textual
	binary
)

// less orders integers by value, and strings and bytes by length and then byte by byte.
func (a id) less(b id) bool {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.bits, b.bits), cmp.Compare(len(a.text), len(b.text)), cmp.Compare(a.text, b.text)) < 0
}

func (a id) String() string {
	switch a.kind {
	case negative:
		return strconv.FormatInt(int64(a.bits), 10)
	case natural:
		return strconv.FormatUint(a.bits, 10)
	case textual:
		return strconv.Quote(a.text)
	}
	return hex.EncodeToString([]byte(a.text))
}

// issue is one id of a history.
type issue struct {
	seen[id]
	by string // as in ops.Issued
}

// issuesOf returns the ids of a history, in the order of their operations' completion and then of their batches.
func issuesOf(h []history.Op) ([]issue, error) {
	operations := byReturn[ops.NextID](h)
	all := make([]issue, 0, len(operations))
	for _, o := range operations {
		out, ok := o.Output.(ops.Issued)
		if !ok {
			out.IDs = o.Output
		}
		ids, ok := idsOf(reflect.ValueOf(out.IDs))
		if !ok {
			return nil, misused(o, "returned a %T; want an integer, a string or bytes, or a slice of those", out.IDs)
		}
		for _, x := range ids {
			if len(all) > 0 && max(x.kind, natural) != max(all[0].value.kind, natural) {
				return nil, misused(o, "returned %v, but %s returned %v; ids must be all integers, all strings or all bytes", x, named(all[0].op), all[0].value)
			}
			all = append(all, issue{seen[id]{x, o}, out.By})
		}
	}
	return all, nil
}

// idsOf reads one id, or a batch.
func idsOf(v reflect.Value) ([]id, bool) {
	if x, ok := idOf(v); ok || !isList(v) {
		return []id{x}, ok
	}
	ids := make([]id, v.Len())
	for i := range ids {
		var ok bool
		if ids[i], ok = idOf(v.Index(i)); !ok {
			return nil, false
		}
	}
	return ids, true
}

func idOf(v reflect.Value) (id, bool) {
	switch {
	case v.CanInt() && v.Int() < 0:
		return id{kind: negative, bits: uint64(v.Int())}, true
	case v.CanInt():
		return id{kind: natural, bits: uint64(v.Int())}, true
	case v.CanUint():
		return id{kind: natural, bits: v.Uint()}, true
	case v.Kind() == reflect.String:
		return id{kind: textual, text: v.String()}, true
	case isList(v) && v.Type().Elem().Kind() == reflect.Uint8:
		bytes := make([]byte, v.Len())
		for i := range bytes {
			bytes[i] = byte(v.Index(i).Uint())
		}
		return id{kind: binary, text: string(bytes)}, true
	}
	return id{}, false
}

func isList(v reflect.Value) bool { return v.Kind() == reflect.Slice || v.Kind() == reflect.Array }
