package compare

import "distsim/sim"

// Report is how a run A and a run B differ.
type Report struct {
	Equal bool `json:"equal"`

	// Asked is what the runs were asked to do differently: the scenario, the seed, parameters, and the
	// first fault, if nothing differs before it. Of other faults, overrides and operations a run does not
	// say what was asked.
	Asked     []Change `json:"asked"`
	SameBuild bool     `json:"same_build"`

	// Record is where the traces part; null: their records are equal. Step is the first step of a
	// machine that came out differently; null: only instants and chance differ.
	Record *Parting `json:"first_record"`
	Step   *Parting `json:"first_step"`

	Later Later `json:"later"`

	native bool // the runs have native programs, which depend on more than the build
}

// Change is something that differs; a side that lacks it is empty.
type Change struct {
	What string `json:"what"`
	A    string `json:"a"`
	B    string `json:"b"`
}

// Parting is a place where the runs part.
type Parting struct {
	Before  []Event  `json:"before"`  // the last that both share
	A       *Event   `json:"a"`       // null: the run has ended
	B       *Event   `json:"b"`       // likewise
	Differs []string `json:"differs"` // the keys of a record that do; of a step also "effects" and "timers"
	Only    string   `json:"only"`    // A or B: where something happened that did not in the other
	Why     string   `json:"why,omitempty"`
}

// Event is a record in words.
type Event struct {
	Record uint64   `json:"record"`
	At     sim.Time `json:"at_ns"`
	Node   string   `json:"node,omitempty"`
	Text   string   `json:"text"`
	Then   string   `json:"then,omitempty"` // what the machine made of it, as far as that differs
}

// Later is what differs when both runs are over.
type Later struct {
	Views      []View   `json:"views"`
	Operations []Change `json:"operations"` // by their answers
	Findings   []Change `json:"findings"`   // verdicts, by property
	Messages   []Change `json:"messages"`   // how many met a fate
}

// View is what a machine shows of itself in the end.
type View struct {
	Node   string   `json:"node"`
	Fields []Change `json:"fields"`
}
