package wire

// Effects of a test binary that leave no mark in the trace.
const (
	Observed Kind = iota + 52 // Data: an event of hooks.Observed; Time
	Summary                   // the process is about to end; see RunSummary
	Sites                     // Name: a source file; N: a line. The answer has a Sites with a Name for each line from there on
)

// A node sends Observed for hooks.State. Its Data is a JSON object, or one of these and a reason.
const (
	StateError  = "!" // the test has misnamed the state
	StateUnread = "?" // it cannot be read now
)

// SitesPerPage is how many lines one answer to Sites has at most.
const SitesPerPage = 512

// A RunSummary is the content of Summary.
type RunSummary struct {
	Schedule  uint64 // a hash of the order of goroutines
	Printed   bool   // the program has had a free print
	Exhausted bool   // it has printed so much that prints were no longer free
}

// Message encodes the summary.
func (r RunSummary) Message() *Message {
	return &Message{Kind: Summary, ID: int64(r.Schedule), Local: packFlags(r.Printed, r.Exhausted)}
}

// RunSummary decodes a Summary.
func (m *Message) RunSummary() RunSummary {
	r := RunSummary{Schedule: uint64(m.ID)}
	unpackFlags(m.Local, &r.Printed, &r.Exhausted)
	return r
}

func packFlags(flags ...bool) (bits Addr) {
	for i, set := range flags {
		if set {
			bits |= 1 << i
		}
	}
	return bits
}

func unpackFlags(bits Addr, flags ...*bool) {
	for i, flag := range flags {
		*flag = bits&(1<<i) != 0
	}
}
