package traffic

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

// shortProtobuf is the length up to which a message is shown with its numbers.
const shortProtobuf = 64

// A protobufField has a path with the numbers of the fields that lead to it: $2.1.
type protobufField struct {
	path, value string
	sort        fieldSort
}

// The sorts of fields, in the order in which they are shown. Large numbers are mostly random IDs.
type fieldSort int

const (
	stringField fieldSort = iota
	numberField
	opaqueField
)

// protobuf shows a message without its schema: all fields of a short one, and the strings of a long one.
func protobuf(b []byte) (text string) {
	fields, ok := protobufFields(b, "$", 0)
	if !ok {
		return binaryText(b)
	}
	slices.SortStableFunc(fields, func(a, b protobufField) int { return int(a.sort - b.sort) })
	for _, f := range fields {
		if len(b) <= shortProtobuf {
			text = join(text, " ", f.path+"="+f.value)
		} else if f.sort == stringField {
			text = join(text, " ", f.value)
		}
	}
	return text
}

// protobufFields lists the fields of a message and of those within it. It reports false if the bytes are no message.
func protobufFields(b []byte, prefix string, depth int) (fields []protobufField, ok bool) {
	const varint, fixed64, delimited, fixed32 = 0, 1, 2, 5
	seen := map[uint64]int{}
	for r := reader(b); len(r) > 0; {
		tag, n := binary.Uvarint(r)
		r.take(n)
		path := fmt.Sprint(prefix, tag>>3)
		if i := seen[tag]; i > 0 {
			path += fmt.Sprintf("#%d", i+1)
		}
		seen[tag]++
		x, n := binary.Uvarint(r)
		switch kind := tag & 7; {
		case tag < 8 || depth == maxDepth:
			return nil, false
		case kind == varint && n > 0:
			r.take(n)
			fields = append(fields, protobufNumber(path, x))
		case kind == fixed64 && len(r) >= 8:
			fields = append(fields, protobufNumber(path, r.little(8)))
		case kind == fixed32 && len(r) >= 4:
			fields = append(fields, protobufNumber(path, r.little(4)))
		case kind == delimited && n > 0 && x <= uint64(len(r)-n):
			fields = append(fields, protobufBytes(r.take(n + int(x))[n:], path, depth)...)
		default:
			return nil, false
		}
	}
	return fields, true
}

func protobufNumber(path string, x uint64) protobufField {
	const large = 1 << 40
	if n := int64(x); -large < n && n < large {
		return protobufField{path, fmt.Sprint(n), numberField}
	}
	return protobufField{path, fmt.Sprintf("%#x", x), opaqueField}
}

// protobufBytes guesses whether a field with a length is a string, a message or neither.
func protobufBytes(b []byte, path string, depth int) []protobufField {
	if len(b) > 0 && !bytes.ContainsFunc(b, unprintable) {
		return []protobufField{{path, quoted(b), stringField}}
	}
	if fields, ok := protobufFields(b, path+".", depth+1); ok && len(b) > 0 {
		return fields
	}
	if printableRun.Match(b) {
		return []protobufField{{path, quoted(b), stringField}}
	}
	return []protobufField{{path, quoted(b), opaqueField}}
}
