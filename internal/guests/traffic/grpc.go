package traffic

import (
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

// grpcBody shows the fields of whole messages.
func grpcBody(body []byte) (text string) {
	for r := reader(body); len(r) > 0; {
		compressed, size := r.uint(1), r.uint(4)
		if compressed != 0 || size > uint64(len(r)) {
			return binaryText(body)
		}
		text = join(text, ", ", protobuf(r.take(int(size))))
	}
	return text
}
