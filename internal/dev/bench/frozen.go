package bench

import (
	"math/bits"
	"time"
)

// Frozen is the reference lane: the echo workload W1 as one loop, without nodes, identities or trace.
// It shares no code with the kernel and never changes, so a faster kernel shows as a lower ratio.
// Each turn runs for a span of virtual time, at about 15 events a millisecond.
func Frozen(turn time.Duration) Lane {
	w := newFrozen(1)
	return Lane{"frozen", func(i int) int {
		before := w.fires + w.pings + w.pongs
		w.run(time.Duration(i+1) * turn)
		return w.fires + w.pings + w.pongs - before
	}}
}

type frozen struct {
	queue               radix
	seed, draws, next   uint64
	fires, pings, pongs int
	trip                time.Duration
	free                []uint32
	msgs                []message
}

type message struct {
	kind     uint8 // 0 tick, 1 ping, 2 pong
	from, to uint8
	id       uint64
	at       time.Duration
}

func newFrozen(seed uint64) *frozen {
	w := &frozen{seed: seed}
	for n := range uint8(5) {
		w.push(time.Millisecond, message{to: n})
	}
	return w
}

func (w *frozen) push(at time.Duration, m message) {
	var slot uint32
	if n := len(w.free); n > 0 {
		slot = w.free[n-1]
		w.free = w.free[:n-1]
	} else {
		slot = uint32(len(w.msgs))
		w.msgs = append(w.msgs, message{})
	}
	w.msgs[slot] = m
	w.queue.push(at, slot)
}

func (w *frozen) draw() uint64 {
	w.draws++
	x := w.seed + w.draws<<16*0x589965cc75374cc3
	hi, lo := bits.Mul64(x^0xa0761d6478bd642f, x^0x8ebc6af09c88c6e3^0xe7037ed1a0b428db)
	return hi ^ lo
}

func below(draw, n uint64) uint64 {
	hi, _ := bits.Mul64(draw, n)
	return hi
}

func (w *frozen) send(now time.Duration, m message) {
	if below(w.draw(), 1_000_000) < 10_000 {
		return
	}
	w.push(now+time.Millisecond+time.Duration(below(w.draw(), uint64(9*time.Millisecond)+1)), m)
}

func (w *frozen) run(until time.Duration) {
	for {
		e, ok := w.queue.pop(until)
		if !ok {
			return
		}
		m := w.msgs[e.slot]
		w.free = append(w.free, e.slot)
		switch m.kind {
		case 0:
			w.fires++
			w.push(e.at+time.Millisecond, m)
			to := (m.to + 1 + uint8(below(w.draw(), 4))) % 5
			w.next++
			w.send(e.at, message{1, m.to, to, w.next, e.at})
		case 1:
			w.pings++
			w.send(e.at, message{2, m.to, m.from, m.id, m.at})
		case 2:
			w.pongs++
			w.trip += e.at - m.at
		}
	}
}
