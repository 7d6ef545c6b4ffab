package kafka

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"

	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// op is an operation with its input and output unpacked. The output is zero unless it succeeded.
type op struct {
	*history.Op
	in  ops.Kafka
	out ops.KafkaResult
}

// String names the operation without its result, which may be long.
func (o *op) String() string { return o.ID.String() + " " + o.Call() }

// sighting is a message at an offset, and the send or poll that says so.
type sighting struct {
	ops.KafkaMessage
	by *op
}

// claim says what was seen as a clause.
func (s sighting) claim() string {
	if s.by.in.Kind == ops.Send {
		return fmt.Sprintf("%v got offset %d", s.by, s.Offset)
	}
	return fmt.Sprintf("%v returned %v", s.by, s.KafkaMessage)
}

// log is what a history says about one key.
type log struct {
	sends   map[string]*op   // by message, of every outcome
	polled  map[string]bool  // by message
	offsets map[string]int64 // by message: where it was first seen
	seen    []sighting       // by offset; the first of each message at each offset
}

// between returns the first known message with an offset above after and below before.
func (l *log) between(after, before int64) (sighting, bool) {
	i := sort.Search(len(l.seen), func(i int) bool { return l.seen[i].Offset > after })
	if i == len(l.seen) || l.seen[i].Offset >= before {
		return sighting{}, false
	}
	return l.seen[i], true
}

// store is what a history says about all logs.
type store struct {
	ops  []*op // those that did not fail, by invocation
	logs map[string]*log
	keys []string // of the logs with a send or a message, sorted
}

func newStore(h []history.Op) (*store, error) {
	s := &store{logs: map[string]*log{}}
	for i := range h {
		o, err := unpack(&h[i])
		if err == nil && o.in.Kind == ops.Send {
			err = s.log(o.in.Key).addSend(o)
		}
		if err != nil {
			return nil, fmt.Errorf("operation %v: %w", h[i].ID, err)
		}
		if o.Outcome != history.Failed {
			s.ops = append(s.ops, o)
		}
	}
	slices.SortStableFunc(s.ops, func(a, b *op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	s.collectSightings()
	return s, nil
}

func unpack(o *history.Op) (*op, error) {
	in, ok := o.Input.(ops.Kafka)
	if !ok {
		return nil, misuse.NotA[ops.Kafka](fmt.Errorf("input is a %T, want an ops.Kafka", o.Input))
	}
	if err := in.Check(); err != nil || o.Outcome != history.OK {
		return &op{Op: o, in: in}, err
	}
	out, ok := o.Output.(ops.KafkaResult)
	switch {
	case !ok && (in.Kind == ops.Send || in.Kind == ops.Poll || in.Kind == ops.ListOffsets):
		return nil, fmt.Errorf("output is a %T, want an ops.KafkaResult", o.Output)
	case o.Returned < o.Invoked:
		return nil, fmt.Errorf("returned at %d, before it was invoked at %d", o.Returned, o.Invoked)
	}
	return &op{o, in, out}, nil
}

// log returns the log of a key, which is empty if nothing is known about it.
func (s *store) log(key string) *log {
	if s.logs[key] == nil {
		s.logs[key] = &log{sends: map[string]*op{}, polled: map[string]bool{}, offsets: map[string]int64{}}
	}
	return s.logs[key]
}

func (l *log) addSend(o *op) error {
	if other := l.sends[o.in.Message]; other != nil {
		return misuse.Workload{Err: fmt.Errorf("%v also sends %q to this key; give each send its own message", other.ID, o.in.Message)}
	}
	l.sends[o.in.Message] = o
	return nil
}

func (s *store) collectSightings() {
	known := map[ops.KafkaMessage]bool{}
	see := func(m ops.KafkaMessage, by *op) {
		l := s.log(m.Key)
		if _, ok := l.offsets[m.Message]; !ok {
			l.offsets[m.Message] = m.Offset
		}
		if !known[m] {
			l.seen, known[m] = append(l.seen, sighting{m, by}), true
		}
	}
	for _, o := range s.succeeded(ops.Send) {
		see(ops.KafkaMessage{Key: o.in.Key, Offset: o.out.Offset, Message: o.in.Message}, o)
	}
	for _, o := range s.succeeded(ops.Poll) {
		for _, m := range o.out.Messages {
			see(m, o)
			s.log(m.Key).polled[m.Message] = true
		}
	}
	s.keys = slices.Sorted(maps.Keys(s.logs))
	for _, key := range s.keys {
		slices.SortStableFunc(s.logs[key].seen, func(a, b sighting) int { return cmp.Compare(a.Offset, b.Offset) })
	}
}

// succeeded returns the operations of a kind that succeeded, by invocation.
func (s *store) succeeded(kind ops.KafkaKind) (list []*op) {
	for _, o := range s.ops {
		if o.in.Kind == kind && o.Outcome == history.OK {
			list = append(list, o)
		}
	}
	return list
}
