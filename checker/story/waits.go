package story

// Wait is one link in the chain of waits behind a liveness violation of guests.
type Wait struct {
	Node    string `json:"node"`
	SinceNS int64  `json:"since_ns"` // virtual time
	Record  uint64 `json:"record"`   // of the trace, where the wait began
	Text    string `json:"text"`     // one sentence

	// Key is the same fact without times, identifiers, node numbers and line numbers, so that it is
	// equal for other seeds and after edits: "waits for a mutex in store.(*Pool).Get".
	Key string `json:"key"`
}
