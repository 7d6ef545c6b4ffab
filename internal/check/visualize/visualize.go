// Package visualize writes Porcupine's visualization of a history. Only the checker knows the specification,
// so its results carry a [Source], and a run collects those in a [Page].
package visualize

import (
	"errors"
	"io"
	"slices"

	"distsim/sim/history"
)

// A Source is a history that was checked for linearizability. It does no work until it is drawn.
type Source struct{ parts hidden[func() []Part] }

// NewSource returns a source that calls parts when it is drawn.
func NewSource(parts func() []Part) *Source { return &Source{hide(parts)} }

// Parts returns the partitions of the history.
func (s *Source) Parts() []Part { return s.parts.value()() }

// A Part is one partition of a history, with its specification.
type Part struct {
	Ops []history.Op // those that can influence a result, by invocation

	Init  func() any
	Step  func(state any, op *history.Op) (next any, ok bool)
	Equal func(a, b any) bool
	Hash  func(state any) uint64

	DescribeOperation func(op *history.Op) string
	DescribeState     func(state any) string
}

// A Page is the visualization of a run. The zero value has nothing to draw.
type Page struct {
	Faults []Fault // in the order in which they began

	sources    []*Source
	violations []Violation
	remote     hidden[func() ([]byte, error)]
}

// A Violation is shown in a row below the clients.
type Violation struct {
	Culprit         history.Op
	Anomaly, Detail string
}

// A Fault is shown in a row for its kind.
type Fault struct {
	Kind, Words string
	From, To    uint64 // trace records
}

// Described is an output in the words of a model. Summaries prefer it to the text in the trace.
type Described string

// errNoModel is the error of a page without a source.
var errNoModel = errors.New("the run has neither a violation of a checker.Spec nor a Porcupine model; " +
	"export a run that fails simtest.Linearizable(spec), set Config.Judge to simtest.Porcupine(model), or use jsonl or html")

// Add adds a source, unless the page has it already.
func (p *Page) Add(s *Source) {
	if !slices.Contains(p.sources, s) {
		p.sources = append(p.sources, s)
	}
}

// SetRemote is for a run in another process, from which fetch gets the finished page.
func (p *Page) SetRemote(fetch func() ([]byte, error)) { p.remote = hide(fetch) }

// Mark adds a violation.
func (p *Page) Mark(v Violation) { p.violations = append(p.violations, v) }

// Violated reports whether a violation is marked.
func (p *Page) Violated() bool { return len(p.violations) > 0 }

// Empty reports whether the page has neither a source nor a process to ask.
func (p *Page) Empty() bool { return len(p.sources) == 0 && p.remote == nil }

// Write writes the page as HTML. Equal runs give equal bytes. A panic of a specification is an error.
func (p *Page) Write(w io.Writer) error {
	if p.Empty() {
		return errNoModel
	}
	render := p.render
	if p.remote != nil {
		render = p.remote.value()
	}
	text, err := render()
	if err != nil {
		return err
	}
	_, err = w.Write(text)
	return err
}
