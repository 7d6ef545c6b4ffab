package waits

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/testdata/generators/tracetest"
)

func TestWhatAThreadWaitsFor(t *testing.T) {
	for part, c := range map[string]struct {
		native bool
		thread thread
	}{
		"waits for an HTTP response":          {false, thread{State: "select", Within: "net/http.(*persistConn).roundTrip"}},
		"has waited since 2.000s in a select": {false, thread{State: "select", Since: 2 * second}},
		"sleeps for 1h0m0s, until 3600.000s":  {false, thread{State: "sleep", Sleep: time.Hour, Due: time.Hour}},
		"is running; no timer is set":         {false, thread{State: "runnable"}},
		"waits for I/O <":                     {false, thread{State: "IO wait"}},
		", sleeps <":                          {true, thread{State: "clock_nanosleep"}},
		"waits in futex <":                    {true, thread{State: "futex"}},
		"waits for a mutex <":                 {true, thread{State: "futex", Holder: 9}},
	} {
		rule(t, ofClient, part, func(s *scene) {
			s.states[c1].Native = c.native
			blocked := s.blockIn("")
			c.thread.ID, c.thread.Operations = blocked.ID, blocked.Operations
			*blocked = c.thread
		})
	}
	rule(t, ofClient, "no timer is due before", func(s *scene) {
		s.blockIn("select")
		s.states[c1].Timer = either(s.given("the next is far off"), time.Hour, end+second)
	})
	rule(t, ofClient, "waits to read from n1", func(s *scene) {
		s.states[c1].Native = true
		reader := s.blockIn(either(s.given("it is no poll"), either(s.given("nor a select"), "read", "pselect6"), "ppoll")).ID
		s.connect(c1, n1).near.Reader = reader
	})
	rule(t, ofClient, "called by pool.take, for q.Work", func(s *scene) {
		s.blockIn("select", "pool.wait", "pool.take", either(s.given("the outermost function is of another library"), "q.Work", "pool.Run"))
	})
}

func TestMutexWhoseHolderHasEnded(t *testing.T) {
	rule(t, ofAudit, "goroutine 9 of n1 locked that mutex in q.put (q.go:4), and has ended without unlocking it", func(s *scene) {
		waiter := s.run(n1, "sync.Mutex.Lock", "q.get")
		waiter.Holder, waiter.LockedAt = 9, guests.Frame{Function: "q.put", Place: "q.go:4"}
		waiter.Since = either(s.given("the wait is old"), second, recent)
		s.states[n1].Partial = !s.given("all threads are listed")
	})
}

func TestLongestWaitForAMutexIsFollowed(t *testing.T) {
	rule(t, ofAudit, "goroutine 2 of n1 has waited", func(s *scene) {
		for _, since := range []time.Duration{2 * second, either(s.given("it is the longer"), second, 3*second)} {
			waiter := s.run(n1, "sync.Mutex.Lock")
			waiter.Holder, waiter.Since = 9, since
		}
	})
}

func TestCycleOfMutexes(t *testing.T) {
	trace := traceOf(nil, func(s *scene) {
		s.run(c1, "chan receive", "main.main")
		s.run(c1, "sync.Mutex.Lock", "q.a").Holder = 3
		s.run(c1, "sync.Mutex.Lock", "q.b").Holder = 2
	})
	want(t, linesOf(trace, deadlock), "path: goroutine 3 of c1 holds that mutex, and waits for a mutex in q.b",
		"path: goroutine 2 of c1 holds that mutex <", "!main.main", "!has ended")
	v := deadlock
	v.Stack = "goroutine 1 [a]\n\ngoroutine 2 [b]\n\ngoroutine 3 [c]\n"
	want(t, Stacks(trace, v, strings.ToUpper), "goroutine 3 [c]\n\ngoroutine 2 [b]\n\ngoroutine 1 [a]\n")
	v = ofAudit
	want(t, Stacks(trace, v, strings.ToUpper), "C1, goroutine 3 [sync.Mutex.Lock]\nC1, goroutine 2 [")
}

func TestDeadlockBeginsWithAnOperationOrTheMainThread(t *testing.T) {
	rule(t, deadlock, "path: c1 waits for a value from a channel in main.main (a.go:1) <", func(s *scene) {
		s.run(c1, "chan receive", "main.main")
		if !s.given("no operation is open") {
			s.blockIn("select")
		}
	})
}

func TestViolationKeepsItsStacksIfTheChainStaysInItsNodes(t *testing.T) {
	v := ofClient
	v.Stack = "its own"
	tracetest.Rule(t, v.Stack, func(given tracetest.Given) string {
		return Stacks(traceOf(given, func(s *scene) {
			if p := s.order(n1, "GET /a"); !given("no server is in it") {
				p.far.LastReader = s.run(n1, "sleep", "shop.serve").ID
			}
		}), v, strings.ToUpper)
	})
}

func TestGoroutinesThatAnotherMayWaitFor(t *testing.T) {
	rule(t, ofClient, "aside: meanwhile goroutine 1 of c1", func(s *scene) {
		s.run(c1, either(s.given("it cannot send"), "chan send", "chan receive"), "q.deliver")
		s.blockIn(either(s.given("the waiter is not at a socket"), "select", "IO wait"), "q.Get")
	})
	rule(t, ofClient, "meanwhile goroutine 1 of c1", func(s *scene) {
		s.run(c1, "select", either(s.given("it is of the same package"), "q.loop", "log.loop"))
		s.blockIn("select", either(s.given("the waiter waits for goroutines to end"), "q.Close", "q.Get"))
	})
	rule(t, ofClient, "meanwhile goroutine 3", func(s *scene) {
		for _, f := range []string{"q.a", either(s.given("the second is at the place of the first"), "q.a", "q.b"), "q.c"} {
			s.run(c1, "chan send", f)
		}
		s.blockIn("select", "q.Get")
	})
}

func TestHandlerThatTheReaderHasStarted(t *testing.T) {
	rule(t, ofClient, "path: n1 sleeps in shop.serve", func(s *scene) {
		reader := s.run(n1, either(s.given("the reader is no event loop"), "IO wait", "epoll_wait"), "rpc.read").ID
		s.run(n1, "sleep", "shop.serve").Parent = either(s.given("it is the parent"), reader, 0)
		if !s.given("the goroutine is new") {
			s.snapshot(false)
		}
		p := s.order(n1, "GET /a")
		p.far.LastReader, p.far.Reader = reader, reader
	})
}

// faultWith makes n2 a suspect by a fault, as which it has the threads that it has now.
func (s *scene) faultWith() {
	s.connect(n2, n1).poll(second, 11*second, "RENEW a", "OK")
	s.Fault("partition")
	s.snapshot(false)
	s.states[n2].Threads = nil
}

func TestGoroutineThatIsBlockedSinceAFault(t *testing.T) {
	rule(t, ofAudit, "none did so at 11.002s, before the fault", func(s *scene) {
		s.run(n2, "select", either(s.given("none waited there before"), "q.poll", "q.await"))
		s.faultWith()
		s.run(n2, either(s.given("it is not at a socket"), "select", "IO wait"), "q.await")
		s.states[n2].Partial = !s.given("all threads are listed")
	})
	rule(t, ofAudit, "none did so", func(s *scene) {
		s.faultWith()
		s.run(n2, "sleep", "q.backOff").Sleep = either(s.given("it sleeps for long"), time.Hour, second)
	})
}

func TestGoroutineThatHasEndedSinceAFault(t *testing.T) {
	rule(t, ofAudit, "no goroutine of n2 runs q.poll any more", func(s *scene) {
		poller := s.run(n2, "select", "q.poll")
		poller.Operations = either(s.given("it ran no operation"), nil, []int{1})
		s.connect(n3, n2).far.LastReader = either(s.given("it served no connection"), 0, poller.ID)
		s.run(n2, "select", "q.poll.func1")
		s.faultWith()
		if !s.given("the process is the same") {
			s.Restart(n2)
		}
	})
}

func TestMainThreadOfANativeProgram(t *testing.T) {
	rule(t, ofAudit, "the main thread of n2", func(s *scene) {
		s.faultWith()
		s.states[n2].Native = s.given("it is native")
		since := either(s.given("it got stuck after the fault"), 12*second, second)
		s.run(n2, "futex").Since = either(s.given("that was long ago"), since, recent)
	})
}

func TestHolderOfAMutexIsNotCalledSilent(t *testing.T) {
	rule(t, ofClient, "!sent its last request", func(s *scene) {
		s.Call(c1, n1, "JOIN", "OK")
		holder := s.run(c1, "select", "q.put").ID
		s.blockIn("sync.Mutex.Lock").Holder = either(s.given("the thread holds one"), holder, 0)
	})
}

func TestMutexOfAServerThatDoesNotAnswer(t *testing.T) {
	rule(t, ofClient, "!n1 sent its last request", func(s *scene) {
		s.Call(n1, n2, "JOIN", "OK")
		s.run(n1, "sync.Mutex.Lock").Holder = either[int64](s.given("a thread waits for one"), 9, 0)
		s.order(n1, "GET /a")
	})
}

func TestSnapshotOfALaterFaultIsNoBaseline(t *testing.T) {
	rule(t, ofAudit, "runs q.poll any more", func(s *scene) {
		s.run(n2, "select")
		s.run(n2, "select", "q.poll")
		s.connect(n2, n1).poll(second, 11*second, "RENEW a", "OK")
		s.Fault("partition")
		s.Wait(n3, either(s.given("it is taken as the fault begins"), 0, second))
		s.states[n2].Partial = !s.given("it lists all threads")
		s.snapshot(false)
		s.states[n2] = &guests.State{ID: uint32(n2)}
	})
}

func TestThreadThatCannotWrite(t *testing.T) {
	rule(t, ofClient, "waits to write to n1", func(s *scene) {
		writer := s.blockIn(either(s.given("it is no event loop"), "IO wait", "epoll_wait")).ID
		s.connect(c1, n1).near.Writer = writer
	})
}

func TestHolderOfAMutexMayWaitForAnOlderRequest(t *testing.T) {
	rule(t, ofClient, "for the reply to `GET /a`", func(s *scene) {
		s.connect(c1, n1).ask("GET /a")
		holder := s.run(c1, "select", "q.put").ID
		s.blockIn("sync.Mutex.Lock").Holder = either(s.given("the thread holds one"), holder, 0)
	})
}
