//go:build linux && (amd64 || arm64)

package withguests

import (
	"fmt"
	"net"
	"os"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest/internal/timescale"
)

// greeter answers each connection with its host name and its argument, or with the time.
var greeter = guest.Func(func() {
	listener, _ := net.Listen("tcp", ":7000")
	for host, _ := os.Hostname(); ; {
		conn, _ := listener.Accept()
		if now := time.Now(); os.Args[1] == "time" {
			fmt.Fprintln(conn, now.Unix())
		} else {
			fmt.Fprintln(conn, host, os.Args[1])
		}
		time.Sleep(10 * time.Millisecond)
		conn.Close()
	}
})

// visitor greets the hosts that are its arguments.
var visitor = guest.Func(func() {
	for _, host := range os.Args[1:] {
		time.Sleep(100 * time.Millisecond)
		guest.Do("greet "+host, func() (string, error) { return request(host, "") })
	}
})

func greeting(arg string) func(*sim.World) {
	return func(w *sim.World) {
		w.AddNamedServer("front-desk", greeter.Node(arg))
		w.AddClient(visitor.Node("front-desk", "n1"))
	}
}

func TestNamesResolve(t *testing.T) {
	h := replay(t, standard(), greeting("{node}")).World.History()
	check(t, fmt.Sprint(h), "greet front-desk -> front-desk front-desk", "greet n1 -> front-desk front-desk")
}

func TestAuditOfGuestsIsRetried(t *testing.T) {
	cfg := standard()
	replay(t, cfg, greeting("hello")) // it skips the test where Node would panic
	cfg.Audit = visitor.Node("front-desk")
	check(t, replay(t, cfg, greeting("hello")).Report(), "PASS")
	cfg.Audit = visitor.Node("nowhere")
	o := replay(t, cfg, greeting("hello"))
	check(t, o.Report(), "The audit never succeeds", "greet nowhere", "lookup nowhere", "!crashes")
	if boots := o.World.Incarnation(o.Result.Auditor); boots < 5 {
		t.Errorf("the audit ran %d times, want 5 or more", boots)
	}
	cfg.Audit = server.Node() // it lacks its argument, and listens for ever
	check(t, replay(t, cfg, greeting("hello")).Report(), "it is still running", "withguests")
}

func TestResultsThatFollowTheWallClock(t *testing.T) {
	replay(t, standard(), greeting("hello"))
	for arg, want := range map[string]bool{"time": true, "hello": false} {
		if _, control := timescale.Measure(timescale.Test{Build: greeting(arg)}, &timescale.Idle{}); control.FollowsWall(greeting(arg)) != want {
			t.Errorf("a server that reads the clock and answers with %s: got %t", arg, !want)
		}
	}
}
