// Saga places orders. The orchestrator takes a hold at each participant in turn,
// such as on stock and on a card. If one declines or does not respond, it
// releases all holds. A confirmed order has all its holds, a cancelled one none.
package main

import (
	"flag"
	"log"
	"maps"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
	"example.com/blind/internal/wal"
)

const (
	timeout = 400 * time.Millisecond
	tries   = 2

	// The states of an order.
	running    = "running"
	cancelling = "cancelling"
	cancelled  = "cancelled"
	confirmed  = "confirmed"

	// The states of a hold.
	held     = "held"
	released = "released"
)

// An Order is the request of most methods, and the record of the logs.
type Order struct {
	ID     string
	Amount int
	State  string `json:",omitempty"`
	Step   int    `json:",omitempty"` // the number of holds taken
}

func main() {
	dir := flag.String("data", "/data", "data directory")
	steps := flag.String("steps", "", "run as the orchestrator of these participants")
	limit := flag.Int("limit", 100, "the largest amount that a participant holds")
	flag.Parse()
	path := filepath.Join(*dir, "saga.log")
	if *steps == "" {
		p := &participant{limit: *limit, holds: map[string]string{}}
		p.log = wal.Open(path, func(o Order) { p.holds[o.ID] = o.State })
		rpc.Handle("hold", p.hold)
		rpc.Handle("release", p.release)
		rpc.Handle("states", p.states)
	} else {
		s := &orchestrator{steps: strings.Split(*steps, ","), orders: map[string]Order{}}
		s.log = wal.Open(path, func(o Order) { s.orders[o.ID] = o })
		for _, o := range maps.Clone(s.orders) {
			go s.drive(o)
		}
		rpc.Handle("place", s.place)
		rpc.Handle("states", s.states)
	}
	rpc.Serve()
}

type orchestrator struct {
	steps []string

	mu     sync.Mutex
	log    *wal.Log
	orders map[string]Order
}

// place accepts an order, and works on it in the background.
func (s *orchestrator) place(o Order) (bool, error) {
	s.mu.Lock()
	if _, known := s.orders[o.ID]; !known {
		o.State, o.Step = running, 0
		s.log.Append(o)
		s.orders[o.ID] = o
		go s.drive(o)
	}
	s.mu.Unlock()
	s.log.Sync()
	return true, nil
}

func (s *orchestrator) states(struct{}) (map[string]string, error) {
	states := map[string]string{}
	s.mu.Lock()
	for id, o := range s.orders {
		states[id] = o.State
	}
	s.mu.Unlock()
	s.log.Sync()
	return states, nil
}

func (s *orchestrator) save(o Order) {
	s.mu.Lock()
	s.log.Append(o)
	s.orders[o.ID] = o
	s.mu.Unlock()
	s.log.Sync()
}

// drive takes an order from its saved state to a final one.
func (s *orchestrator) drive(o Order) {
	s.log.Sync()
	for o.State == running {
		if !s.hold(s.steps[o.Step], o) {
			o.State = cancelling
			if bug.On("unsaved-abort") {
				break
			}
		} else if o.Step++; o.Step == len(s.steps) {
			o.State = confirmed
		}
		s.save(o)
	}
	if o.State != cancelling {
		return
	}
	log.Printf("cancelling %s at step %d", o.ID, o.Step)
	var wg sync.WaitGroup
	for _, host := range s.steps[:o.Step+1] { // the step that failed may have taken effect too
		wg.Go(func() { rpc.Retry[bool](host, "release", o, timeout) })
	}
	wg.Wait()
	o.State = cancelled
	s.save(o)
}

func (s *orchestrator) hold(host string, o Order) bool {
	for range tries {
		if ok, err := rpc.Call[bool](host, "hold", o, timeout); err == nil {
			return ok
		}
	}
	return false
}

type participant struct {
	limit int

	mu    sync.Mutex
	log   *wal.Log
	holds map[string]string
}

func (p *participant) set(o Order, state string) {
	p.log.Append(Order{ID: o.ID, Amount: o.Amount, State: state})
	p.log.Sync()
	p.holds[o.ID] = state
}

func (p *participant) hold(o Order) (bool, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.holds[o.ID] == "" && o.Amount <= p.limit {
		p.set(o, held)
	}
	return p.holds[o.ID] == held, nil
}

func (p *participant) release(o Order) (bool, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if bug.On("empty-release") && p.holds[o.ID] == "" {
		return true, nil
	}
	if p.holds[o.ID] != released {
		p.set(o, released)
	}
	return true, nil
}

func (p *participant) states(struct{}) (map[string]string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.holds), nil
}
