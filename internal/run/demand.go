package run

import (
	"cmp"
	"errors"
	"fmt"

	"distsim/faults"
	"distsim/internal/text/english"
	"distsim/internal/text/spelling"
)

// Demand is something that the runs of a test or a hunt must have exercised, all together: one of
// the first four fields says what.
//
//	[]run.Demand{{During: "crash"}, {Overlap: true}, {Mark: "snapshot installed"}}
//
// It is judged once so many runs are over: if none of them has met it, the test or hunt is inconclusive.
// Fewer runs cannot tell, and only say so.
type Demand struct {
	Strikes faults.Kind // a fault of this kind has had an effect
	During  faults.Kind // the same, injected while a client waited for an answer
	Overlap bool        // two clients have waited for answers about the same key
	Mark    string      // the code under test has called env.Reached with this name

	Runs int // after how many runs it is judged; 0: 100, or as many as the go test has seeds
}

// enoughRuns is after how many runs a demand is judged that does not say so. Of what happens in
// one run of ten, 100 runs miss all with a chance below 1e-4.
const enoughRuns = 100

// String is the demand in words.
func (d Demand) String() string {
	switch {
	case d.Strikes != "":
		return fmt.Sprintf("an injected %s fault", d.Strikes)
	case d.During != "":
		return fmt.Sprintf("an injected %s fault during an operation", d.During)
	case d.Overlap:
		return "two concurrent operations on the same key"
	default:
		return fmt.Sprintf("coverage point %q", d.Mark)
	}
}

// Check says what is wrong with the demand, or nil.
func (d Demand) Check() error {
	given := 0
	for _, is := range []bool{d.Strikes != "", d.During != "", d.Overlap, d.Mark != ""} {
		if is {
			given++
		}
	}
	kind := d.Strikes + d.During
	_, known := faults.OfKind(kind)
	switch {
	case given != 1:
		return errors.New("a Demand needs exactly one of Strikes, During, Overlap and Mark")
	case kind != "" && !known:
		return fmt.Errorf("a Demand names the unknown fault kind %q; %s", kind, cmp.Or(spelling.SkewHint(string(kind)), "see docs/reference/faults.md"))
	case d.Runs < 0:
		return fmt.Errorf("a Demand has Runs %d; want 1 or more, or 0 for the default", d.Runs)
	}
	return nil
}

// met reports whether a run has met the demand.
func (d Demand) met(c *Coverage) bool {
	for _, t := range c.Faults {
		if t.Kind == d.Strikes && t.Struck > 0 || t.Kind == d.During && t.During > 0 {
			return true
		}
	}
	for _, m := range c.Marks {
		if m.Name == d.Mark && m.Times > 0 {
			return true
		}
	}
	return d.Overlap && c.Overlapped > 0
}

// Demanded is what became of a demand over some runs.
type Demanded struct {
	What   string `json:"what"`
	Enough int    `json:"enough"` // runs to judge it
	Runs   int    `json:"runs"`   // those with this demand
	Met    int    `json:"met"`    // of those
}

// demands judges a single run's.
func (c *Coverage) demands(all []Demand) {
	for _, d := range all {
		x := Demanded{What: d.String(), Enough: d.Runs, Runs: 1}
		if x.Enough == 0 {
			x.Enough = enoughRuns
		}
		if d.met(c) {
			x.Met = 1
		}
		c.Demands = append(c.Demands, x)
	}
}

// Missing lists the demands that enough runs have not met.
func (c *Coverage) Missing() []Demanded {
	return c.unmet(func(d *Demanded) bool { return d.Runs >= d.Enough })
}

// Open lists the demands that have not been met by too few runs to tell.
func (c *Coverage) Open() []Demanded {
	return c.unmet(func(d *Demanded) bool { return d.Runs < d.Enough })
}

func (c *Coverage) unmet(which func(*Demanded) bool) []Demanded {
	var out []Demanded
	for i := range c.Demands {
		if d := &c.Demands[i]; d.Met == 0 && which(d) {
			out = append(out, *d)
		}
	}
	return out
}

// String says that no run has met the demand.
func (d Demanded) String() string {
	if d.Runs < d.Enough {
		return fmt.Sprintf("required coverage not reached yet: %s (%s; it is judged after %d)", d.What, english.Plural(d.Runs, "run"), d.Enough)
	}
	return fmt.Sprintf("required coverage not reached: %s (%s)", d.What, english.Plural(d.Runs, "run"))
}
