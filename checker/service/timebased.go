package service

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"

	"distsim/checker"
	"distsim/internal/check/safety"
	"distsim/sim/history"
)

// Layout says which bits of an integer id hold its time and its worker id.
type Layout struct{ Time, Worker Bits }

// Bits is a field of an integer: Width bits, above the lowest Shift bits.
type Bits struct{ Shift, Width int }

// Snowflake is Twitter's layout: 41 bits of time, 10 of worker id and 12 of sequence number.
func Snowflake() Layout { return Layout{Time: Bits{22, 41}, Worker: Bits{12, 10}} }

func (b Bits) mask() uint64 { return (1<<b.Width - 1) << b.Shift }

func (b Bits) of(x uint64) int64 { return int64(x & b.mask() >> b.Shift) }

func (b Bits) valid() bool {
	return b.Shift >= 0 && b.Width >= 0 && b.Width < 64 && b.Shift <= 64-b.Width
}

// TimeBasedIDs is [UniqueIDs] for ids that consist of a time, a worker id and a sequence number. Two of those are
// equal only by rare chance, so it also checks the condition that makes it possible: that a range of time is used
// twice with one worker id. The ids are integers, or strings of decimal digits.
//
// The property disjoint-id-ranges is Violated if an id has an earlier time than one of the same worker id whose
// operation had completed, as after a restart on a clock that was set back. If the outputs are ops.Issued, that
// applies within each holder, and it is also Violated if the ranges of two holders of one worker id overlap. Without
// ops.Issued, two holders whose clocks agree go unnoticed until their ids collide.
func TimeBasedIDs(l Layout) func([]history.Op) ([]checker.Result, error) {
	if !l.Time.valid() || !l.Worker.valid() || l.Time.Width == 0 || l.Time.mask()&l.Worker.mask() != 0 {
		return invalid("service.Layout%+v is invalid; want a Time of 1 to 63 bits and a Worker that do not overlap, within 64 bits", l)
	}
	return timeBased("an integer, or a string of decimal digits", func(x id) (stamp, bool) {
		var err error
		if x.kind == textual {
			x.bits, err = strconv.ParseUint(x.text, 10, 64)
		}
		return stamp{x, l.Worker.of(x.bits), l.Time.of(x.bits)}, err == nil && x.kind != binary
	})
}

// TimeBasedIDsFunc is [TimeBasedIDs] with a function that splits an id. Its time may have any unit.
func TimeBasedIDsFunc[ID any, Worker comparable](split func(ID) (worker Worker, time int64)) func([]history.Op) ([]checker.Result, error) {
	return timeBased(fmt.Sprintf("a %v, as the function of service.TimeBasedIDsFunc takes", reflect.TypeFor[ID]()), func(x id) (stamp, bool) {
		typed, ok := as[ID](x)
		if !ok {
			return stamp{}, false
		}
		worker, time := split(typed)
		return stamp{x, worker, time}, true
	})
}

// as converts an id to a type, if that can hold it.
func as[ID any](x id) (typed ID, ok bool) {
	switch v := reflect.ValueOf(&typed).Elem(); {
	case v.CanInt():
		v.SetInt(int64(x.bits))
	case v.CanUint():
		v.SetUint(x.bits)
	case v.Kind() == reflect.String:
		v.SetString(x.text)
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes([]byte(x.text))
	case v.Kind() == reflect.Array && v.Type().Elem().Kind() == reflect.Uint8:
		copy(v.Bytes(), x.text)
	}
	back, ok := idOf(reflect.ValueOf(typed))
	return typed, ok && back == x
}

// stamp is an id with its parts.
type stamp struct {
	id     id
	worker any
	time   int64
}

func timeBased(want string, split func(id) (stamp, bool)) func([]history.Op) ([]checker.Result, error) {
	return func(h []history.Op) ([]checker.Result, error) {
		return checkIDs(h, "disjoint-id-ranges", func(all []issue) (found *finding, err error) {
			w := newWorkers()
			for _, x := range all {
				s, ok := split(x.value)
				if !ok {
					return nil, misused(x.op, "returned the id %v; want %s", x.value, want)
				}
				if found == nil {
					found = w.use(holder{s.worker, x.by}, seen[stamp]{s, x.op})
				}
			}
			return cmp.Or(found, vacuousUnless(len(w.used) < len(all))), nil
		})
	}
}

// holder is one holder of a worker id, or all that have no name.
type holder struct {
	worker any
	name   string
}

// workers is the times that the holders of worker ids have used.
type workers struct {
	times  timeline[holder, stamp]
	last   map[holder]seen[stamp]
	ranges map[any]*safety.Ranges[string]
	used   map[any]bool // the worker ids
}

func newWorkers() *workers {
	earlier := func(a, b stamp) bool { return a.time < b.time }
	return &workers{newTimeline[holder](earlier), map[holder]seen[stamp]{}, map[any]*safety.Ranges[string]{}, map[any]bool{}}
}

const overlap = "overlapping id ranges"

func (w *workers) use(by holder, x seen[stamp]) *finding {
	w.used[by.worker] = true
	before, ok := w.times.add(by, x)
	if last := w.last[by]; last.op == x.op {
		before, ok = last, true
	}
	if ok && x.value.time < before.value.time {
		text := fmt.Sprintf("worker %v goes back in time, so its ids can repeat; id %v with time %d follows id %v with time %d: %s",
			by.worker, x.value.id, x.value.time, before.value.id, before.value.time, precedes(before.op, x.op))
		return violated(overlap, text, x.op, before.op)
	}
	w.last[by] = x
	if by.name == "" {
		return nil
	}
	if w.ranges[by.worker] == nil {
		w.ranges[by.worker] = new(safety.Ranges[string])
	}
	own, other := w.ranges[by.worker].Use(by.name, x.value.time)
	if other == nil {
		return nil
	}
	rival := w.last[holder{by.worker, other.Holder}]
	text := fmt.Sprintf("%s and %s use worker %v in overlapping ranges of time; their ids can collide, as %s has used the times %d to %d (last in %s), and %s the times %d to %d (last in %s)",
		by.name, other.Holder, by.worker, by.name, own.From, own.To, named(x.op), other.Holder, other.From, other.To, named(rival.op))
	return violated(overlap, text, x.op, rival.op)
}
