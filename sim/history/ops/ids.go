package ops

import "fmt"

// NextID asks a generator for unique ids.
type NextID struct {
	Count int // how many, at least 1
}

// String prints the operation as a call: next_id(500), or next_id() without a count.
func (n NextID) String() string {
	if n.Count == 0 {
		return "next_id()"
	}
	return fmt.Sprintf("next_id(%d)", n.Count)
}

// IDs is the vocabulary of id generators: next_id: {}, next_id: {count: 500}.
func IDs() Vocabulary { return Vocabulary{NextID{1}} }

// Verb is next_id.
func (NextID) Verb() string { return "next_id" }

// mostIDs is how many ids a listed operation may want.
const mostIDs = 1_000_000

// Fields shows how many ids it wants, if it is not one.
func (n NextID) Fields(v Fields) Operation {
	var count int64
	if n.Count != 1 {
		count = int64(n.Count)
	}
	v.Int("count", &count)
	if count == 0 {
		return NextID{1}
	}
	return NextID{int(min(max(count, -1), mostIDs+1))} // an int may have 32 bits
}

// Check says what is wrong with the operation by itself, or nil.
func (n NextID) Check() error {
	if n.Count < 1 || n.Count > mostIDs {
		return &FieldError{"count", fmt.Sprintf("count is out of range; want 1 … %d", mostIDs)}
	}
	return nil
}
