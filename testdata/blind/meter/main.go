// Meter counts usage for billing, exactly once. An agent numbers each event,
// spools it on its disk, and forwards it to the collector over TCP until it is
// acknowledged. The collector skips the numbers that it has already counted.
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
	"example.com/blind/internal/wal"
)

const (
	port         = ":7000"
	timeout      = 500 * time.Millisecond
	flushEvery   = 50 * time.Millisecond
	compactAfter = 10 // records
)

// An Event is usage by an account.
type Event struct {
	Account string
	Units   int
	Seq     int `json:",omitempty"`
}

// Progress has the numbers of an agent's last event and of the last acknowledged one.
type Progress struct{ Last, Acked int }

func main() {
	dir := flag.String("data", "/data", "data directory")
	to := flag.String("collector", "", "run as an agent of this collector")
	name := flag.String("name", "", "name of this agent")
	flag.Parse()
	path := filepath.Join(*dir, "meter.log")
	if *to == "" {
		c := &collector{totals: map[string]int{}, counted: map[string]int{}}
		c.log = wal.Open(path, c.apply)
		go c.listen()
		rpc.Handle("totals", c.report)
	} else {
		a := &agent{name: *name, collector: *to}
		a.log = wal.Open(path, a.apply)
		go a.forward()
		rpc.Handle("record", a.record)
		rpc.Handle("progress", a.progress)
	}
	rpc.Serve()
}

type agent struct {
	name, collector string
	conn            net.Conn // conn and replies belong to forward
	replies         *bufio.Reader

	mu      sync.Mutex
	log     *wal.Log
	records int
	last    int
	spool   []Event
}

type spoolRecord struct {
	Event *Event `json:",omitempty"`
	Acked int    `json:",omitempty"`
}

func (a *agent) apply(r spoolRecord) {
	a.records++
	if r.Event != nil {
		a.spool, a.last = append(a.spool, *r.Event), r.Event.Seq
	}
	a.last = max(a.last, r.Acked)
	a.spool = slices.DeleteFunc(a.spool, func(e Event) bool { return e.Seq <= r.Acked })
}

func (a *agent) record(e Event) (bool, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	e.Seq = a.last + 1
	a.log.Append(spoolRecord{Event: &e})
	a.log.Sync()
	a.apply(spoolRecord{Event: &e})
	return true, nil
}

func (a *agent) progress(struct{}) (Progress, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return Progress{a.last, a.last - len(a.spool)}, nil
}

func (a *agent) forward() {
	for range time.Tick(flushEvery) {
		a.mu.Lock()
		events := slices.Clone(a.spool)
		a.mu.Unlock()
		if len(events) == 0 {
			continue
		}
		err := a.send(batch{Agent: a.name, Events: events})
		if err == nil {
			a.acknowledge(events[len(events)-1].Seq)
			continue
		}
		log.Printf("forwarding: %v", err)
		if bug.On("reused-connection") && errors.Is(err, os.ErrDeadlineExceeded) {
			continue
		}
		if a.conn != nil {
			a.conn.Close()
			a.conn = nil
		}
	}
}

func (a *agent) send(b batch) error {
	if a.conn == nil {
		conn, err := net.DialTimeout("tcp", a.collector+port, timeout)
		if err != nil {
			return err
		}
		a.conn, a.replies = conn, bufio.NewReader(conn)
	}
	a.conn.SetDeadline(time.Now().Add(timeout))
	if err := json.NewEncoder(a.conn).Encode(b); err != nil {
		return err
	}
	reply, err := a.replies.ReadString('\n')
	if err == nil && reply != "OK\n" {
		return fmt.Errorf("unexpected reply %q", reply)
	}
	return err
}

func (a *agent) acknowledge(seq int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	r := spoolRecord{Acked: seq}
	a.log.Append(r) // needs no sync: if it is lost, the events are sent again
	a.apply(r)
	if len(a.spool) == 0 && a.records >= compactAfter {
		if bug.On("sequence-reset") {
			r = spoolRecord{}
		}
		a.log.Compact(r)
		a.records = 0
	}
}

type collector struct {
	mu      sync.Mutex
	log     *wal.Log
	records int
	totals  map[string]int // by account
	counted map[string]int // the last number, by agent
}

type batch struct {
	Agent  string  `json:",omitempty"`
	Events []Event `json:",omitempty"`
}

// A totalsRecord is a batch or a snapshot.
type totalsRecord struct {
	batch
	Totals, Counted map[string]int `json:",omitempty"`
}

func (c *collector) apply(r totalsRecord) {
	c.records++
	maps.Copy(c.totals, r.Totals)
	maps.Copy(c.counted, r.Counted)
	for _, e := range r.Events {
		c.totals[e.Account] += e.Units
		c.counted[r.Agent] = e.Seq
	}
}

func (c *collector) listen() {
	l, err := net.Listen("tcp", port)
	wal.Must(err)
	for {
		conn, err := l.Accept()
		wal.Must(err)
		go func() {
			defer conn.Close()
			for in := json.NewDecoder(conn); ; {
				var b batch
				if in.Decode(&b) != nil {
					return
				}
				c.count(b)
				fmt.Fprintln(conn, "OK")
			}
		}()
	}
}

func (c *collector) count(b batch) {
	c.mu.Lock()
	defer c.mu.Unlock()
	b.Events = slices.DeleteFunc(b.Events, func(e Event) bool { return e.Seq <= c.counted[b.Agent] })
	if len(b.Events) == 0 {
		return
	}
	c.log.Append(totalsRecord{batch: b})
	c.log.Sync()
	c.apply(totalsRecord{batch: b})
	if c.records >= compactAfter {
		snapshot := totalsRecord{Totals: c.totals, Counted: c.counted}
		if bug.On("snapshot-omits-marks") {
			snapshot.Counted = nil
		}
		c.log.Compact(snapshot)
		c.records = 0
	}
}

func (c *collector) report(struct{}) (map[string]int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.totals), nil
}
