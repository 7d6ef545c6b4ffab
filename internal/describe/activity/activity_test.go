package activity

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type (
	script = tracetest.Script
	socket = tracetest.Socket
)

var (
	n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)
	c1         = sim.Client(1)

	want = tracetest.Want
)

// play returns the trace of a script, and the events that the script has added.
func play(f func(*script)) (*sim.Trace, []*Event) {
	t := tracetest.Play(f)
	return t, Of(t, t.Len)[1:]
}

func TestLogLineNamesItsRequestAndTheFateOfTheReply(t *testing.T) {
	const on = "on charge c1.3 from n1"
	for name, c := range map[string]struct {
		then func(s *script, client, server socket)
		want string
	}{
		"answered": {func(s *script, _, server socket) { s.Deliver(server.Send("ok")) }, on + "; the reply arrives: ok"},
		"lost":     {func(s *script, _, server socket) { s.Lose(server.Send("ok")) }, on + "; the reply is lost: ok"},
		"held":     {func(_ *script, _, server socket) { server.Send("ok") }, on + "; the reply is sent: ok"},
		"crashed":  {func(s *script, _, _ socket) { s.Restart(n2) }, on + "; no reply"},
		"resent": {func(s *script, _, server socket) {
			server.Send("ok")
			s.Wait(n2, time.Second)
			s.Deliver(server.Resend("ok"))
		}, on + "; the reply arrives at 1.008s: ok"},
		"timed out": {func(s *script, client, server socket) {
			reply := server.Send("ok")
			s.Wait(n1, time.Second)
			client.Control("tcp.Fin")
			s.Deliver(reply)
		}, on + "; the reply arrives after n1 has closed the connection: ok"},
		"client restarted": {func(s *script, _, server socket) {
			reply := server.Send("ok")
			s.Restart(n1)
			s.Deliver(reply)
		}, on + "; the reply is lost: ok"},
		"half of a reply": {func(s *script, _, server socket) {
			s.Lose(server.Send("ok"))
			s.Deliver(server.Send("more"))
		}, on + "; the reply is lost: ok; more"},
		"housekeeping": {func(s *script, _, server socket) {
			s.Deliver(server.Send("[HTTP/2 PING]"))
			s.Deliver(server.Send("ok"))
		}, on + "; the reply arrives: ok"},
		"overlapping requests": {func(s *script, client, server socket) {
			s.Deliver(client.Send("charge c1.4"))
			s.Deliver(server.Send("ok"))
		}, on},
	} {
		t.Run(name, func(t *testing.T) {
			_, events := play(func(s *script) {
				client, server := s.Dial(n1, n2)
				s.Deliver(client.Send("charge c1.3"))
				s.Log(n2, "2026/01/02 03:04:05 charged \x1b[31m")
				c.then(s, client, server)
			})
			if text, note := events[1].Sentence(); text != "n2 logs: charged [31m" || note != c.want {
				t.Errorf("got %q (%s), want the note %s", text, note, c.want)
			}
		})
	}
}

func TestPushAfterCloseIsNotReceived(t *testing.T) {
	_, events := play(func(s *script) {
		client, server := s.Dial(n1, n2)
		s.Deliver(client.Send("PSYNC"))
		s.Deliver(server.Send("CONTINUE"))
		s.Wait(n2, time.Second)
		push := server.Send("SADD b c1.3")
		s.Wait(n1, time.Second)
		client.Control("tcp.Fin")
		s.Deliver(push)
	})
	const want = "n1 has closed its connection to n2, and so does not receive: SADD b c1.3"
	if text, _ := events[len(events)-1].Sentence(); text != want {
		t.Errorf("got %q, want %q", text, want)
	}
}

func TestLogLineAmongConcurrentRequests(t *testing.T) {
	_, events := play(func(s *script) {
		s.Call(n1, n2, "charge c1.2", "ok")
		for _, request := range []string{"charge c1.3", "charge c1.30"} {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Send(request))
		}
		s.Wait(n2, time.Millisecond)
		for _, line := range []string{"charged c1.3", "charged c1.30", "compacting", "archived c1.2"} {
			s.Log(n2, line)
		}
	})
	var got []string
	for _, e := range events[3:] {
		_, note := e.Sentence()
		got = append(got, note)
	}
	if want := []string{"on charge c1.3 from n1; no reply", "on charge c1.30 from n1; no reply", "", ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLineOfABackgroundJobHasNoRequest(t *testing.T) {
	_, events := play(func(s *script) {
		s.Wait(n2, time.Second)
		s.Log(n2, "collected b7")
		client, _ := s.Dial(n1, n2)
		s.Deliver(client.Send("tag b8"))
		s.Wait(n2, time.Millisecond)
		s.Log(n2, "collected b8")
	})
	if text, note := events[2].Sentence(); note != "" {
		t.Errorf("got %s (%s), want no request", text, note)
	}
}

func TestMessageThatArrivesAfterTheViolationIsToldByItsSending(t *testing.T) {
	var sent uint64
	trace, _ := play(func(s *script) {
		client, _ := s.Dial(n1, n2)
		sent = client.Send("replicate " + strings.Repeat("x", 200) + " c1.3")
		s.Wait(n1, time.Second)
		s.Deliver(sent)
	})
	text, note := Of(trace, sent+1)[1].Sentence()
	if !strings.HasPrefix(text, "n1 sends to n2: replicate x") || !strings.HasSuffix(text, "x… c1.3") || note != "it arrives at 1.007s" {
		t.Errorf("got %s (%s)", text, note)
	}
}
