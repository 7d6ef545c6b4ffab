package ops

import (
	"fmt"
	"slices"
	"time"

	"distsim/sim/history"
)

// EventKind says what an operation does to an event store.
type EventKind uint8

const (
	AppendEvents EventKind = iota + 1 // append Data to Stream, all of it or nothing
	ReadStream                        // read the events of Stream
	ReadAll                           // read the events of all streams, in the order of their positions
)

var eventKindNames = [...]string{"", "append", "read", "read_all"}

// String names the kind as plans do.
func (k EventKind) String() string { return eventKindNames[k] }

// Expected is the version that a stream must have for an append to succeed. Zero or more is
// exactly that version; a stream without events has version 0.
type Expected int64

const (
	NoStream   Expected = 0  // the stream has no events yet
	AnyVersion Expected = -1 // the append succeeds at every version

	contradictory Expected = -2 // a plan that asks for NoStream and for a version, or for one below 1
)

// String prints any, none or the version.
func (e Expected) String() string {
	switch e {
	case AnyVersion:
		return "any"
	case NoStream:
		return "none"
	default:
		return fmt.Sprint(int64(e))
	}
}

// EventOp is one operation on an event store.
type EventOp struct {
	Kind   EventKind
	Stream string   // AppendEvents, ReadStream
	Expect Expected // AppendEvents
	Data   []string // AppendEvents: of each event, in order

	From      int64         // the first version (ReadStream) or position (ReadAll) to return; 0: the first there is
	Limit     int64         // return at most that many events; 0: all
	Backwards bool          // ReadStream: return versions From, From-1, …; From 0: from the latest
	Wait      time.Duration // ReadAll: if there is no event yet, wait at most that long for one
}

// String prints the operation as a call: append(s1,expect 3,["a"]), read(s1,from 4,limit 2).
func (o EventOp) String() string {
	if o.Kind == AppendEvents {
		return fmt.Sprintf("append(%s,expect %v,%q)", printed(o.Stream), o.Expect, o.Data)
	}
	s := fmt.Sprintf("from %d", o.From)
	if o.Kind == ReadStream {
		s = o.Stream + "," + s
	}
	if o.Limit != 0 {
		s += fmt.Sprintf(",limit %d", o.Limit)
	}
	if o.Backwards {
		s += ",backwards"
	}
	if o.Wait != 0 {
		s += fmt.Sprintf(",wait %v", o.Wait)
	}
	return fmt.Sprintf("%v(%s)", o.Kind, printed(s))
}

// Event is an event as the store keeps it.
type Event struct {
	Position int64 // among the events of all streams, from 1, without gaps
	Stream   string
	Version  int64 // within the stream, from 1, without gaps
	Data     string
}

// String prints 7:s1@3 "a": position, stream, version and data.
func (e Event) String() string {
	return fmt.Sprintf("%d:%s@%d %q", e.Position, e.Stream, e.Version, e.Data)
}

// EventAnswer is the answer to an EventOp.
//
//	AppendEvents  Version of the stream and Position of the store after it, or Conflict and the
//	              Version that the stream has
//	ReadStream    Events, and the Version of the whole stream
//	ReadAll       Events, and the Position of the latest event in the store
type EventAnswer struct {
	Conflict bool
	Version  int64
	Position int64
	Events   []Event
}

// String prints the events, the version after an append, or the conflict.
func (a EventAnswer) String() string {
	switch {
	case a.Conflict:
		return fmt.Sprintf("conflict: version %d", a.Version)
	case len(a.Events) > 0:
		return fmt.Sprint(a.Events)
	default:
		return fmt.Sprintf("version %d, position %d", a.Version, a.Position)
	}
}

// Equal reports whether two answers say the same.
func (a EventAnswer) Equal(b EventAnswer) bool {
	return a.Conflict == b.Conflict && a.Version == b.Version && a.Position == b.Position && slices.Equal(a.Events, b.Events)
}

// Events is the vocabulary of event stores: append: {stream: s1, expect: none, data: [a, b]},
// read: {stream: s1, from: 3}, read_all: {from: 7, wait: 1s}.
func Events() Vocabulary {
	return Vocabulary{EventOp{Kind: AppendEvents, Expect: AnyVersion}, EventOp{Kind: ReadStream}, EventOp{Kind: ReadAll}}
}

// Verb is the kind.
func (o EventOp) Verb() string { return o.Kind.String() }

// Fields shows those that the kind has. An append that expects nothing of the version has
// neither expect nor version.
func (o EventOp) Fields(v Fields) Operation {
	if o.Kind != ReadAll {
		v.Name("stream", &o.Stream)
	}
	if o.Kind == AppendEvents {
		o.Expect = o.Expect.fields(v)
		v.Names("data", &o.Data)
		return o
	}
	v.Int("from", &o.From)
	v.Int("limit", &o.Limit)
	if o.Kind == ReadStream {
		v.Flag("backwards", &o.Backwards)
	} else {
		v.Duration("wait", &o.Wait)
	}
	return o
}

// fields shows the expectation as a word or a version.
func (e Expected) fields(v Fields) Expected {
	word, version := "", max(int64(e), 0)
	if e == NoStream {
		word = e.String()
	}
	v.Word("expect", &word, NoStream.String(), AnyVersion.String())
	v.Int("version", &version)
	switch {
	case version < 0 || version > 0 && word != "":
		return contradictory
	case version > 0:
		return Expected(version)
	case word == NoStream.String():
		return NoStream
	default:
		return AnyVersion
	}
}

// Check says what is wrong with the operation by itself, or nil.
func (o EventOp) Check() error {
	switch {
	case o.Kind < AppendEvents || o.Kind > ReadAll:
		return fmt.Errorf("the operation is missing: want append, read or read_all")
	case o.Expect < AnyVersion:
		return &FieldError{"version", "version must be at least 1 and excludes expect; for a stream without events write expect: none"}
	case o.From < 0:
		return &FieldError{"from", "from must not be negative"}
	case o.Limit < 0:
		return &FieldError{"limit", "limit must not be negative; leave it out to read all"}
	case o.Wait < 0:
		return &FieldError{"wait", "wait must not be negative"}
	case o.Kind == ReadAll:
		return nil
	}
	return Need(o, "stream", o.Stream, "s1")
}

// Listed leaves out data that is the operation's name, so that a
// plan whose operations are renamed stays consistent.
func (o EventOp) Listed(id history.ID) Operation {
	if len(o.Data) == 1 && o.Data[0] == id.String() {
		o.Data = nil
	}
	return o
}
