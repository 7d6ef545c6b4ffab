package traffic

import (
	"cmp"
	"strings"
)

const maxBody = 16 << 10 // of what one segment adds to a body

// An httpMessage is what one segment has of a request or a response, in any version of HTTP.
type httpMessage struct {
	start   string // such as "GET /" or "200 OK"; "" if an earlier segment had it
	headers string
	body    []byte
}

// header keeps a header, unless it is one that libraries add or a credential.
func (m *httpMessage) header(name, value string) {
	switch strings.ToLower(name) {
	case "accept", "accept-encoding", "accept-language", "accept-ranges", "authorization", "cache-control", "connection",
		"content-length", "content-type", "cookie", "date", "expect", "host", "keep-alive", "last-modified", "proxy-authorization",
		"sec-fetch-mode", "server", "set-cookie", "te", "trailer", "transfer-encoding", "user-agent", "vary", "x-content-type-options",
		"grpc-accept-encoding", "grpc-status-details-bin", "grpc-timeout":
	default:
		m.headers = join(m.headers, ", ", cut(name+": "+hideInHeader(name, value), maxValue))
	}
}

func (m *httpMessage) write(b []byte) {
	m.body = append(m.body, b[:min(len(b), maxBody-len(m.body))]...)
}

// text leaves out the credentials of URLs in a response, which may quote that of its request.
func (m *httpMessage) text(from Side) string {
	body := content(m.body, maxTitle)
	if from == Server {
		body = hideInURL(body)
	}
	return m.with(body)
}

// with shows the message with a text for its body, which leaves some room for the headers.
func (m *httpMessage) with(body string) string {
	if m.start == "" && body == "" && m.headers == "" {
		return ""
	}
	return withDetails(join(cmp.Or(m.start, "…"), " ", body), m.headers)
}

// isInterim reports whether another response follows the one with this status. None follows 101 Switching Protocols.
func isInterim(status string) bool { return strings.HasPrefix(status, "1") && status != "101" }

func isRefusal(status string) bool {
	return strings.HasPrefix(status, "4") || strings.HasPrefix(status, "5")
}
