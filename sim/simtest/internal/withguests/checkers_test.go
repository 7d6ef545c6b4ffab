//go:build linux && (amd64 || arm64)

package withguests

import (
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// retrier submits an order. If its argument says so, it tries once more after an error, and takes that for a refusal too.
var retrier = guest.Func(func() {
	time.Sleep(100 * time.Millisecond)
	guest.Do(ops.Submit{ID: "order-1"}, func() (string, error) {
		reply, err := request("n1", "put order-1")
		if os.Args[1] == "rejects" {
			return "", guest.Refused(os.ErrPermission)
		}
		if err != nil {
			reply, err = request("nowhere", "put order-1")
		}
		return reply, guest.Refused(err)
	})
	time.Sleep(2 * time.Second)
	guest.Do(ops.Effects{Of: "charge"}, func() ([]string, error) {
		value, err := request("n1", "get")
		return strings.Fields(value), err
	})
})

func TestReportSaysThatARefusedRequestHadArrived(t *testing.T) {
	cfg := config()
	cfg.Judge, cfg.Records = service.AtMostOnce, true
	shop := func(how string) func(*sim.World) {
		return func(w *sim.World) {
			w.AddServer(server.Node("well"))
			w.AddClient(retrier.Node(how))
		}
	}
	slow := faults.Entry{Fault: faults.Pause{Target: faults.On(sim.Server(1))}, At: sim.Time(103 * time.Millisecond), For: 1500 * time.Millisecond}
	check(t, replay(t, cfg, shop("retries"), slow).Report(), "has an unexpected charge", "a request that it had sent reached n1", "no reason to record the operation as failed")
	check(t, replay(t, cfg, shop("rejects")).Report(), "has an unexpected charge", "!reached n1")
}

// usurper takes a lock after the time in its argument, without asking anybody, and keeps it for 100 ms.
var usurper = guest.Func(func() {
	delay, _ := time.ParseDuration(os.Args[1])
	time.Sleep(delay)
	guest.Do(ops.Lock{Kind: ops.Try, Name: "l"}, func() (ops.LockResult, error) { return ops.LockResult{Answer: ops.Granted}, nil })
	time.Sleep(100 * time.Millisecond)
	var mu sync.Mutex
	mu.Lock() // a stall delays this
	guest.Do(ops.Lock{Kind: ops.Release, Name: "l"}, func() (bool, error) { return true, nil })
})

func TestHolderIsNotBlamedForFaults(t *testing.T) {
	cfg := config()
	cfg.Judge = service.OneHolder(0)
	second := func(after string) func(*sim.World) {
		return func(w *sim.World) {
			w.AddServer(server.Node("well"))
			w.AddClient(usurper.Node("1s"))
			w.AddClient(usurper.Node(after))
		}
	}
	check(t, replay(t, cfg, second("1.09s")).Report(), "that is 0.010s later")
	first := faults.On(sim.Client(1))
	for _, fault := range []faults.Fault{
		faults.Pause{Target: first},
		faults.Crash{Target: first},
		faults.Stall{Target: first, Lines: []string{"checkers_test.go:*"}, By: 200 * time.Millisecond, Always: true},
	} {
		o := replay(t, cfg, second("1.11s"), faults.Entry{Fault: fault, At: sim.Time(1050 * time.Millisecond), For: time.Second})
		check(t, o.Report(), "PASS")
		if h := o.World.History(); h[1].ID.Client != 2 {
			t.Errorf("%v has not kept c1 from releasing the lock before c2 got it: %v", fault, h)
		}
	}
}
