package host

import (
	"strconv"
	"testing"
)

func TestRecoveredPanic(t *testing.T) {
	const stack = `goroutine 7 [running]:
net/http.(*conn).serve.func1()
	net/http/server.go:1897 +0xbd
panic({0x6a2e40?, 0x7621b0?})
	runtime/panic.go:860 +0x13a
main.logged.func1()
	shop/middleware.go:12 +0x25
panic({0x6a2e40?, 0x7621b0?})
	runtime/panic.go:860 +0x13a
strings.Repeat({0x0, 0x0}, 0x1)
	strings/strings.go:624 +0x585
main.(*counter).take(0xc0000a, {0x765d28, 0xc0000b})
	shop/main.go:73 +0x1c5
net/http.HandlerFunc.ServeHTTP(0x0?, {0x765d28?, 0xc0000b?}, 0x0?)
	net/http/server.go:2286 +0x29
`
	const first, second = "http: panic serving 10.0.1.1:32769: no \"k\"\n" + stack, "http2: panic serving 10.0.1.1:32769: no \"k\"\n" + stack
	const told = `had a panic in an HTTP handler at main.go:73, which net/http recovered: no "k"`
	for logged, want := range map[string]string{
		"2024/01/01 00:00:00 " + first: told,
		second:                         told,
		`{"level":"INFO","msg":` + strconv.Quote(first) + "}\n": told,
		"a peer said: http: panic serving 10.0.1.1:1: boom\n":   "",
		stack: "",
	} {
		if got, _ := recoveredPanic([]byte(logged)); got.Text+got.Detail != want {
			t.Errorf("got %q, want %q, for\n%s", got, want, logged)
		}
	}
}
