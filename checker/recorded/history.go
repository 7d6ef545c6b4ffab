package recorded

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/internal/text/escape"
	"distsim/sim/history"
)

// Options say what a file leaves open. Those that name other models than the history's are unused.
type Options struct {
	Name   string // of the file, for messages
	Format Format // "" is Auto
	Model  *Model // nil: the one that fits all operations

	// Initial is the initial value of a register or of every key, in EDN, or the total of a bank.
	// "" is nil, unless the first reads of a MultiRegister show another value. Strings need no quotes.
	Initial string

	// NilIsUnknown: a read of a register, a key or a bank that is answered nil may have seen
	// anything, as in knossos.
	NilIsUnknown bool

	// RefusalsTell: a compare-and-set that failed has found another value than it expected.
	// Jepsen only says that it did nothing, whatever the reason.
	RefusalsTell bool

	// NegativeBalances allows the accounts of a bank to be overdrawn.
	NegativeBalances bool

	// IgnoreUnwritten makes RWRegister skip a read of a value that no transaction wrote, as Elle does.
	// By default such a read is a violation.
	IgnoreUnwritten bool

	// MaxOps lowers the limit of 5,000,000 operations, for a caller with little memory; 0 does not.
	MaxOps int
}

// History is what was read.
type History struct {
	Ops   []history.Op
	Model *Model

	// Counts are the operations by their type in the file. In Ops a failed compare-and-set that shows
	// what it found counts as answered, and a read that shows nothing as failed.
	Counts history.Counts

	opt       Options
	initial   Value                 // Options.Initial as a value of this file
	cells     cells                 // of a map
	locks     map[history.ID]string // the key of each operation, if there are several mutexes
	columns   columns               // of transactions
	untimed   bool                  // the file has no invocations
	finalOnly bool                  // only the reads marked :final? count
	hint      string                // follows a violation: another way to read the file
	remark    string                // follows every verdict: what was not checked

	hasResults bool // a read or a transaction has returned a value
	unrecorded int  // operations that are ok, but lack their result
	logs       logFacts

	run   []history.Op   // that the calls were made of, if they are not from a file
	named map[int]string // the processes that have a name, by their number in Ops
	times []interval     // of the calls, if the model needs them
	began stamp
}

// Read makes operations of a recorded history. Those without an end are of unknown outcome.
func Read(r io.Reader, opt Options) (*History, error) {
	s, err := open(opt.Name, r)
	if err != nil {
		return nil, err
	}
	b := builder{source: s, maxOps: opt.MaxOps, processes: map[string]*process{}, invoked: map[int]int{}}
	b.timed = opt.Model != nil && opt.Model.service != nil && opt.Model.service.timed
	switch err := s.events(opt.Format, b.take); {
	case err != nil:
		return nil, err
	case b.events == 0:
		return nil, fmt.Errorf("%s: there is no operation in it; the first could be {:process 0, :type :invoke, :f :read, :value nil}, "+
			"the same in JSON, or a line of Jepsen's jepsen.log or history.txt", opt.Name)
	case b.clock.wentBack():
		return nil, s.at(place{b.clock.to.line, 1}, outOfOrder, b.clock.from.line)
	}
	h := &History{Model: opt.Model, opt: opt, named: b.numberNamed(), times: b.times, began: b.clock.earliest}
	if b.alone.line > 0 {
		h.untimed, h.remark = true, "the file has no invocations, so process order and real-time order were not checked"
	}
	err = h.interpret(&b.calls, s.format)
	if wrong := new(callError); errors.As(err, &wrong) {
		return nil, s.at(wrong.at, "%v", wrong.error)
	} else if err != nil {
		return nil, fmt.Errorf("%s: %s", opt.Name, escape.Line(err.Error()))
	}
	return h, nil
}

// interpret chooses the model, and has it translate the calls.
func (h *History) interpret(calls *pile, format Format) (err error) {
	if h.Model == nil {
		if h.Model, h.hint, err = choose(calls, &h.opt); err != nil {
			return err
		}
	}
	if c := calls.findName(func(f string) bool { return !h.Model.has(f) }); c != nil {
		return c.errorf("%s is not an operation of the %s model, which has %s%s", brief(c.f), h.Model.Name, strings.Join(h.Model.fs, ", "), suggestion(c.f, h.Model.fs))
	}
	if err := h.Model.prepare(h, calls, format); err != nil {
		return err
	}
	if err := h.misfit(calls); err != nil {
		return err
	}
	h.hasResults = calls.has(func(c *call) bool {
		return c.outcome == history.OK && (c.reads() || c.f == "txn") && !c.response.isNil()
	})
	h.Ops = make([]history.Op, 0, calls.n)
	for c := range calls.drain() {
		o := history.Op{ID: c.id, Process: c.process, Outcome: c.outcome, Invoked: c.invoked, Returned: c.returned}
		if h.run != nil {
			from := &h.run[len(h.Ops)]
			o.InvokedAt, o.ReturnedAt, o.Life = from.InvokedAt, from.ReturnedAt, from.Life
			o.Note, o.Audit, o.Setup = from.Note, from.Audit, from.Setup
		}
		if err := h.Model.translate(h, c, &o); err != nil {
			return err
		}
		if o.Outcome != history.OK {
			o.Output = nil
		}
		h.Ops = append(h.Ops, o)
		h.count(c.outcome)
	}
	return nil
}

// withoutResult takes an operation that is ok but lacks its result for one of unknown outcome.
func (h *History) withoutResult(o *history.Op) {
	o.Outcome, o.Returned = history.Unknown, 0
	h.unrecorded++
}

func (h *History) count(outcome history.Outcome) {
	h.Counts.Ops++
	switch outcome {
	case history.OK:
		h.Counts.OK++
	case history.Failed:
		h.Counts.Failed++
	default:
		h.Counts.Unknown++
	}
}

func (m *Model) has(f string) bool { return slices.Contains(m.fs, f) }

// callError is a mistake in an operation.
type callError struct {
	at place
	error
}

func (c *call) errorf(format string, args ...any) error {
	return &callError{c.at, fmt.Errorf(format, args...)}
}
