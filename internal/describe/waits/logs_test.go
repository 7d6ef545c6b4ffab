package waits

import "testing"

func TestErrorThatANodeKeepsLogging(t *testing.T) {
	rule(t, ofAudit, "n2 keeps logging", func(s *scene) {
		from, to, gap := 10*second, recent, either(s.given("there are three"), 5*second, 40*second)
		if !s.given("they began long ago") {
			from, gap = 52*second, second
		}
		if !s.given("they go on") {
			to = 20 * second
		}
		line := either(s.given("it is an error"), "cannot reach n1", "reached n1")
		line = either(s.given("it is the program's own"), line, "distsim: "+line)
		s.every(n2, gap, from, to, func() {
			if !s.given("no replica has logged it first") {
				s.Log(n1, line)
			}
			s.Log(n2, line)
		})
		if !s.given("the chain has no root") {
			s.exit(n3)
		}
	})
}

func TestLastLinesOfAStuckNode(t *testing.T) {
	rule(t, ofClient, "aside: c1 logged its last error at 1.000s: cannot connect", func(s *scene) {
		if s.given("a fault came before it") {
			s.Fault("partition")
		}
		s.at(c1, second)
		s.Log(c1, "cannot connect")
		s.Wait(c1, second)
		if !s.given("none came after it") {
			s.Fault("partition")
		}
		s.Log(c1, "waiting")
		s.blockIn("select")
	})
	rule(t, ofClient, "c1 logged its last line", func(s *scene) {
		s.Fault("partition")
		s.blockIn("select")
		s.at(c1, either(s.given("it is old"), second, recent))
		s.Log(c1, either(s.given("it is not the last error"), "waiting", "cannot connect"))
	})
}

func TestErrorSaysWhereItsTracebackBegins(t *testing.T) {
	rule(t, ofAudit, "; its traceback begins in run (q/work.py:4)", func(s *scene) {
		s.Log(n2, "Exception in thread w1:")
		if s.given("it has one") {
			s.Log(n2, "Traceback (most recent call last):")
		}
		s.Log(n2, `  File "/app/q/work.py", line 4, in run`)
		s.Log(n2, `  File "/app/q/conn.py", line 9, in send`)
	})
}

func TestErrorsOfAServerThatDoesNotAnswer(t *testing.T) {
	rule(t, ofClient, "aside: n1 keeps logging", func(s *scene) {
		s.order(either(s.given("the request is to that server"), n1, n2), "GET /a")
		s.every(n1, 5*second, second, recent, func() { s.Log(n1, "cannot open the index") })
		s.exit(n3)
	})
	rule(t, ofClient, "n1 sent its last request", func(s *scene) {
		s.Call(n1, n2, "JOIN", "OK")
		s.order(either(s.given("the request is to that server"), n1, n2), "GET /a")
	})
}

func TestKeysLeaveOutWhatDiffersBetweenSeeds(t *testing.T) {
	trace := traceOf(nil, func(s *scene) {
		s.connect(n2, n1).poll(second, recent, "READ g7", "ERR no group g7 on this server")
	})
	if waits := Of(trace, ofAudit); len(waits) != 1 || waits[0].Key != "keeps getting ERR no group on for READ" {
		t.Errorf("got %+v, want one key with four words of the reply", waits)
	}
}
