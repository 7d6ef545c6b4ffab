package wire

import "slices"

// Kinds about stalls.
const (
	Stalls  Kind = iota + 48 // event: no stall is in force but those that follow; N: seeds the delays
	Stall                    // event; see StallOptions
	Stalled                  // effect; ID: the stall; Name: the line; Time: the delay; N: the goroutine
)

// StallOptions are the content of a Stall.
type StallOptions struct {
	ID      int64
	By      int64 // the longest delay
	Always  bool  // at every visit
	Atomics bool  // it may select sites with the suffixes below

	// It selects these lines, or else one line in so many, by the key Sample.
	Lines         []string
	OneIn, Sample uint64
}

// The flags of an encoded Stall.
const (
	stallAlways = 1 << iota
	stallAtomics
)

// Message encodes the options.
func (o StallOptions) Message() *Message {
	m := &Message{Kind: Stall, ID: o.ID, Time: o.By, N: int64(o.OneIn), Peer: Addr(o.Sample)}
	if o.Always {
		m.Local |= stallAlways
	}
	if o.Atomics {
		m.Local |= stallAtomics
	}
	for _, line := range o.Lines {
		m.Data = append(append(m.Data, line...), 0)
	}
	return m
}

// StallOptions decodes a Stall.
func (m *Message) StallOptions() StallOptions {
	o := StallOptions{
		ID: m.ID, By: m.Time, OneIn: uint64(m.N), Sample: uint64(m.Peer),
		Always: m.Local&stallAlways != 0, Atomics: m.Local&stallAtomics != 0,
	}
	for rest := m.Data; len(rest) > 0; {
		end := slices.Index(rest, 0)
		o.Lines = append(o.Lines, string(rest[:end]))
		rest = rest[end+1:]
	}
	return o
}

// These end the sites of a line's atomic operations and of its go statements.
const AtAtomic, AtGo = "@atomic", "@go"
