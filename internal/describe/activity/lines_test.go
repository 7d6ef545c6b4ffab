package activity

import (
	"strings"
	"testing"
)

func TestLinesOfOneErrorAreOneEvent(t *testing.T) {
	for printed, content := range map[string]string{
		`[ERROR] task failed
Traceback (most recent call last):
  File "/app/lib/conn.py", line 3, in connect
    sock.connect()
OSError: refused

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "/app/jobs.py", line 9, in run
    send()
  File "/app/lib/conn.py", line 7, in send
    raise Gone("closed")
    ^^^^^^^^^^^^^^^^^^^^
lib.Gone: closed`: "[ERROR] task failed | lib.Gone: closed at send (lib/conn.py:7)",
		`Error: connect ECONNREFUSED
    at TCP.done (node:net:16:1)
    at Pool.take (/app/node_modules/pool/index.js:5:2)
    at main (/app/main.js:1:1) {
  errno: -111
}`: "Error: connect ECONNREFUSED at Pool.take (pool/index.js:5:2)",
		"WARN lost\n\tat a.B.run(B.java:4)\nCaused by: java.io.IOException: full\n\tat a.Log.add(Log.java:9)\n\t... 3 more": "WARN lost | Caused by: java.io.IOException: full at a.Log.add(Log.java:9)",
		"http: panic serving: boom\ngoroutine 7 [running]:\nnet/http.(*conn).serve.func1()\n\t/go/net/http/server.go:1 +0x1\npanic({0x1, 0x2})\n\t/go/runtime/panic.go:2 +0x1\n" +
			"example.com/shop.(*Cart).Add(0x0)\n\t/src/shop/cart.go:12 +0x1": "http: panic serving: boom at shop.(*Cart).Add (shop/cart.go:12)",
		"Error: gone\n----- Native stack trace -----\n 1: 0xb8 node::Abort\n10: 0xb9 main\n1: run (/a.js:2:2)":                  "Error: gone ----- Native stack trace ----- 1: 0xb8 node::Abort 10: 0xb9 main 1: run (/a.js:2:2)",
		"Exception in thread\nw1\n:\n  File \"/app/q/ack.py\", line 4, in ack\n    send()\n^\n^\n    raise\nq.GoneError: reset": "Exception in thread | q.GoneError: reset at ack (q/ack.py:4)",
		"Exception in thread \"w1\" java.io.IOException: full\n\tat a.Log.add(Log.java:9)":                                      "Exception in thread \"w1\" java.io.IOException: full at a.Log.add(Log.java:9)",
		"ERROR:  deadlock detected\nSTATEMENT:  UPDATE a":                                                                       "ERROR:  deadlock detected STATEMENT:  UPDATE a",
	} {
		_, events := play(func(s *script) {
			for line := range strings.Lines(printed + "\nnext") {
				s.Log(n1, strings.TrimSuffix(line, "\n"))
			}
		})
		if len(events) != 2 || events[0].Content != content {
			t.Errorf("got %d events, the first %q; want %q and one more", len(events), events[0].Content, content)
		}
	}
}

func TestLinesBelowAHeadingBelongToIt(t *testing.T) {
	_, events := play(func(s *script) {
		for _, line := range []string{"2024/01/01 00:00:00 bad settings:", "no name", "2024/01/01 00:00:00 started", "ready"} {
			s.Log(n1, line)
		}
	})
	if len(events) != 3 || events[0].Content != "bad settings: no name" {
		t.Errorf("got %d events, the first %q", len(events), events[0].Content)
	}
}
