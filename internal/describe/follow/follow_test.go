package follow

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/activity"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type (
	script = tracetest.Script
	named  = []*tracetest.Operation // by a violation
)

var (
	n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)
	c1         = sim.Client(1)

	want = tracetest.Want
)

// play returns the trace of a script, and the events that the script has added.
func play(f func(*script)) (*sim.Trace, []*activity.Event) {
	t := tracetest.Play(f)
	return t, activity.Of(t, t.Len)[1:]
}

// rows follows a violation through a script, which returns the operations that it names.
func rows(text string, f func(*script) named) string {
	return rowsOf(Violation{Text: text}, f)
}

func rowsOf(v Violation, f func(*script) named) string {
	trace, events := play(func(s *script) {
		for _, op := range f(s) {
			v.Operations = append(v.Operations, Operation(*op))
		}
	})
	told := From(trace, events, v, 15)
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

func TestResultThatWasReadFromAnotherReply(t *testing.T) {
	const misread = "probably read as the result of "
	t.Run("housekeeping", func(t *testing.T) {
		want(t, rows("phantom", func(s *script) named {
			op := s.Invoke("get(k0)")
			client, server := s.Dial(c1, n2)
			s.Deliver(client.Send("[client setinfo a]"))
			late := server.Send("[OK]")
			s.Wait(c1, 3*time.Second)
			client.Send("get k0")
			s.Deliver(late)
			s.Complete(op, `"OK"`)
			return named{op}
		}), "c1 receives from n2: [OK] (the reply to [client setinfo a] of 0.007s; "+misread+"c1's get(k0), which ended before the reply to its own get k0 arrived)")
	})
	t.Run("waiting in the socket of an app", func(t *testing.T) {
		want(t, rows("phantom", func(s *script) named {
			app, db := s.Dial(n1, n2)
			s.Exchange(app, db, "get k1", `"c2.7"`)
			op := s.Invoke("get(k0)")
			client, server := s.Dial(c1, n1)
			s.Deliver(client.Send("GET /k0"))
			own := app.Send("get k0")
			s.Deliver(server.Send("200 OK c2.7"))
			s.Complete(op, `"c2.7"`)
			s.Deliver(own)
			return named{op}
		}), `n1 receives from n2: "c2.7" (the reply to get k1 of `, misread+"n1's reply to GET /k0")
	})
	for result, parts := range map[string][]string{
		`"c2.7"`: {misread + `c1's get(k0), whose own get k0 got "c1.1"`},
		`"c1.1"`: {"!" + misread},
		`"c9.9"`: {"!" + misread},
	} {
		t.Run("pipelined "+result, func(t *testing.T) {
			want(t, rows("phantom", func(s *script) named {
				client, server := s.Dial(c1, n2)
				s.Invoke("get(k1)")
				s.Deliver(client.Send("get k1"))
				op := s.Invoke("get(k0)")
				s.Deliver(client.Send("get k0"))
				s.Deliver(server.Send(`"c2.7"; "c1.1"`))
				s.Complete(op, result)
				return named{op}
			}), parts...)
		})
	}
}

func TestLateReplyOnAConnectionThatIsUsedAgain(t *testing.T) {
	for reuses, part := range map[bool]string{true: "after n1 has sent its next request on that connection: OK", false: "!next request"} {
		want(t, rows(`"c1.3" is lost`, func(s *script) named {
			client, server := s.Dial(n1, n2)
			s.Deliver(client.Send("set k c1.3"))
			reply := server.Send("OK")
			if s.Wait(n1, time.Second); reuses {
				client.Send("set k c1.4")
			}
			s.Deliver(reply)
			return nil
		}), "set k c1.3", part)
	}
}

func TestOperationIsFollowedToTheDatabase(t *testing.T) {
	want(t, rows("wrong total", func(s *script) named {
		app, db := s.Dial(n1, n2)
		for i := range 5 {
			s.Wait(n1, time.Millisecond)
			s.Exchange(app, db, "SELECT total", fmt.Sprint("SELECT 1: ", i))
		}
		op := s.Invoke("total()")
		client, server := s.Dial(c1, n1)
		s.Deliver(client.Send("GET /total"))
		s.Exchange(app, db, "SELECT total", "SELECT 1: 9")
		s.Deliver(server.Send("200 OK 9"))
		s.Complete(op, "9")
		return named{op}
	}), "n2 receives from n1: SELECT total (the reply arrives: SELECT 1: 9)", "!SELECT 1: 4", "!probably")
}

func TestRequestThatReachesAServerTwice(t *testing.T) {
	const twice, set = "request reached n2 twice, first at ", "set k0 c1.8"
	crashed := func(s *script, from sim.NodeID) {
		client, _ := s.Dial(from, n2)
		s.Deliver(client.Send(set))
		s.Crash(n2)
	}
	for name, c := range map[string]struct {
		play func(*script)
		want []string
	}{
		"retry after a crash": {func(s *script) {
			op := s.Invoke(`put(k0,"c1.8")`)
			crashed(s, c1)
			s.Call(c1, n2, set, "OK")
			s.Complete(op, "ok")
		}, []string{set + " (no reply; it arrives again at 0.011s)", "c1's " + twice + "0.008s", "n2 crashes"}},
		"retry of an app": {func(s *script) {
			crashed(s, n1)
			s.Call(n1, n2, "multi; "+set+"; exec", "OK; QUEUED; (OK)")
		}, []string{"n1's " + twice}},
		"another operation": {func(s *script) {
			op := s.Invoke(`put(k0,"c1.8")`)
			crashed(s, c1)
			s.Complete(op, "unknown")
			s.Invoke(`put(k0,"c1.8")`)
			s.Call(c1, n2, set, "OK")
		}, []string{"!twice"}},
		"poll": {func(s *script) {
			s.Call(n1, n2, set, "OK")
			crashed(s, n1)
			s.Call(n1, n2, set, "OK")
		}, []string{"!twice"}},
		"twice in one pipeline": {func(s *script) {
			client, _ := s.Dial(n1, n2)
			sent := client.Send(set + "; " + set)
			s.Wait(n1, time.Second)
			s.Deliver(sent)
		}, []string{set, "!twice"}},
		"concurrent": {func(s *script) {
			first, _ := s.Dial(n1, n2)
			second, _ := s.Dial(n1, n2)
			s.Deliver(first.Send(set))
			s.Deliver(second.Send(set))
		}, []string{set, "!twice", "!again"}},
		"retransmission": {func(s *script) {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Send(set))
			s.Wait(n1, time.Second)
			s.Deliver(client.Resend(set))
		}, []string{set, "!twice"}},
		"first attempt lost": {func(s *script) {
			client, _ := s.Dial(n1, n2)
			s.Lose(client.Send(set))
			s.Call(n1, n2, set, "OK")
		}, []string{"!twice"}},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, rows(`"c1.8" is back`, func(s *script) named { c.play(s); return nil }), c.want...)
		})
	}
}

func TestReplyBeforeTheDisk(t *testing.T) {
	write, synced := []sim.Kind{sim.KindWrite}, []sim.Kind{sim.KindWrite, sim.KindSync, sim.KindSynced}
	crash := func(s *script) { s.Crash(n2, "wal") }
	kill := func(s *script) {
		s.Add(sim.KindCrash, n2, 0, "", "is terminated by a signal; what it has written to the operating system is kept")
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
			want(t, rows(`"c1.3" is lost`, func(s *script) named {
				s.Disk(n2, "wal", synced...)
				client, server := s.Dial(n1, n2)
				s.Exchange(client, server, "SET synchronous_commit = off", "SET")
				s.Fault("terminate", n2)
				s.Exchange(client, server, "begin", "BEGIN")
				s.Exchange(client, server, "INSERT c1.3", "INSERT 0 1")
				s.Deliver(client.Send("commit"))
				s.Wait(n2, time.Millisecond)
				s.Disk(n2, "wal", c.before...)
				s.Deliver(server.Send("COMMIT"))
				s.Wait(n2, 2*time.Millisecond)
				s.Disk(n2, "wal", c.after...)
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
		want(t, rows(`"c1.3" is lost`, func(s *script) named {
			op := s.Invoke(c.call + `("c1.3")`)
			client, server := s.Dial(c1, n1)
			s.Deliver(client.Send("POST /jobs/c1.3"))
			if c.passesOn {
				s.Call(n1, n2, "set c1.3", "OK")
			}
			s.Deliver(server.Send("200 OK"))
			s.Complete(op, "true")
			s.Crash(n1)
			audit := s.Invoke("effects()")
			s.Complete(audit, "[]")
			return named{audit, op}
		}), c.want)
	}
}

func TestWorkThatAServerTakesAndLoses(t *testing.T) {
	const lost = "n1 crashes 1ms later, and has sent nothing about c1.3"
	for name, c := range map[string]struct {
		then func(*script)
		want string
	}{
		"a crash":          {func(s *script) { s.Wait(n1, time.Millisecond); s.Crash(n1) }, lost},
		"no crash":         {func(*script) {}, "!nothing about"},
		"a later crash":    {func(s *script) { s.Wait(n1, time.Minute); s.Crash(n1) }, "!nothing about"},
		"it is passed on":  {func(s *script) { s.Call(n1, n2, "RPUSH done c1.3", "1"); s.Crash(n1) }, "!nothing about"},
		"it is handed on":  {func(s *script) { s.Call(n3, n1, "GET /next", "c1.3"); s.Crash(n1) }, "!nothing about"},
		"it is sent again": {func(s *script) { s.Crash(n1); s.Call(n1, n2, "LPOP jobs", `"c1.3"`) }, "!nothing about"},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, rowsOf(Violation{Text: `"c1.3" is lost`, Missing: "c1.3"}, func(s *script) named {
				s.Call(n1, n2, "BRPOP jobs 5", `("jobs", "c1.3")`)
				c.then(s)
				return nil
			}), c.want)
		})
	}
}

func TestJobIsFollowedByTheNameThatItsLibraryGaveIt(t *testing.T) {
	const add = "evalsha 5e1f0a9b7c3d2e4f6a8b"
	job := func(i int) string { return fmt.Sprintf("7f3a9c1e-%04d-4b2d-a6e8", i) }
	want(t, rows(`"c1.3" has not run`, func(s *script) (ops named) {
		app, db := s.Dial(n1, n2)
		for i := 3; i < 9; i++ {
			op := s.Invoke(fmt.Sprintf(`submit("c1.%d")`, i))
			client, server := s.Dial(c1, n1)
			s.Deliver(client.Send(fmt.Sprint("POST /jobs/c1.", i)))
			s.Exchange(app, db, add+" "+job(i)+" (binary)", "1")
			s.Deliver(server.Send("200 OK"))
			s.Complete(op, "true")
			s.Call(n3, n2, "lrem active 1 "+job(i), "1")
			ops = append(ops, op)
		}
		return ops[:1]
	}), "lrem active 1 "+job(3), "!"+job(4), "!"+job(8))
}

func TestResultFromAnotherCommandOfABatch(t *testing.T) {
	read := func(result string) string {
		return rows("a wrong value of k1", func(s *script) named {
			op := s.Invoke("get(k1)")
			client, server := s.Dial(c1, n1)
			s.Exchange(client, server, "GET k0; GET k1", `"c2.1"; "c2.2"`)
			s.Complete(op, result)
			return named{op}
		})
	}
	want(t, read(`"c2.1"`), `c1 probably took "c2.1", the reply to GET k0, for the result of its get(k1)`)
	want(t, read(`"c2.2"`), "!probably")
}

func TestTheLastLineWithTheIDIsKept(t *testing.T) {
	trace, events := play(func(s *script) {
		for _, id := range []string{"c1.3", "c1.4", "c1.5"} {
			s.Complete(s.Invoke(`submit("`+id+`")`), "true")
		}
		for _, state := range []string{"new", "checked", "reserved"} {
			s.Wait(n1, time.Second)
			s.Log(n1, "order c1.3 is "+state)
		}
		s.Wait(n1, 5*time.Second)
		s.Log(n1, "order c1.4 is paid")
		s.Crash(n1)
		s.Wait(n1, 5*time.Second)
		s.Log(n1, "order c1.5 is shipped")
	})
	told := From(trace, events, Violation{Text: "order c1.3 is still open", Nodes: []sim.NodeID{n1}}, 3)
	var got []string
	for _, e := range told {
		got = append(got, e.Content)
	}
	if want := []string{"order c1.3 is reserved", "order c1.3 is checked", "order c1.3 is new"}; !slices.Equal(got, want) || !told[0].LastOfID {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFollowKeepsToTheIdentifiersOfTheViolation(t *testing.T) {
	trace, events := play(func(s *script) {
		for i := range 40 {
			s.Call(n1, n2, fmt.Sprintf(`POST /jobs {"Key":"pay-c1.%d"}`, i), "ok", fmt.Sprintf("c1.%d is job %d", i, i+50))
			s.Call(n2, n3, fmt.Sprintf(`POST /run {"Job":%d}`, i+50), "ok")
			s.Wait(n3, time.Millisecond)
			s.Log(n3, fmt.Sprintf("granted token %d", i))
		}
	})
	for text, want := range map[string][]string{
		"order c1.3 was charged 2 times after 10s on n2": {"c1.3 is job 53", `POST /run {"Job":53} → ok`},
		"token 7 is granted again":                       {"granted token 7"},
		"something is wrong":                             nil,
	} {
		var got []string
		for _, e := range From(trace, events, Violation{Text: text}, 10) {
			got = append(got, e.Content)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestAnIdentifierInMostLinesHasNoAliases(t *testing.T) {
	for lines, want := range map[int]bool{10: true, ubiquitous: false} {
		trace, events := play(func(s *script) {
			s.Wait(n1, time.Minute)
			s.Log(n1, "member 5aa594b5 joins cluster cl-1242")
			for range lines {
				s.Log(n1, "member 5aa594b5 is well")
			}
		})
		clues := cluesOf(Violation{Text: "member 5aa594b5 is behind"}, newFollower(trace, events, 0).events)
		if got := slices.ContainsFunc(clues, func(c clue) bool { return c.Text == "cl-1242" }); got != want {
			t.Errorf("with %d more lines the clues are %v", lines, clues)
		}
	}
}

func TestFollowWithoutIdentifiersShowsWhatFaultsDid(t *testing.T) {
	trace, events := play(func(s *script) {
		for i := range 20 {
			if s.Call(n1, n2, "add", "ok", fmt.Sprint("total ", i)); i == 9 {
				s.Restart(n2)
				s.Log(n2, "recovered")
			}
		}
	})
	told := From(trace, events, Violation{Text: "the total is wrong"}, 2)
	if len(told) != 2 || told[0].Content != "recovered" || told[1].Content != "total 9" {
		t.Errorf("got %+v, want the lines after and before the crash", told)
	}
}

func FuzzTextsStayPrintable(f *testing.F) {
	f.Add("a-1. \"x\":", "\xff\x1b (port 1→2) a-1.é")
	f.Add(strings.Repeat("é1 ", 400), "")
	f.Fuzz(func(t *testing.T, a, b string) {
		trace, events := play(func(s *script) { s.Call(n1, n2, a, b, a, b) })
		for _, e := range From(trace, events, Violation{Text: a, Subject: b}, 5) {
			if text, note := e.Sentence(); strings.ContainsAny(text+note, "\x1b\n\r") {
				t.Errorf("got %q (%q)", text, note)
			}
		}
	})
}
