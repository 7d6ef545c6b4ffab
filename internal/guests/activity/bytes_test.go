package activity

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

var c1 = sim.Client(1)

func (s *script) invoke(call string) *Operation {
	s.wait(c1, time.Millisecond)
	seq := s.add(sim.KindInvoke, c1, 0, "", "c1#1 "+call)
	s.records[seq-1].K = seq
	return &Operation{Call: call, Invoked: seq}
}

func (s *script) complete(op *Operation, result string) {
	op.Result, op.Returned = result, s.add(sim.KindReturn, c1, 0, "", "c1#1 "+op.Call+" -> "+result)
	s.records[op.Returned-1].K = op.Invoked
}

func (s *script) fault(kind string, node sim.NodeID) {
	s.head.Struck = append(s.head.Struck, sim.Struck{Fault: s.add(sim.KindFault, 0, 0, "", kind), Kind: kind, Nodes: []sim.NodeID{node}})
}

// crash restarts a node, and erases its writes to some files.
func (s *script) crash(node sim.NodeID, erased ...string) {
	s.fault("crash", node)
	for _, file := range erased {
		s.head.Erased = append(s.head.Erased, sim.Erased{Crash: s.head.Len + 1, Words: fmt.Sprintf("1 write to %q", file)})
	}
	s.restart(node)
}

func (s *script) disk(node sim.NodeID, file string, kinds ...sim.Kind) {
	for _, kind := range kinds {
		if seq := s.add(kind, node, 0, file, ""); kind == sim.KindSynced && s.records[seq-2].Kind == sim.KindSync {
			s.records[seq-1].Cause = seq - 1
		}
	}
}

// exchange is a request and its reply on an open connection.
func exchange(client, server socket, request, reply string) {
	client.deliver(client.send(request))
	client.deliver(server.send(reply))
}

// rows follows a violation through a script, which returns the operations that it names.
func rows(text string, f func(*script) []*Operation) string {
	return rowsOf(Violation{Text: text}, f)
}

func rowsOf(v Violation, f func(*script) []*Operation) string {
	trace, events := play(func(s *script) {
		for _, op := range f(s) {
			v.Operations = append(v.Operations, *op)
		}
	})
	told := Follow(trace, events, v, 15)
	slices.SortFunc(told, func(a, b *Event) int { return int(a.Seq) - int(b.Seq) })
	var lines []string
	for _, e := range told {
		if e.Kind != sim.KindReturn {
			text, note := e.Sentence()
			lines = append(lines, text+" ("+note+")"+map[bool]string{true: " FORGOTTEN"}[e.Forgotten])
		}
	}
	return strings.Join(lines, "\n")
}

// want checks that a text has each part, or lacks it if it begins with "!".
func want(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if lacks, negated := strings.CutPrefix(part, "!"); strings.Contains(text, lacks) == negated {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
}

func TestResultThatWasReadFromAnotherReply(t *testing.T) {
	const misread = "probably read as the result of "
	t.Run("housekeeping", func(t *testing.T) {
		want(t, rows("phantom", func(s *script) []*Operation {
			op := s.invoke("get(k0)")
			client, server := s.dial(c1, n2)
			s.deliver(client.send("[client setinfo a]"))
			late := server.send("[OK]")
			s.wait(c1, 3*time.Second)
			client.send("get k0")
			s.deliver(late)
			s.complete(op, `"OK"`)
			return []*Operation{op}
		}), "c1 receives from n2: [OK] (the reply to [client setinfo a] of 0.007s; "+misread+"c1's get(k0), which ended before the reply to its own get k0 arrived)")
	})
	t.Run("waiting in the socket of an app", func(t *testing.T) {
		want(t, rows("phantom", func(s *script) []*Operation {
			app, db := s.dial(n1, n2)
			exchange(app, db, "get k1", `"c2.7"`)
			op := s.invoke("get(k0)")
			client, server := s.dial(c1, n1)
			s.deliver(client.send("GET /k0"))
			own := app.send("get k0")
			s.deliver(server.send("200 OK c2.7"))
			s.complete(op, `"c2.7"`)
			s.deliver(own)
			return []*Operation{op}
		}), `n1 receives from n2: "c2.7" (the reply to get k1 of `, misread+"n1's reply to GET /k0")
	})
	for result, parts := range map[string][]string{
		`"c2.7"`: {misread + `c1's get(k0), whose own get k0 got "c1.1"`},
		`"c1.1"`: {"!" + misread},
		`"c9.9"`: {"!" + misread},
	} {
		t.Run("pipelined "+result, func(t *testing.T) {
			want(t, rows("phantom", func(s *script) []*Operation {
				client, server := s.dial(c1, n2)
				s.invoke("get(k1)")
				s.deliver(client.send("get k1"))
				op := s.invoke("get(k0)")
				s.deliver(client.send("get k0"))
				s.deliver(server.send(`"c2.7"; "c1.1"`))
				s.complete(op, result)
				return []*Operation{op}
			}), parts...)
		})
	}
}

func TestLateReplyOnAConnectionThatIsUsedAgain(t *testing.T) {
	for reuses, part := range map[bool]string{true: "after n1 has sent its next request on that connection: OK", false: "!next request"} {
		want(t, rows(`"c1.3" is lost`, func(s *script) []*Operation {
			client, server := s.dial(n1, n2)
			s.deliver(client.send("set k c1.3"))
			reply := server.send("OK")
			if s.wait(n1, time.Second); reuses {
				client.send("set k c1.4")
			}
			s.deliver(reply)
			return nil
		}), "set k c1.3", part)
	}
}

func TestOperationIsFollowedToTheDatabase(t *testing.T) {
	want(t, rows("wrong total", func(s *script) []*Operation {
		app, db := s.dial(n1, n2)
		for i := range 5 {
			s.wait(n1, time.Millisecond)
			exchange(app, db, "SELECT total", fmt.Sprint("SELECT 1: ", i))
		}
		op := s.invoke("total()")
		client, server := s.dial(c1, n1)
		s.deliver(client.send("GET /total"))
		exchange(app, db, "SELECT total", "SELECT 1: 9")
		s.deliver(server.send("200 OK 9"))
		s.complete(op, "9")
		return []*Operation{op}
	}), "n2 receives from n1: SELECT total (the reply arrives: SELECT 1: 9)", "!SELECT 1: 4", "!probably")
}

func TestRequestThatReachesAServerTwice(t *testing.T) {
	const twice, set = "request reached n2 twice, first at ", "set k0 c1.8"
	crashed := func(s *script, from sim.NodeID) {
		client, _ := s.dial(from, n2)
		s.deliver(client.send(set))
		s.crash(n2)
	}
	for name, c := range map[string]struct {
		play func(*script)
		want []string
	}{
		"retry after a crash": {func(s *script) {
			op := s.invoke(`put(k0,"c1.8")`)
			crashed(s, c1)
			s.call(c1, n2, set, "OK")
			s.complete(op, "ok")
		}, []string{set + " (no reply; it arrives again at 0.011s)", "c1's " + twice + "0.008s", "n2 crashes"}},
		"retry of an app": {func(s *script) {
			crashed(s, n1)
			s.call(n1, n2, "multi; "+set+"; exec", "OK; QUEUED; (OK)")
		}, []string{"n1's " + twice}},
		"another operation": {func(s *script) {
			op := s.invoke(`put(k0,"c1.8")`)
			crashed(s, c1)
			s.complete(op, "unknown")
			s.invoke(`put(k0,"c1.8")`)
			s.call(c1, n2, set, "OK")
		}, []string{"!twice"}},
		"poll": {func(s *script) {
			s.call(n1, n2, set, "OK")
			crashed(s, n1)
			s.call(n1, n2, set, "OK")
		}, []string{"!twice"}},
		"concurrent": {func(s *script) {
			first, _ := s.dial(n1, n2)
			second, _ := s.dial(n1, n2)
			s.deliver(first.send(set))
			s.deliver(second.send(set))
		}, []string{set, "!twice", "!again"}},
		"retransmission": {func(s *script) {
			client, _ := s.dial(n1, n2)
			s.deliver(client.send(set))
			s.wait(n1, time.Second)
			s.deliver(client.send(set, ", resent"))
		}, []string{set, "!twice"}},
		"first attempt lost": {func(s *script) {
			client, _ := s.dial(n1, n2)
			s.lose(client.send(set))
			s.call(n1, n2, set, "OK")
		}, []string{"!twice"}},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, rows(`"c1.8" is back`, func(s *script) []*Operation { c.play(s); return nil }), c.want...)
		})
	}
}

func TestReplyBeforeTheDisk(t *testing.T) {
	write, synced := []sim.Kind{sim.KindWrite}, []sim.Kind{sim.KindWrite, sim.KindSync, sim.KindSynced}
	crash := func(s *script) { s.crash(n2, "wal") }
	kill := func(s *script) {
		s.add(sim.KindCrash, n2, 0, "", "is terminated by a signal; what it has written to the operating system is kept")
	}
	for name, c := range map[string]struct {
		before, after []sim.Kind // the reply to the commit
		stop          func(*script)
		want          []string
	}{
		"unwritten": {nil, nil, kill, []string{"commit (the reply arrives: COMMIT; n2 replied before any write to its disk, and is killed 3ms later)",
			"n2 is killed at the end of its grace period (9ms after the signal", "SET synchronous_commit = off"}},
		"unsynced":         {write, nil, crash, []string{`n2 replied before its write to "wal" was synced, and crashes 3ms later`, "!grace"}},
		"written too late": {nil, write, crash, []string{"n2 replied before any write to its disk, and crashes"}},
		"an earlier sync":  {[]sim.Kind{sim.KindWrite, sim.KindSynced}, nil, crash, []string{`before its write to "wal" was synced`}},
		"synced":           {synced, nil, crash, []string{"!replied before"}},
		"synced in time":   {nil, synced, crash, []string{"!replied before"}},
		"kept by a kill":   {write, nil, kill, []string{"!replied before"}},
		"never stopped":    {nil, nil, func(*script) {}, []string{"!replied before"}},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, rows(`"c1.3" is lost`, func(s *script) []*Operation {
				s.disk(n2, "wal", synced...)
				client, server := s.dial(n1, n2)
				exchange(client, server, "SET synchronous_commit = off", "SET")
				s.fault("terminate", n2)
				exchange(client, server, "begin", "BEGIN")
				exchange(client, server, "INSERT c1.3", "INSERT 0 1")
				s.deliver(client.send("commit"))
				s.wait(n2, time.Millisecond)
				s.disk(n2, "wal", c.before...)
				s.deliver(server.send("COMMIT"))
				s.wait(n2, 2*time.Millisecond)
				s.disk(n2, "wal", c.after...)
				c.stop(s)
				return nil
			}), append(c.want, "!INSERT 0 1; n2 replied", "!FORGOTTEN")...)
		})
	}
}

func TestReplyBeforeAnythingIsStoredOrPassedOn(t *testing.T) {
	for _, c := range []struct {
		call     string
		passesOn bool
		want     string
	}{
		{"submit", false, "n1 replied before it had stored or passed on anything, and crashes 1ms later) FORGOTTEN"},
		{"submit", true, "!replied before"},
		{"get", false, "!replied before"},
	} {
		want(t, rows(`"c1.3" is lost`, func(s *script) []*Operation {
			op := s.invoke(c.call + `("c1.3")`)
			client, server := s.dial(c1, n1)
			s.deliver(client.send("POST /jobs/c1.3"))
			if c.passesOn {
				s.call(n1, n2, "set c1.3", "OK")
			}
			s.deliver(server.send("200 OK"))
			s.complete(op, "true")
			s.crash(n1)
			audit := s.invoke("effects()")
			s.complete(audit, "[]")
			return []*Operation{audit, op}
		}), c.want)
	}
}

func TestWorkThatAServerTakesAndLoses(t *testing.T) {
	const lost = "n1 crashes 1ms later, and has sent nothing about c1.3"
	for name, c := range map[string]struct {
		then func(*script)
		want string
	}{
		"a crash":          {func(s *script) { s.wait(n1, time.Millisecond); s.crash(n1) }, lost},
		"no crash":         {func(*script) {}, "!nothing about"},
		"a later crash":    {func(s *script) { s.wait(n1, time.Minute); s.crash(n1) }, "!nothing about"},
		"it is passed on":  {func(s *script) { s.call(n1, n2, "RPUSH done c1.3", "1"); s.crash(n1) }, "!nothing about"},
		"it is sent again": {func(s *script) { s.crash(n1); s.call(n1, n2, "LPOP jobs", `"c1.3"`) }, "!nothing about"},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, rowsOf(Violation{Text: `"c1.3" is lost`, Missing: "c1.3"}, func(s *script) []*Operation {
				s.call(n1, n2, "BRPOP jobs 5", `("jobs", "c1.3")`)
				c.then(s)
				return nil
			}), c.want)
		})
	}
}

func TestWhatANodeIsDoingAtAFault(t *testing.T) {
	var idle, serving, between, over uint64
	trace, events := play(func(s *script) {
		client, server := s.dial(n1, n2)
		idle = s.head.Len
		exchange(client, server, "begin", "BEGIN")
		s.deliver(client.send("UPDATE a"))
		s.disk(n2, "wal", sim.KindWrite, sim.KindSync)
		serving = s.head.Len
		s.disk(n2, "wal", sim.KindSynced)
		s.deliver(server.send("UPDATE 1"))
		between = s.add(sim.KindFault, 0, 0, "", "")
		exchange(client, server, "commit", "COMMIT")
		over = s.add(sim.KindFault, 0, 0, "", "")
	})
	for _, c := range []struct {
		node sim.NodeID
		at   uint64
		want string
	}{
		{n2, idle, ""},
		{n2, serving, `while serving UPDATE a from n1 in an open transaction and syncing "wal"`},
		{n1, serving, "while waiting for the reply of n2 to UPDATE a in an open transaction"},
		{n1, between, "while a transaction of n1 is open, after UPDATE a"},
		{n1, over, ""},
	} {
		if got := Doing(trace, events, c.node, trace.At(c.at)); got != c.want {
			t.Errorf("%v at #%d: got %q, want %q", c.node, c.at, got, c.want)
		}
	}
}

func TestANodeIsNotDoingWhatIsOver(t *testing.T) {
	long := "MULTI" + strings.Repeat("; SET a b", 30)
	for name, c := range map[string]struct{ request, reply, want string }{
		"cut value":    {`MULTI; HSET a b '{"c": "d…'; EXEC`, "OK; QUEUED; (1)", "!while"},
		"without EXEC": {long, "OK" + strings.Repeat("; QUEUED", 30), "a transaction of n1 is open"},
		"one-way":      {"gossip a", "", "!while"},
		"blocking":     {"blpop a 0", "", "while serving blpop a 0"},
	} {
		trace, events := play(func(s *script) {
			client, server := s.dial(n1, n2)
			s.deliver(client.send(c.request))
			if c.reply != "" {
				s.deliver(server.send(c.reply))
			}
		})
		t.Run(name, func(t *testing.T) { want(t, Doing(trace, events, n2, trace.At(trace.Len)), c.want) })
	}
}

func TestJobIsFollowedByTheNameThatItsLibraryGaveIt(t *testing.T) {
	const add = "evalsha 5e1f0a9b7c3d2e4f6a8b"
	job := func(i int) string { return fmt.Sprintf("7f3a9c1e-%04d-4b2d-a6e8", i) }
	want(t, rows(`"c1.3" has not run`, func(s *script) (named []*Operation) {
		app, db := s.dial(n1, n2)
		for i := 3; i < 9; i++ {
			op := s.invoke(fmt.Sprintf(`submit("c1.%d")`, i))
			client, server := s.dial(c1, n1)
			s.deliver(client.send(fmt.Sprint("POST /jobs/c1.", i)))
			exchange(app, db, add+" "+job(i)+" (binary)", "1")
			s.deliver(server.send("200 OK"))
			s.complete(op, "true")
			s.call(n3, n2, "lrem active 1 "+job(i), "1")
			named = append(named, op)
		}
		return named[:1]
	}), "lrem active 1 "+job(3), "!"+job(4), "!"+job(8))
}

func TestResultFromAnotherCommandOfABatch(t *testing.T) {
	read := func(result string) string {
		return rows("a wrong value of k1", func(s *script) []*Operation {
			op := s.invoke("get(k1)")
			client, server := s.dial(c1, n1)
			exchange(client, server, "GET k0; GET k1", `"c2.1"; "c2.2"`)
			s.complete(op, result)
			return []*Operation{op}
		})
	}
	want(t, read(`"c2.1"`), `c1 probably took "c2.1", the reply to GET k0, for the result of its get(k1)`)
	want(t, read(`"c2.2"`), "!probably")
}

func TestTheLastLineWithTheIDIsKept(t *testing.T) {
	trace, events := play(func(s *script) {
		for _, id := range []string{"c1.3", "c1.4", "c1.5"} {
			s.complete(s.invoke(`submit("`+id+`")`), "true")
		}
		for _, state := range []string{"new", "checked", "reserved"} {
			s.wait(n1, time.Second)
			s.log(n1, "order c1.3 is "+state)
		}
		s.wait(n1, 5*time.Second)
		s.log(n1, "order c1.4 is paid")
		s.crash(n1)
		s.wait(n1, 5*time.Second)
		s.log(n1, "order c1.5 is shipped")
	})
	told := Follow(trace, events, Violation{Text: "order c1.3 is still open", Nodes: []sim.NodeID{n1}}, 3)
	var got []string
	for _, e := range told {
		got = append(got, e.Content)
	}
	if want := []string{"order c1.3 is reserved", "order c1.3 is checked", "order c1.3 is new"}; !slices.Equal(got, want) || !told[0].LastOfID {
		t.Errorf("got %q, want %q", got, want)
	}
}
