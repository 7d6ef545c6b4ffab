package wire

// Kinds about a guest that is the only node of its world.
const (
	Alone   Kind = iota + 56 // event, before Boot; see AloneOptions
	Overdue                  // effect: it has not ended; Data: the stacks
	Lingers                  // effect: it would exit with status 0, and lets its other goroutines go on first
	Left                     // effect: a goroutine has not ended even then; Data: its stack; N: 1 if none can ever run again
	Point                    // effect; see NewPoint
)

// AloneOptions are the content of Alone. Times are in nanoseconds.
type AloneOptions struct {
	Dir        string // the working directory
	Deadline   int64  // when the guest must have ended
	SwitchCost int64  // the most that a goroutine switch costs
	Late       int64  // the most by which a sleep ends late
	ErrorMark  string // precedes the errors of tests
	Linger     bool   // see Lingers
	Points     bool   // the guest sends Point
	FreePrints bool   // see hooks.FreePrint; the guest also sends Sites
	Observed   bool   // the guest sends Observed
	Detail     bool   // see hooks.ObservedDetail
}

// Message encodes the options.
func (o AloneOptions) Message() *Message {
	m := &Message{Kind: Alone, Name: o.Dir, Time: o.Deadline, N: o.SwitchCost, ID: o.Late, Data: []byte(o.ErrorMark)}
	m.Local = packFlags(o.Linger, o.Points, o.FreePrints, o.Observed, o.Detail)
	return m
}

// AloneOptions decodes an Alone.
func (m *Message) AloneOptions() AloneOptions {
	o := AloneOptions{Dir: m.Name, Deadline: m.Time, SwitchCost: m.N, Late: m.ID, ErrorMark: string(m.Data)}
	unpackFlags(m.Local, &o.Linger, &o.Points, &o.FreePrints, &o.Observed, &o.Detail)
	return o
}

// NewPoint reports a hooks.Op of the goroutine ID, at the line Name. N is the new goroutine, or the delay.
// Data is the line of the test that has led there, if that is another one.
func NewPoint(goroutine int64, op uint64, line, from string, time, n int64) *Message {
	return &Message{Kind: Point, ID: goroutine, Local: Addr(op), Name: line, Data: []byte(from), Time: time, N: n}
}

// Op is the hooks.Op of a Point.
func (m *Message) Op() uint64 { return uint64(m.Local) }
