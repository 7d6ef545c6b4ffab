package network

import "testing"

func TestATruncatedResponseIsNeverComplete(t *testing.T) {
	for data, want := range map[string]string{
		"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nbody": "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nbo",
		"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n":     "HTTP/1.1 200 OK\r\nCo",
		"HTTP/1.1 204 No Content\r\n\r\n":                  "HTTP/1.1 204 ",
	} {
		if got := (&packet{data: []byte(data)}).Truncated().(*packet).data; string(got) != want {
			t.Errorf("%q: got %q, want %q", data, got, want)
		}
	}
}
