package network

import (
	"testing"
	"time"
)

// BenchmarkRequests sends 10 requests on each of 100 connections, without records, as in a hunt.
func BenchmarkRequests(b *testing.B) {
	request := []byte("POST /charge HTTP/1.1\r\nContent-Length: 4\r\n\r\nc1.3")
	b.ReportAllocs()
	for b.Loop() {
		newWorld(b, 1, func(p *program) { p.listen(func(*socket) {}) }, func(p *program) {
			var sockets [100]*socket
			for i := range sockets {
				sockets[i] = p.dial(Address(n1))
			}
			for i := range time.Duration(10) {
				p.after(i*time.Second, func() {
					for _, k := range sockets {
						k.write(request)
					}
				})
			}
		}).RunUntil(20 * second)
	}
}
