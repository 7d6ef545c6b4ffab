package traffic

import (
	"bytes"
	"encoding/binary"
	"strconv"
)

var grpcCodes = []string{"OK", "Canceled", "Unknown", "InvalidArgument", "DeadlineExceeded", "NotFound", "AlreadyExists",
	"PermissionDenied", "ResourceExhausted", "FailedPrecondition", "Aborted", "OutOfRange", "Unimplemented", "Internal",
	"Unavailable", "DataLoss", "Unauthenticated"}

func grpcCode(number string) string {
	if code, err := strconv.ParseUint(number, 10, 64); err == nil {
		return nameOf(grpcCodes, code)
	}
	return number
}

func (m *http2Message) asGRPC() string {
	switch {
	case m.code != "":
		m.start = join("gRPC status "+m.code, ": ", m.reason)
	case m.method == "" && len(m.body) == 0:
		return ""
	case m.from == Client:
		m.start = "gRPC " + m.path
	default:
		m.start = "gRPC reply " + m.path
	}
	return m.with(grpcBody(m.body))
}

// grpcBody quotes the strings of whole messages, and else the printable runs.
func grpcBody(body []byte) (text string) {
	for r := reader(body); len(r) > 0; {
		compressed, size := r.uint(1), r.uint(4)
		if compressed != 0 || size > uint64(len(r)) {
			return runs(body)
		}
		text = join(text, " ", protobufStrings(r.take(int(size)), 0))
	}
	return text
}

// protobufStrings finds the strings of a message without its schema. Printable runs would miss the short ones,
// and take a printable tag or length for a part of its neighbor.
func protobufStrings(b []byte, depth int) (text string) {
	const varint, fixed64, delimited, fixed32 = 0, 1, 2, 5
	for r := reader(b); len(r) > 0; {
		tag, n := binary.Uvarint(r)
		r.take(n)
		size, n := binary.Uvarint(r)
		switch kind := tag & 7; {
		case tag < 8 || depth == maxDepth:
			return runs(b)
		case kind == varint && n > 0:
			r.take(n)
		case kind == fixed64 && len(r) >= 8:
			r.take(8)
		case kind == fixed32 && len(r) >= 4:
			r.take(4)
		case kind == delimited && n > 0 && size <= uint64(len(r)-n):
			field := r.take(n + int(size))[n:]
			if size > 0 && !bytes.ContainsFunc(field, unprintable) {
				text = join(text, " ", quoted(field))
			} else {
				text = join(text, " ", protobufStrings(field, depth+1))
			}
		default:
			return runs(b)
		}
	}
	return text
}
