package guests

// A Function is one in the source of a Go guest, together with the function literals in it.
type Function struct {
	Module string
	File   string // in the module
	Name   string // such as Store.put
}

// A Block is a sequence of statements without a branch.
type Block struct {
	Function
	Line, Column int // of its start
}

// A Sampler is a sim.Observer that also learns which code the Go guests of its run execute. They are compiled with
// counters for it.
type Sampler interface {
	// Entered is called when a guest has computed, before its effects are recorded, for each block that it has entered.
	Entered(b *Block)
}
