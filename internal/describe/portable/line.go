package portable

import "distsim/sim"

// Format names the format in a Header, and Version is the one that this package writes and reads.
const (
	Format  = "distsim-run"
	Version = 1
)

// MaxLine is how many bytes a line may have.
const MaxLine = 16 << 20

// Line is a *Header, a *Record, an *Operation or a *Finding.
type Line interface{ line() }

// Header says which run this is, and how many lines follow.
type Header struct {
	Format     string   `json:"format"`
	Version    int      `json:"version"`
	Scenario   string   `json:"scenario"`
	Seed       uint64   `json:"seed"`
	Params     Values   `json:"params"`
	Build      string   `json:"build"`   // that ran it
	Hash       string   `json:"hash"`    // of the trace, 16 hex digits
	Verdict    string   `json:"verdict"` // holds, violated, stalled or unknown
	Servers    []string `json:"servers"`
	Clients    []string `json:"clients"`
	End        sim.Time `json:"end"`
	Records    int      `json:"records"`
	Operations int      `json:"operations"`
	Findings   int      `json:"findings"`
}

// Record is one record of the trace; sim.Record has the details.
type Record struct {
	Seq    uint64   `json:"seq"` // from 1, its place in the trace
	At     sim.Time `json:"at"`
	Node   string   `json:"node,omitempty"` // where it happened: n1, c1; "": at no machine
	Inc    uint32   `json:"inc,omitempty"`  // incarnation of Node, from 1
	Kind   string   `json:"kind"`           // send, deliver, timer, …
	Cause  uint64   `json:"cause,omitempty"`
	Cause2 uint64   `json:"cause2,omitempty"` // the sync or resume that let a held send go
	Name   string   `json:"name,omitempty"`   // message type, timer, file or kind of draw
	Peer   string   `json:"peer,omitempty"`   // the other end of a message
	K      uint64   `json:"k,omitempty"`      // counter of the identity; operations: their number
	Copy   uint8    `json:"copy,omitempty"`
	Effect uint16   `json:"effect,omitempty"` // its number within the step, from 1
	Fate   string   `json:"fate,omitempty"`   // lost, cut, …; "": it arrived, or is on its way
	Due    sim.Time `json:"due,omitempty"`
	Skew   sim.Time `json:"skew,omitempty"` // the node's monotonic clock minus true time
	Text   string   `json:"text,omitempty"`
	Digest string   `json:"digest,omitempty"` // of a write: a hash of its bytes, 16 hex digits; "": not known
	View   Values   `json:"view,omitempty"`   // fields of the node's view that changed, with their new values
}

// Operation is one operation of a client, in words.
type Operation struct {
	ID         string   `json:"op"`      // c2#7
	Process    int      `json:"process"` // as whom the checkers know the client
	Call       string   `json:"call"`
	Outcome    string   `json:"outcome"`            // ok, failed or unknown
	Answer     string   `json:"answer,omitempty"`   // if it is ok
	Note       string   `json:"note,omitempty"`     // why it is not
	Invoked    uint64   `json:"invoked"`            // the record with which it began
	Returned   uint64   `json:"returned,omitempty"` // the record of the answer; 0 if the outcome is unknown
	InvokedAt  sim.Time `json:"invoked_at"`
	ReturnedAt sim.Time `json:"returned_at,omitempty"` // also when the client gave up
}

// Finding is a property that does not hold, or could not be decided.
type Finding struct {
	Property string   `json:"property"`
	Verdict  string   `json:"verdict"` // violated, stalled or unknown
	Detail   string   `json:"detail"`
	At       sim.Time `json:"at"`
	Seq      uint64   `json:"seq,omitempty"`   // the record after which it was found
	Nodes    []string `json:"nodes,omitempty"` // where
	Ops      []string `json:"ops,omitempty"`   // the operations that prove it, the culprit first
	Cycle    []Edge   `json:"cycle,omitempty"` // if it is a cycle of transactions
}

// Edge says why one transaction must come before another.
type Edge struct {
	From string `json:"from"`
	To   string `json:"to"`
	Kind string `json:"kind"` // ww, wr, rw, process or realtime
	Key  string `json:"key,omitempty"`
	Text string `json:"text"`
}

func (*Header) line()    {}
func (*Record) line()    {}
func (*Operation) line() {}
func (*Finding) line()   {}
