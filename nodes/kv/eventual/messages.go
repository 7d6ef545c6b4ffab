package eventual

import (
	"fmt"
	"strings"

	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Request asks a server to coordinate an operation: number N of a client's process.
type Request struct {
	Process, N int
	Op         ops.Operation
	Context    Context // what the client has seen of the key
	Prepared   bool    // the Context is that of a Reply which was Prepared
	Local      bool    // a read of what this server itself holds
}

// Reply answers a Request. A coordinator that does not reach its quorum says nothing: the
// replicas that it did reach may keep the write.
type Reply struct {
	Answer   any     // an ops.Result, ops.Versions or ops.CRDTValue
	Context  Context // what the client has seen with this answer
	Prepared bool    // nothing is written yet: the client is to ask again, with this Context
	Refused  string  // why the server will never do this, if it will not
}

// RoundID names a question of a coordinator to replicas.
type RoundID struct {
	Incarnation uint32
	N           int
}

// Write gives a replica rows to keep, for itself or as hints for another server.
type Write struct {
	ID   RoundID // zero: a repair, which needs no answer
	Rows []Row
	For  sim.NodeID
}

// Written says that the rows of a Write are on disk.
type Written struct{ ID RoundID }

// Read asks a replica for the rows of a key.
type Read struct {
	ID  RoundID
	Key string
}

// Found answers a Read.
type Found struct {
	ID   RoundID
	Rows []Row
}

// Handoff brings a home the rows that were kept for it.
type Handoff struct{ Rows []Row }

// Took says which rows of a Handoff are on the home's disk.
type Took struct{ Rows []Listed }

// Digest begins a comparison: a sum over all rows of which both servers are homes.
type Digest struct{ Sum uint64 }

// Buckets answers a Digest that differs, with a sum for each bucket.
type Buckets struct{ Sums [buckets]uint64 }

// Listing answers Buckets with the rows in those that differ.
type Listing struct {
	Buckets []int
	Rows    []Listed
}

// Listed is a row by its fingerprint.
type Listed struct {
	Name
	Hash uint64
}

// Exchange ends a comparison with the rows that differ, and asks for those of the other side.
type Exchange struct {
	Rows []Row
	Want []Name
}

// Summary describes the request in a transcript.
func (m *Request) Summary() string {
	switch {
	case m.Local:
		return fmt.Sprintf("#%d %v from this replica", m.N, m.Op)
	case m.Prepared:
		return fmt.Sprintf("#%d %v, prepared", m.N, m.Op)
	}
	return fmt.Sprintf("#%d %v", m.N, m.Op)
}

// Summary describes the answer in a transcript.
func (m *Reply) Summary() string {
	switch {
	case m.Refused != "":
		return "refused: " + m.Refused
	case m.Prepared:
		return "prepared"
	}
	return fmt.Sprint(m.Answer)
}

// Summary describes the write in a transcript.
func (m *Write) Summary() string {
	if m.ID == (RoundID{}) {
		return "repair " + list(m.Rows)
	}
	return fmt.Sprintf("write %s for %v", list(m.Rows), m.For)
}

// Summary describes the answer in a transcript.
func (m *Written) Summary() string { return "written" }

// Summary describes the read in a transcript.
func (m *Read) Summary() string { return "read " + m.Key }

// Summary describes the answer in a transcript.
func (m *Found) Summary() string { return "found " + list(m.Rows) }

// Summary describes the hints in a transcript.
func (m *Handoff) Summary() string { return "hand off " + list(m.Rows) }

// Summary describes the answer in a transcript.
func (m *Took) Summary() string { return fmt.Sprintf("took %d", len(m.Rows)) }

// Summary describes the digest in a transcript.
func (m *Digest) Summary() string { return fmt.Sprintf("digest %08x", uint32(m.Sum)) }

// Summary describes the answer in a transcript.
func (m *Buckets) Summary() string { return "the digests differ" }

// Summary describes the answer in a transcript.
func (m *Listing) Summary() string {
	return english.Plural(len(m.Rows), "row") + " in " + english.Plural(len(m.Buckets), "bucket")
}

// Summary describes the rows in a transcript.
func (m *Exchange) Summary() string {
	return fmt.Sprintf("exchange %s, want %d", list(m.Rows), len(m.Want))
}

// list prints rows, or nil.
func list(rows []Row) string {
	if len(rows) == 0 {
		return "nil"
	}
	words := make([]string, len(rows))
	for i, r := range rows {
		words[i] = r.String()
	}
	return strings.Join(words, " ")
}
