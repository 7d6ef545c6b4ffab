package hosted

// Logs is the part of Kernel about a program's output.
type Logs interface {
	// Log records a line. Once the node has printed more than limit bytes, in all its incarnations, the trace drops
	// the oldest of its lines. Log reports whether that is so.
	Log(line []byte, limit int64) (over bool)
}
