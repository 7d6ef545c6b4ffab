//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"errors"
	"fmt"
	"log"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// Of eight faults only the crash of n1 matters, which is neither the first nor the last.
func TestShrinkingFirstTriesTheBlamedFaults(t *testing.T) {
	const ms = sim.Time(time.Millisecond)
	crash := faults.Entry{At: 330 * ms, For: 10 * time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}}
	pause := func(at sim.Time) faults.Entry {
		return faults.Entry{At: at * ms, For: time.Millisecond, Fault: faults.Pause{Target: faults.On(sim.Server(2))}}
	}
	list := []faults.Entry{pause(20), pause(150), pause(250), crash, pause(350), pause(360), pause(370), pause(380)}
	cfg, build := config(), func(w *sim.World) {
		pair("well", "first")(w)
		w.AddServer(server.Node("well"))
	}
	failed := replay(t, cfg, build, list...).Result
	failed.OutsideModel, failed.Bounds = errors.New("the system has no model"), faults.Bounds{}
	system := run.System{World: sim.Config{Net: cfg.Net}, Chaos: 10 * time.Second, Quiet: 10 * time.Second, Build: func(s *run.Setup) {
		build(s.World)
		s.Judge = func() ([]checker.Result, error) { return cfg.Judge(s.World.History()) }
	}}
	// search counts the runs until only the crash is left, and lists their faults if those are fewer.
	search := func(summaries bool) (runs int, candidates [][]faults.Entry) {
		subject := reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
			if o.Records && !o.Brief && !summaries {
				return nil, errors.New("there is no summary")
			}
			runs++
			if len(p.Faults) < len(list) {
				candidates = append(candidates, p.Faults)
			}
			return system.Run(p, o)
		}}
		needed := 0
		better := func(p faults.Plan, _ shrink.Seen, _ int) {
			if len(p.Faults) == 1 {
				needed = runs
			}
		}
		if _, err := reduce.Reduce(subject, failed, "linearizable", reduce.Options{Better: better, Stop: func() bool { return needed > 0 }}); err != nil {
			t.Fatal(err)
		}
		return needed, candidates
	}
	runs, candidates := search(true)
	blind, _ := search(false)
	t.Logf("%d runs with the blamed faults first, and %d without", runs, blind)
	if fmt.Sprint(candidates[0]) != fmt.Sprint([]faults.Entry{crash}) || runs != 4 || blind < 2*runs {
		t.Errorf("the first candidate is %v; want the crash, in 4 runs and at most half as many as without a summary", candidates[0])
	}
}

// counter hands out numbers, and counts on only 5 ms after it has read one.
var counter = guest.Func(func() {
	listener, _ := net.Listen("tcp", ":7000")
	var last atomic.Int64
	for {
		conn, _ := listener.Accept()
		go func() {
			defer conn.Close()
			bufio.NewReader(conn).ReadString('\n')
			n := last.Load() + 1
			time.Sleep(5 * time.Millisecond)
			last.Store(n)
			log.Printf("issuing ticket-%d", n)
			fmt.Fprintln(conn, n)
		}()
	}
})

// crowd takes twelve numbers, the last two at once.
var crowd = guest.Func(func() {
	take := func() {
		guest.Do(ops.NextID{Count: 1}, func() (string, error) {
			answer, err := request("n1", "next")
			return "ticket-" + answer, err
		})
	}
	time.Sleep(100 * time.Millisecond)
	for range 10 {
		take()
	}
	var both sync.WaitGroup
	both.Go(take)
	both.Go(take)
	both.Wait()
})

func TestTableOfARaceLeavesOutTheOtherOperations(t *testing.T) {
	cfg, build := config(), func(w *sim.World) {
		w.AddServer(counter.Node())
		w.AddClient(crowd.Node())
	}
	cfg.Judge = service.UniqueIDs
	why, text := explain(t, cfg, build, replay(t, cfg, build))
	if why.Size.Operations != 12 || !strings.Contains(text, "= ticket-11") || strings.Count(text, "ticket-") != strings.Count(text, "ticket-11") {
		t.Errorf("got %d operations, want 12, and a table with only those that got ticket-11:\n%s", why.Size.Operations, text)
	}
}
