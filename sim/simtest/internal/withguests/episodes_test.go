//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// outage crashes some servers for 100 ms, at a time in milliseconds.
func outage(at sim.Time, servers ...sim.NodeID) faults.Entry {
	crash := faults.Crash{Target: faults.On(servers...), Model: sim.LoseAll}
	return faults.Entry{At: at * sim.Time(time.Millisecond), For: 100 * time.Millisecond, Fault: crash}
}

// scribbler leaves a file unsynced. With the argument "fails" it panics at its second start, and with "asks" it calls n1 first.
var scribbler = guest.Func(func() {
	if _, err := os.Stat("began"); err == nil && os.Args[1] != "well" {
		if os.Args[1] == "asks" {
			http.Get("http://n1/")
		}
		panic("the log has no index")
	}
	marker, _ := os.Create("began")
	marker.Sync()
	dir, _ := os.Open(".")
	dir.Sync()
	os.WriteFile("notes-"+os.Args[1], []byte("unsynced"), 0o666)
	http.ListenAndServe(":80", nil)
})

func TestEventsHaveTheCrashOfTheFailingNode(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	events := func(mode string, list ...faults.Entry) string {
		s := stuckSystem(nil, scribbler.Node("well"), scribbler.Node(mode))
		return textOf(stuckRun(t, s, "panic", list...).Stories()[0])
	}
	long := outage(500, n2)
	long.For = 4 * time.Second
	list := []faults.Entry{long, outage(1000, n1), outage(2000, n1), outage(3000, n1)}
	check(t, events("fails", list...), "n2 crashes", "notes-fails", "!notes-well")
	check(t, events("asks", list...), "n2 crashes", "notes-asks", "notes-well")
	check(t, events("fails", outage(1000, n1, n2)), "notes-fails", "!notes-well")
}

// tripper serves HTTP with the help of the broker, until it has failed to connect once.
var tripper = guest.Func(func() {
	tripped := false
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		conn, err := net.Dial("tcp", "n1:7000")
		tripped = tripped || err != nil
		if tripped {
			w.WriteHeader(http.StatusServiceUnavailable)
		} else if err := (session{Conn: conn}).call("STATE"); err != nil {
			fmt.Println("error: the state is stale")
		}
	}))
})

func TestEventsAreThoseOfTheSuspectStretch(t *testing.T) {
	reset := func(at time.Duration) faults.Entry {
		return faults.Entry{At: sim.Time(at), For: time.Second, Fault: faults.ResetConnection{Connection: faults.Connection{Contains: "STATE"}}}
	}
	s := stuckSystem(shopper.Node("1s"), broker.Node("well"), tripper.Node(), scribbler.Node("well"))
	r := stuckRun(t, s, "clients-finish", reset(500*time.Millisecond), reset(1600*time.Millisecond), outage(2800, sim.Server(3)), brokerIsKilled)
	events := func(from, to time.Duration) string {
		v := r.Findings[0].Violation
		v.Property, v.Stalled, v.Evidence.SuspectFrom, v.Evidence.SuspectTo = "recovers", true, from, to
		told := story.New(r.Trace, r.Servers, r.Clients).Violation(v, nil)
		told.Waits = nil
		return textOf(told)
	}
	check(t, events(0, 0), "n1 crashes", "!n3 crashes", "!is reset", "!stale")
	check(t, events(2700*time.Millisecond, 0), "n1 crashes", "n3 crashes", "!is reset", "!stale")
	check(t, events(0, 2700*time.Millisecond), "is reset", "!n3 crashes")
}

// mailer keeps what it is sent only in memory, and lists it for an empty line. Its argument is a server to pass each line on to.
var mailer = guest.Func(func() {
	var sent string
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		switch line, _ := bufio.NewReader(conn).ReadString('\n'); {
		case len(os.Args) > 1:
			fmt.Fprint(conn, mail(os.Args[1], line))
		case line == "\n":
			fmt.Fprint(conn, sent)
		default:
			sent += line
			fmt.Fprint(conn, "queued")
		}
		conn.Close()
	}
})

func mail(host, line string) string {
	conn, _ := net.Dial("tcp", host+":7000")
	defer conn.Close()
	fmt.Fprint(conn, line)
	reply, _ := io.ReadAll(conn)
	return string(reply)
}

var (
	mailSender = guest.Func(func() {
		guest.Do(ops.Submit{ID: "c1.3"}, func() (bool, error) { return mail("n1", "c1.3\n") != "", nil })
		time.Sleep(5 * time.Second)
	})
	mailAudit = guest.Func(func() {
		guest.Do(ops.Effects{}, func() ([]string, error) { return strings.Fields(mail("n1", "\n")), nil })
	})
)

func TestEventsHaveTheCrashThatLostTheWork(t *testing.T) {
	s := stuckSystem(mailSender.Node(), mailer.Node("n2"), mailer.Node())
	build := s.Build
	s.Audit, s.Build = mailAudit.Node(), func(s *run.Setup) {
		build(s)
		s.Judge = func() ([]checker.Result, error) { return service.AtLeastOnce(s.World.History()) }
	}
	list := []faults.Entry{outage(500, sim.Server(2))}
	for i := range sim.Time(5) {
		later := outage(1000+500*i, sim.Server(1))
		later.For += time.Duration(i) * time.Millisecond // or one row would stand for all
		list = append(list, later)
	}
	check(t, textOf(stuckRun(t, s, "at-least-once", list...).Stories()[0]), "n2 crashes")
}
