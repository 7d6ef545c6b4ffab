package waits

import (
	"testing"

	"distsim/internal/guests"
)

func TestSessionHoldsAnAdvisoryLockAcrossACommit(t *testing.T) {
	const held = "path: n1 has a session of n2 that holds the advisory lock 1: it sent `SELECT pg_advisory_lock(1)` at 0.0"
	play := func(s *scene) {
		s.connect(n3, n1).statement(1, "SELECT pg_try_advisory_lock(1)", &guests.Session{})
		holder, locks := s.connect(n2, either(s.given("the server is the same"), n1, n3)), []guests.Lock{{Key: "1", Request: 2}}
		holder.statement(1, "BEGIN", &guests.Session{Transaction: 1})
		holder.statement(2, "SELECT pg_advisory_lock(1)", &guests.Session{Transaction: 1, Locks: locks})
		holder.statement(3, "COMMIT", &guests.Session{Locks: either(s.given("the lock outlasts the commit"), locks, nil)})
		if !s.given("the server has the session") {
			holder.reset()
		}
		s.blockIn("select")
		function := either(s.given("the request is for a lock"), "pg_advisory_lock", "pg_sleep")
		s.connect(c1, n1).statement(1, "SELECT "+function+either(s.given("the key is the same"), "(1)", "(2)"), nil)
	}
	rule(t, ofClient, held, play)
	want(t, linesOf(traceOf(func(string) bool { return true }, play), ofClient), "!session of n3")
}

func TestSharedLocksDoNotConflict(t *testing.T) {
	rule(t, ofClient, "!holds the advisory lock", func(s *scene) {
		lock := guests.Lock{Key: "1", Request: 1, Shared: s.given("the held lock is shared")}
		s.connect(n2, n1).statement(1, "SELECT take(1)", &guests.Session{Locks: []guests.Lock{lock}})
		s.blockIn("select")
		s.connect(c1, n1).statement(1, "SELECT pg_advisory_lock"+either(s.given("the wanted one is"), "_shared(1)", "(1)"), nil)
	})
}

func TestIdleTransactionOfPostgres(t *testing.T) {
	rule(t, ofClient, "after `UPDATE a` in an open transaction", func(s *scene) {
		s.blockIn("select")
		s.connect(c1, n1).statement(1, "UPDATE b", nil)
		p, open := s.connect(n2, n1), &guests.Session{Transaction: 1}
		p.statement(1, "BEGIN", open)
		s.at(n2, either(s.given("it has long been idle"), second, recent))
		after := either(s.given("the server says that it is open"), open, &guests.Session{})
		p.statement(2, "UPDATE a", either(s.given("its statement is over"), after, nil))
	})
}

func TestIdleTransactionOfAnotherProtocol(t *testing.T) {
	rule(t, ofClient, "n1 has a session of n2 that may hold locks", func(s *scene) {
		p := s.connect(n2, n1).ask(either(s.given("it is not of Redis"), "BEGIN", "MULTI")).reply("OK")
		if s.given("its commit is lost") {
			s.Lose(p.client.Send("COMMIT"))
		} else {
			p.ask("COMMIT").reply("OK")
		}
		s.order(n1, "UPDATE a")
	})
}

func TestSessionWhoseClientCannotEndIt(t *testing.T) {
	for part, lose := range map[string]func(*pipe){
		"; n2 lost that connection in its crash at 0.004s [crash]":      func(p *pipe) { p.s.losePower(n2) },
		"; a fault dropped that connection at 0.004s [drop_connection]": (*pipe).drop,
	} {
		rule(t, ofClient, "after `BEGIN`"+part, func(s *scene) {
			if p := s.connect(n2, n1).ask("BEGIN").reply("OK"); s.given("the connection is lost") {
				lose(p)
			}
			s.order(n1, "UPDATE a")
		})
	}
}

func TestHolderOfAnAdvisoryLockThatHasCrashed(t *testing.T) {
	rule(t, ofClient, "n2 lost that connection in its crash", func(s *scene) {
		s.connect(n2, n1).statement(1, "SELECT pg_advisory_lock(1)", &guests.Session{Locks: []guests.Lock{{Key: "1", Request: 1}}})
		if s.given("it has") {
			s.losePower(n2)
		}
		s.blockIn("select")
		s.connect(c1, n1).statement(1, "SELECT pg_advisory_lock(1)", nil)
	})
}

func TestUnlockWaitsForNoHolder(t *testing.T) {
	rule(t, ofClient, "holds the advisory lock", func(s *scene) {
		s.connect(n2, n1).statement(1, "SELECT pg_advisory_lock(1)", &guests.Session{Locks: []guests.Lock{{Key: "1", Request: 1}}})
		s.blockIn("select")
		s.connect(c1, n1).statement(1, either(s.given("it locks"), "SELECT pg_advisory_xact_lock(1)", "SELECT pg_advisory_unlock(1)"), nil)
	})
}
