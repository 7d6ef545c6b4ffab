package follow

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/text/words"
	"distsim/sim"
)

func TestLinesOfEveryBootAreLeftOut(t *testing.T) {
	boot := func(s *script, took string, lines ...string) {
		for _, line := range append([]string{"store is starting", "WARNING: overcommit is off", "loaded in " + took}, lines...) {
			s.Log(n1, line)
		}
		s.Call(n3, n1, "ping", "pong")
	}
	text := rows("something is lost", func(s *script) named {
		s.Boot(n1)
		s.Log(n1, "ERROR: n2 refused the connection")
		s.Exit(n1, "store exited with status 1")
		s.Boot(n1)
		boot(s, "0.1s", "recovered 0 entries")
		s.Crash(n1)
		boot(s, "0.2s", "recovered 7 entries")
		s.Crash(n1)
		boot(s, "0.2s", "recovered 0 entries")
		s.Crash(n1)
		boot(s, "0.3s", "reading base", "reading tail", "reading index", "truncating the log at 412")
		s.Wait(n1, time.Second)
		s.Log(n1, "ERROR: n2 refused the connection again")
		s.Log(n1, "\x01\x02\x03\x04")
		garbage, _ := s.Dial(n1, n2)
		s.Lose(garbage.Send(`(0x0102 "q<W!")`))
		s.Exit(n1, "store exited with status 2")
		return nil
	})
	want(t, text, "recovered 7 entries", "recovered 0 entries", "truncating the log", "refused the connection again", "n1 stops: store exited with status 2",
		"!is starting", "!overcommit", "!loaded in", "!reading", "!the connection (", "!status 1", "!(binary", "!q<W")
}

func TestErrorsAfterAFaultAreShownOnce(t *testing.T) {
	text := rows("something is lost", func(s *script) named {
		for i := range 30 {
			if i == 10 {
				s.Fault("partition", n2)
			}
			s.Wait(n1, time.Second)
			s.Log(n1, fmt.Sprint("WARN slow tick ", i))
			if i >= 10 {
				s.Log(n1, fmt.Sprintf("renewal %d failed", i))
			}
		}
		return nil
	})
	if text != "n1 logs: renewal 10 failed (one of 20 like it from 11.004s to 30.004s)" {
		t.Errorf("got:\n%s", text)
	}
}

func TestCutsKeepWhatMatters(t *testing.T) {
	filler := strings.Repeat("column, ", 20)
	text := rows(`"c1.3" is lost`, func(s *script) named {
		for _, state := range []string{"queued", "failed"} {
			s.Call(n1, n2, "UPDATE "+filler+state+" "+filler+"c1.3 "+filler+"RETURNING id", "UPDATE 1")
		}
		return nil
	})
	want(t, text, "column, queued … ", "column, failed … ", "c1.3 … ", "RETURNING id (")
	token := `(0x8521c08efe9c "tq<W" 0xdd7fe80790eb6a78 "c1.3")`
	if a, b := words.Quote(token, 100), words.Quote(strings.Replace(token, "6a78", "6a79", 1), 100); a == b || !regexp.MustCompile(`^\(binary#\w{4} "c1.3"\)$`).MatchString(a) {
		t.Errorf("two tokens are quoted as %s and %s", a, b)
	}
	want(t, words.QuoteParts("(1, "+filler+"2); (error) WRONGTYPE; (3, "+filler+"4)", activity.LongestReply), "; (error) WRONGTYPE; (3, ")
}

func TestABannerWithOtherSettingsIsLeftOut(t *testing.T) {
	const banner = "INFO starting a=1 b=2 c=3 d=4 corrupt-check=false fresh="
	text := rows("something is lost", func(s *script) named {
		s.Boot(n1)
		s.Fault("partition", n2)
		s.Wait(n1, time.Millisecond)
		s.Log(n1, banner+"true")
		s.Wait(n1, 3*time.Second)
		s.Crash(n1)
		s.Log(n1, banner+"false")
		s.Log(n1, "WARN the index is corrupt")
		return nil
	})
	want(t, text, "the index is corrupt", "!starting")
}

func TestUndecodedBytesAreQuotedByLength(t *testing.T) {
	for text, want := range map[string]string{
		`0x17ff840110 "c1.3" 0x0101 "q<W!"; 0x000102030405060708090a`: `15 B "c1.3"; 11 B`,
		"0x0102":                        "0x0102",
		"zxid 0x0000000100000003000000": "zxid 0x0000000100000003000000",
	} {
		if got := words.Quote(text, 100); got != want {
			t.Errorf("%s is quoted as %s, want %s", text, got, want)
		}
	}
}

func TestServersThatCannotReachEachOtherAreLeftOut(t *testing.T) {
	tell := func(servers ...sim.NodeID) string {
		return rows("the answer is wrong", func(s *script) named {
			s.Fault("partition", n1, n2, n3)
			for _, id := range servers {
				s.Log(id, "ERROR: failed to reach a peer: connection refused")
			}
			s.Log(n1, "ERROR: cannot decode the snapshot")
			get := s.Invoke("get(k1)")
			s.Complete(get, "7")
			return named{get}
		})
	}
	want(t, tell(n1, n2), "connection refused")
	if got := tell(n1, n2, n3); strings.Contains(got, "connection refused") || !strings.Contains(got, "cannot decode") {
		t.Errorf("of a cluster, want only the other error; got:\n%s", got)
	}
}
