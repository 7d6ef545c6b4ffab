package protocoltest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/kernel/startup"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// silentTimeouts is for how many timeouts a bank must say nothing about its transactions, to be at rest.
const silentTimeouts = 10

// repeatWatch finds a server that keeps sending messages about finished transactions, after the end of a run.
//
// It knows a transaction only by its history.ID. A heartbeat may name the latest transaction of its receiver, or list many.
// So only a message about exactly one counts, and a server must send the same type of message to the same receiver about two.
type repeatWatch struct {
	world          *sim.World
	timeout, limit sim.Time

	from    sim.Time // when the run would have ended; Never before that
	repeats []repeat // the latest of each channel and transaction
}

// A channel is one type of message between two nodes.
type channel struct {
	by, to  sim.NodeID
	message string
}

type repeat struct {
	channel
	about history.ID
	at    sim.Time
}

func watchRepeats(w *sim.World, timeout, limit time.Duration) {
	r := &repeatWatch{world: w, timeout: sim.Time(timeout), limit: sim.Time(limit), from: sim.Never}
	state := w.Internals().State()
	state.Waits = append(state.Waits, startup.Wait{Bound: limit, Look: r.look})
	w.AddInvariant(sim.ObserveSends(r.onSend))
}

func (r *repeatWatch) onSend(w *sim.World, from, to sim.NodeID, m sim.Message) {
	if r.from == sim.Never || !from.IsServer() {
		return
	}
	text := fmt.Sprintf("%+v", m)
	var about []history.ID
	for _, op := range w.PeekHistory() {
		if mentions(text, op.ID) {
			about = append(about, op.ID)
		}
	}
	if len(about) == 1 {
		c := channel{from, to, strings.TrimLeft(fmt.Sprintf("%T", m), "*")}
		r.repeats = slices.DeleteFunc(r.repeats, func(x repeat) bool { return x.channel == c && x.about == about[0] })
		r.repeats = append(r.repeats, repeat{c, about[0], w.Now()})
	}
}

// mentions reports whether a printed message has an id. An unexported field is printed without its String method.
func mentions(text string, id history.ID) bool {
	for _, rest := range strings.Split(text, id.String())[1:] {
		if rest == "" || rest[0] < '0' || rest[0] > '9' {
			return true
		}
	}
	return strings.Contains(text, fmt.Sprintf("{Client:%d N:%d}", id.Client, id.N))
}

func (r *repeatWatch) look() (waits bool) {
	now, silence := r.world.Now(), silentTimeouts*r.timeout
	r.from = min(r.from, now)
	r.repeats = slices.DeleteFunc(r.repeats, func(x repeat) bool { return now-x.at > silence })
	for i, first := range r.repeats {
		second := slices.IndexFunc(r.repeats[i+1:], func(x repeat) bool { return x.channel == first.channel })
		if second < 0 {
			continue
		}
		if now-r.from >= r.limit {
			r.report(first, r.repeats[i+1+second])
		}
		return true
	}
	return now-r.from < silence
}

func (r *repeatWatch) report(first, second repeat) {
	const symptom = "a server never stops sending messages about finished transactions"
	name := first.message[strings.LastIndex(first.message, ".")+1:]
	r.world.Report(sim.Violation{
		Property: run.RestProperty, Stalled: true, Nodes: []sim.NodeID{first.by, first.to},
		Headline: "messages about finished transactions never stop", Evidence: evidence.Symptomf(symptom),
		Detail: fmt.Sprintf("%v after the last operation, %v still sends %s to %v about %v and %v, although no server is in doubt",
			time.Duration(r.limit), first.by, name, first.to, first.about, second.about),
	})
}
