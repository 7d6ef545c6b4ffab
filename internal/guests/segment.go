package guests

// A Segment is a packet between guests, as planners and faults see it.
type Segment interface {
	// NewData is the payload of a TCP segment that is sent for the first time; nil for any other packet.
	NewData() []byte
}
