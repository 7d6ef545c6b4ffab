package remote

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/witness"
	fields "distsim/internal/describe/values"
	"distsim/internal/doubt"
	"distsim/internal/explain/causes"
	"distsim/internal/plan/planerr"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/minimize"
	"distsim/sim"
	"distsim/sim/history"
)

// AddressVariable and TestVariable tell a test binary where to answer, and which test
// should.
const (
	AddressVariable = "SIM_SERVE"
	TestVariable    = "SIM_SERVE_TEST"
)

// hello is what the other side says first, on each connection.
type hello struct {
	Connections int  // how many there will be in all
	Sized       bool // the system has sizes
}

// request is a plan to run, and the options that make sense between processes.
type request struct {
	Plan                              []byte // as YAML
	Records, Fingerprint, FreezeCheck bool
	ListOperations, Brief             bool
	Property                          string
	MaxRecords                        uint64
	MinChaos, Bound                   time.Duration
	Budget                            checker.Budget
	Thorough                          bool
	Excerpt                           *faults.Excerpt

	Rank  *rankRequest  // ranks the steps of the plan for Property, instead of running it
	Sizes *sizesRequest // in place of all the above

	Shortcuts run.Shortcuts // older builds ignore them
	Fields    bool          // likewise
	Display   bool          // likewise

	Draw bool // asks for Porcupine's visualization, instead of the run

	Values bool     // asks for the history, instead of the run
	Types  []string // that it has as values

	Read *fields.Request // of the one observer that crosses; older builds ignore it

	Witnesses *witness.Record // likewise
	Names     []string        // likewise
	Accept    doubt.Accepted
}

// reply is a finished run, or why there is none.
type reply struct {
	Problem *problem
	CPU     time.Duration // of the process and its guests so far; older builds send none
	run.Facts
	Plan       []byte
	Outside    string // why the plan is outside the fault model
	Trace      *sim.Trace
	Records    []sim.Record
	Operations []history.Op  // as texts, with the records
	Writes     []write       // with the records; older builds send none
	Txns       transactions  // older builds send none
	Named      []typedOp     // likewise
	Typed      []typedOp     // some of the Operations, if there is a finding; older builds send none
	Read       fields.Result // likewise

	Sizes   [][]faults.Param // in place of all the above, for a sizesRequest
	Unusual *causes.Unusual  // likewise, for a rankRequest
	Drawing []byte           // likewise, for Draw
	Values  *values          // likewise, for Values, with the Hash
}

// write is the hash of the bytes that a record wrote.
type write struct{ Seq, Digest uint64 }

// problem is an error about a plan, with its place there.
type problem struct {
	Text string
	Path []string // in the plan, such as faults, 3; nil: unknown
}

// text is an operation or an answer as people read it: other processes need not know the
// types of a test.
type text string

func requestOf(plan faults.Plan, opt run.Options) (*request, error) {
	if opt.Chooser != nil || opt.Explore != nil {
		return nil, errors.New("a run in another process cannot be explored")
	}
	var read *fields.Request
	if reader, ok := opt.Observer.(*fields.Reader); ok {
		read = &reader.Request
	} else if opt.Observer != nil {
		return nil, errors.New("a run in another process cannot be observed")
	}
	if plan.Expect != nil { // an older build would reject these keys
		plan = plan.Clone()
		plan.Expect.Original, plan.Expect.Unpinned, plan.Expect.Seeds = "", nil, nil
		plan.Expect.Tested = nil
	}
	data, err := planfile.Encode(plan)
	return &request{data, opt.Records, opt.Fingerprint, opt.FreezeCheck, opt.ListOperations, opt.Brief, opt.Property, opt.MaxRecords, opt.MinChaos, opt.Bound, opt.Budget, opt.Thorough, opt.Excerpt, nil, nil, opt.Shortcuts, opt.Fields, opt.Display, false, false, nil, read, opt.Witnesses, opt.Names, opt.Accept}, err
}

func (r *request) options() run.Options {
	if ask := r.Shortcuts.Minimize; ask != nil {
		ask.Search = minimize.Search
	}
	return run.Options{Records: r.Records, Fingerprint: r.Fingerprint, FreezeCheck: r.FreezeCheck, ListOperations: r.ListOperations, Brief: r.Brief,
		Property: r.Property, MaxRecords: r.MaxRecords, MinChaos: r.MinChaos, Bound: r.Bound, Budget: r.Budget, Thorough: r.Thorough, Excerpt: r.Excerpt,
		Shortcuts: r.Shortcuts, Fields: r.Fields, Display: r.Display, Witnesses: r.Witnesses, Names: r.Names, Accept: r.Accept}
}

// read runs a plan with a reader of its steps.
func (r *request) read(answer Run, plan faults.Plan) *reply {
	reader, opt := &fields.Reader{Request: *r.Read}, r.options()
	opt.Observer = reader
	out := replyOf(answer(plan, opt))
	out.Read = reader.Result
	return out
}

// replyOf packs a run, or the error in its place.
func replyOf(r *run.Result, err error) *reply {
	var data []byte
	if err == nil {
		data, err = planfile.Encode(r.Plan)
	}
	if err != nil {
		return &reply{Problem: problemOf(err)}
	}
	out := &reply{Facts: r.Facts, Plan: data, Trace: r.Trace, Records: r.Trace.Records()}
	if out.Records != nil {
		out.Operations = texts(r.Operations)
	}
	if out.Records != nil && len(r.Findings) > 0 {
		out.Typed = packHistory(r.Operations)
	}
	for i := range out.Records {
		if digest, ok := r.Trace.Written(out.Records[i].Seq); ok {
			out.Writes = append(out.Writes, write{out.Records[i].Seq, digest})
		}
	}
	if r.OutsideModel != nil {
		out.Outside = r.OutsideModel.Error()
	}
	out.Build, out.Findings, out.Properties, out.Begun = cmp.Or(r.Build, run.BuildID()), nil, nil, r.Beginnings()
	out.Txns = transactionsOf(r.Findings)
	out.Named = packNamed(r.Findings)
	for i := range r.Findings {
		out.Findings = append(out.Findings, *portable(&r.Findings[i]))
	}
	for _, p := range r.Properties {
		p.Finding = portable(p.Finding)
		out.Properties = append(out.Properties, p)
	}
	return out
}

// portable is a finding whose operations are texts.
func portable(f *run.Finding) *run.Finding {
	if f == nil {
		return nil
	}
	out := *f
	out.Ops = texts(f.Ops)
	return &out
}

// texts are operations as people read them.
func texts(ops []history.Op) []history.Op {
	var out []history.Op
	for _, op := range ops {
		op.Input, op.Output = text(op.Call()), text(fmt.Sprint(op.Output))
		op.Life = nil // only checkers read it
		out = append(out, op)
	}
	return out
}

// result unpacks a run.
func (r *reply) result() (*run.Result, error) {
	if r.Problem != nil {
		return nil, r.Problem.error()
	}
	plan, err := planfile.DecodeFor("the plan of the other process", r.Plan, planfile.Verbatim)
	if err != nil {
		return nil, err
	}
	out := &run.Result{Plan: plan, Trace: sim.TraceOf(r.Trace, r.Records), Operations: r.Operations, Facts: r.Facts}
	eachNamed(&out.Facts, restorer(r.Named))
	r.Txns.restore(&out.Facts)
	restore := restorer(r.Typed)
	for i := range out.Operations {
		restore(&out.Operations[i])
	}
	if out.GuestWork > 0 && !out.Guests.Any() { // older builds send no kinds, and no test of theirs has consoles
		out.Guests.Go = len(out.GoGuests) > 0
		out.Guests.Native = !out.Guests.Go
	}
	for _, w := range r.Writes {
		out.Trace.SetWritten(w.Seq, w.Digest)
	}
	if r.Outside != "" {
		out.OutsideModel = errors.New(r.Outside)
	}
	return out, nil
}

// problemOf keeps the place in a plan that an error is about.
func problemOf(err error) *problem {
	p := &problem{Text: err.Error()}
	var entry *planerr.EntryError
	var place *planerr.PlaceError
	var placed planfile.Placed
	switch {
	case errors.As(err, &entry):
		p.Text, p.Path = fmt.Sprintf("%s: %v", entry.Kind, entry.Err), entry.Path()
	case errors.As(err, &place):
		p.Path = place.Path
	case errors.As(err, &placed):
		p.Path = placed.PlanKeys()
	}
	return p
}

func (p *problem) error() error {
	err := errors.New(p.Text)
	if p.Path == nil {
		return err
	}
	return &planerr.PlaceError{Path: p.Path, Err: err}
}
