package host

import "testing"

func TestOnlyAWholeRequestIsACall(t *testing.T) {
	for _, c := range []struct {
		data, line string
		possible   bool
	}{
		{"GET /a/b?token=secret HTTP/1.1\r\nHost: x\r\n\r\n", "GET /a/b", true},
		{"PUT /a HTTP/1.0\r\ncontent-length: 2\r\n\r\nok", "PUT /a", true},
		{"PUT /a HTTP/1.1\r\nContent-Length: 3\r\n\r\nok", "", true},
		{"GET /a HTTP/1.1\r\nHost:", "", true},
		{"GET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n", "", false},
		{"POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n", "", false},
		{"GET /a HTTP/1.1\r\nUpgrade: websocket\r\n\r\n", "", false},
		{"PING\r\n", "", false},
	} {
		if line, possible := requestIn([]byte(c.data)); line != c.line || possible != c.possible {
			t.Errorf("%q: got %q and %t, want %q and %t", c.data, line, possible, c.line, c.possible)
		}
	}
}
