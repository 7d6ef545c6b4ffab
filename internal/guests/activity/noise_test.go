package activity

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests/words"
	"distsim/sim"
)

func TestLinesOfEveryBootAreLeftOut(t *testing.T) {
	boot := func(s *script, took string, lines ...string) {
		for _, line := range append([]string{"store is starting", "WARNING: overcommit is off", "loaded in " + took}, lines...) {
			s.log(n1, line)
		}
		s.call(n3, n1, "ping", "pong")
	}
	text := rows("something is lost", func(s *script) []*Operation {
		s.step = s.add(sim.KindBoot, n1, 0, "", "")
		s.log(n1, "ERROR: n2 refused the connection")
		s.add(sim.KindHalt, n1, 0, "", "store exited with status 1")
		s.restarts[n1]++
		s.step = s.add(sim.KindBoot, n1, 0, "", "")
		boot(s, "0.1s", "recovered 0 entries")
		s.crash(n1)
		boot(s, "0.2s", "recovered 7 entries")
		s.crash(n1)
		boot(s, "0.2s", "recovered 0 entries")
		s.crash(n1)
		boot(s, "0.3s", "reading base", "reading tail", "reading index", "truncating the log at 412")
		s.wait(n1, time.Second)
		s.log(n1, "ERROR: n2 refused the connection again")
		s.log(n1, "\x01\x02\x03\x04")
		garbage, _ := s.dial(n1, n2)
		s.lose(garbage.send(`(0x0102 "q<W!")`))
		s.add(sim.KindHalt, n1, 0, "", "store exited with status 2")
		return nil
	})
	want(t, text, "recovered 7 entries", "recovered 0 entries", "truncating the log", "refused the connection again", "n1 stops: store exited with status 2",
		"!is starting", "!overcommit", "!loaded in", "!reading", "!the connection (", "!status 1", "!(binary", "!q<W")
}

func TestErrorsAfterAFaultAreShownOnce(t *testing.T) {
	text := rows("something is lost", func(s *script) []*Operation {
		for i := range 30 {
			if i == 10 {
				s.fault("partition", n2)
			}
			s.wait(n1, time.Second)
			s.log(n1, fmt.Sprint("WARN slow tick ", i))
			if i >= 10 {
				s.log(n1, fmt.Sprintf("renewal %d failed", i))
			}
		}
		return nil
	})
	if text != "n1 logs: renewal 10 failed (20 times from 11.004s to 30.004s)" {
		t.Errorf("got:\n%s", text)
	}
}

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
				s.log(n1, strings.TrimSuffix(line, "\n"))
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
			s.log(n1, line)
		}
	})
	if len(events) != 3 || events[0].Content != "bad settings: no name" {
		t.Errorf("got %d events, the first %q", len(events), events[0].Content)
	}
}

func TestCutsKeepWhatMatters(t *testing.T) {
	filler := strings.Repeat("column, ", 20)
	text := rows(`"c1.3" is lost`, func(s *script) []*Operation {
		for _, state := range []string{"queued", "failed"} {
			s.call(n1, n2, "UPDATE "+filler+state+" "+filler+"c1.3 "+filler+"RETURNING id", "UPDATE 1")
		}
		return nil
	})
	want(t, text, "column, queued … ", "column, failed … ", "c1.3 … ", "RETURNING id (")
	token := `(0x8521c08efe9c "tq<W" 0xdd7fe80790eb6a78 "c1.3")`
	if a, b := words.Quote(token, 100), words.Quote(strings.Replace(token, "6a78", "6a79", 1), 100); a == b || !regexp.MustCompile(`^\(binary#\w{4} "c1.3"\)$`).MatchString(a) {
		t.Errorf("two tokens are quoted as %s and %s", a, b)
	}
	want(t, words.QuoteParts("(1, "+filler+"2); (error) WRONGTYPE; (3, "+filler+"4)", longestReply), "; (error) WRONGTYPE; (3, ")
}

func TestCutsLeaveNoQuotationOpen(t *testing.T) {
	filler := strings.Repeat("word ", 20)
	for text, want := range map[string]string{
		`eval "` + filler + `" 1 ` + filler: `eval "word word …" word word`,
		filler + `"` + filler + `" end`:     `word word word "… word " end`,
		`set a '{"b": "c…' nx`:              `set a '{"b": "c…"' nx`,
		`a 5" disk`:                         `a 5" disk`,
	} {
		if got := words.Quote(text, 30); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func FuzzQuoteKeepsItsEnds(f *testing.F) {
	f.Add(strings.Repeat("é1 \"x\" ", 40), "x", 30)
	f.Add(strings.Repeat("a-b.c", 9)+" k1) "+strings.Repeat("é", 50), "k1", 20)
	f.Fuzz(func(t *testing.T, text, keep string, most int) {
		got := words.Quote(text, 20+most&127, keep)
		if whole := words.Quote(text, 1<<20); got != whole && !strings.Contains(got, "…") {
			t.Errorf("%q is cut to %q without a mark", whole, got)
		}
	})
}

func TestABannerWithOtherSettingsIsLeftOut(t *testing.T) {
	const banner = "INFO starting a=1 b=2 c=3 d=4 corrupt-check=false fresh="
	text := rows("something is lost", func(s *script) []*Operation {
		s.step = s.add(sim.KindBoot, n1, 0, "", "")
		s.fault("partition", n2)
		s.wait(n1, time.Millisecond)
		s.log(n1, banner+"true")
		s.wait(n1, 3*time.Second)
		s.crash(n1)
		s.log(n1, banner+"false")
		s.log(n1, "WARN the index is corrupt")
		return nil
	})
	want(t, text, "the index is corrupt", "!starting")
}
