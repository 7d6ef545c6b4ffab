package faults_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planerr"
	"distsim/internal/plan/planfile"
	"distsim/sim"
)

// A field of a fault, as its Fields method tells.
type field struct {
	name  string
	words []string // those that it may be, if it is a word
}

// fieldList names the fields of a fault that is right as it is, with their defaults and their possible words.
func fieldList(f faults.Fault) string {
	var l lister
	faults.Visit(f, &l)
	var keys []string
	for _, x := range l.fields {
		var notes []string
		if x.words != nil && x.name != "way" {
			notes = append(notes, "`"+strings.Join(x.words, "`, `")+"`")
		}
		otherwise := faults.Otherwise(f, x.name)
		if e := refused(f, x.name); e != nil && e.Got == "" && e.Why == "" {
			notes = append(notes, "required"+alternative.FindString(e.Want))
		} else if otherwise != "" && !restrictsNothing.MatchString(otherwise) {
			notes = append(notes, "default: "+otherwise)
		}
		keys = append(keys, "`"+x.name+"`"+inParentheses(notes))
	}
	return strings.Join(keys, ", ")
}

var (
	alternative      = regexp.MustCompile(`(; or|, unless) .*`)               // to a required field
	restrictsNothing = regexp.MustCompile(`^(any|at any|all|both|none|no)\b`) // a default that goes without saying
)

// sharedFields are those that the page explains once, for all kinds.
var sharedFields = []string{"target", "way", "peers", "from", "to", "file", "ppm", "type"}

// refused is what Check says of a fault without one field, if it is about that field.
func refused(f faults.Fault, name string) *planerr.FieldError {
	var e *planerr.FieldError
	if errors.As(faults.Check(faults.Visit(f, &clearer{name})), &e) && e.Field == name {
		return e
	}
	return nil
}

// lister collects the fields.
type lister struct{ fields []field }

func (l *lister) add(name string, words ...string) { l.fields = append(l.fields, field{name, words}) }

func (l *lister) Target(*faults.Target)                     { l.add("target") }
func (l *lister) Nodes(name string, _ *[]sim.NodeID)        { l.add(name) }
func (l *lister) Groups(name string, _ *[][]sim.NodeID)     { l.add(name) }
func (l *lister) Int(name string, _ *int64)                 { l.add(name) }
func (l *lister) Duration(name string, _ *time.Duration)    { l.add(name) }
func (l *lister) Dist(name string, _ *sim.Dist)             { l.add(name) }
func (l *lister) Word(name string, _ *string, of ...string) { l.add(name, of...) }
func (l *lister) Flag(name string, _ *bool)                 { l.add(name) }
func (l *lister) Names(name string, _ *[]string)            { l.add(name) }
func (l *lister) Name(name string, _ *string)               { l.add(name) }

// clearer sets one field to its zero value.
type clearer struct{ name string }

func clearIf[T any](c *clearer, name string, v *T) {
	if name == c.name {
		*v = *new(T)
	}
}

func (c *clearer) Target(t *faults.Target)                  { clearIf(c, "target", t) }
func (c *clearer) Nodes(name string, v *[]sim.NodeID)       { clearIf(c, name, v) }
func (c *clearer) Groups(name string, v *[][]sim.NodeID)    { clearIf(c, name, v) }
func (c *clearer) Int(name string, v *int64)                { clearIf(c, name, v) }
func (c *clearer) Duration(name string, v *time.Duration)   { clearIf(c, name, v) }
func (c *clearer) Dist(name string, v *sim.Dist)            { clearIf(c, name, v) }
func (c *clearer) Word(name string, v *string, _ ...string) { clearIf(c, name, v) }
func (c *clearer) Flag(name string, v *bool)                { clearIf(c, name, v) }
func (c *clearer) Name(name string, v *string)              { clearIf(c, name, v) }

// parsed is the fault that an example spells.
func parsed(t *testing.T, example string) faults.Fault {
	t.Helper()
	spelled := regexp.MustCompile(`^.*\}`).FindString(example)
	p, err := planfile.Decode("example", []byte("version: 1\nscenario: raft\nseed: 1\nfaults:\n  - "+spelled+"\n    at: 0s\n"))
	if err != nil {
		t.Fatal(err)
	}
	return p.Faults[0].Fault
}
