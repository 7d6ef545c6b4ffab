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
	"distsim/internal/explain/counterfactual"
	"distsim/internal/hunt/experiment"
	"distsim/internal/plan/planerr"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/self"
	"distsim/internal/shrink/reorder"
	"distsim/sim"
	"distsim/sim/history"
)

// AddressVariable and TestVariable tell a test binary where to answer, and which test
// should.
const (
	AddressVariable = "SIM_SERVE"
	TestVariable    = "SIM_SERVE_TEST"
)

// pageVariable is set if the test's runs are for the page of simctl serve.
const pageVariable = "SIM_SERVE_PAGE"

// version is that of the protocol. Every release has its own, because a reply has most types of a run,
// and gob silently drops the fields that only one side knows.
const version = self.Version

// hello is what the test says first, on each connection. Every version must be able to decode it.
type hello struct {
	Version     string
	Connections int    // how many there will be in all
	Sized       bool   // the system has sizes
	Varies      string // the parameter of its experiment, if it is one

	Copy *Command // starts a further process of the test; nil: the user allows none
}

// request is a plan to run, and the options that make sense between processes.
type request struct {
	Version                           string
	Plan                              []byte // as YAML
	Records, Fingerprint, FreezeCheck bool
	ListOperations, Brief             bool
	Property                          string
	MaxRecords                        uint64
	MinChaos, Bound                   time.Duration
	Budget                            checker.Budget
	Thorough                          bool
	Excerpt                           *faults.Excerpt

	Experiment *experimentRequest // in place of a plan

	Rank  *rankRequest  // ranks the steps of the plan for Property, instead of running it
	Sizes *sizesRequest // in place of all the above

	Shortcuts run.Shortcuts
	Fields    bool
	Display   bool

	Draw bool // asks for Porcupine's visualization, instead of the run

	Types []string // asks for the history even without the records, with the contents of these types

	Read *fields.Request // of the one observer that crosses

	Witnesses *witness.Record
	Names     []string
	Accept    doubt.Accepted

	Rerun bool // the plan is for Server.Rerun

	Task any // in place of all the above; see Server.Task

	Cancel bool // in place of all the above: ends the task under way early, and gets no reply of its own
}

// reply is a finished run, or why there is none.
type reply struct {
	Problem *problem
	CPU     time.Duration // of the process and its guests so far
	run.Facts
	Plan       []byte
	Outside    string // why the plan is outside the fault model
	Trace      *sim.Trace
	Records    []sim.Record
	Operations []history.Op // packed; with the records, or for Types
	Writes     []write      // with the records
	Read       fields.Result

	Sizes   [][]faults.Param        // in place of all the above, for a sizesRequest
	Unusual *counterfactual.Unusual // likewise, for a rankRequest
	Table   *experiment.Table       // likewise, for an experimentRequest
	Drawing []byte                  // likewise, for Draw
	Answer  any                     // likewise, for a Task
}

// write is the hash of the bytes that a record wrote.
type write struct{ Seq, Digest uint64 }

// problem is an error about a plan, with its place there.
type problem struct {
	Text string
	Path []string // in the plan, such as faults, 3; nil: unknown
}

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
	data, err := planfile.Encode(plan)
	return &request{version, data, opt.Records, opt.Fingerprint, opt.FreezeCheck, opt.ListOperations, opt.Brief, opt.Property, opt.MaxRecords, opt.MinChaos, opt.Bound, opt.Budget, opt.Thorough, opt.Excerpt, nil, nil, nil, opt.Shortcuts, opt.Fields, opt.Display, false, nil, read, opt.Witnesses, opt.Names, opt.Accept, false, nil, false}, err
}

func (r *request) options() run.Options {
	if ask := r.Shortcuts.Minimize; ask != nil {
		ask.Search = reorder.Search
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
	switch {
	case out.Records != nil && len(r.Findings) > 0:
		out.Operations = pack(r.Operations, outlineTypes().names())
	case out.Records != nil:
		out.Operations = pack(r.Operations, nil)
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
	for i := range r.Findings {
		out.Findings = append(out.Findings, *packFinding(&r.Findings[i]))
	}
	for _, p := range r.Properties {
		p.Finding = packFinding(p.Finding)
		out.Properties = append(out.Properties, p)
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
	if err := errors.Join(unpackFindings(&out.Facts), outlineTypes().unpack(out.Operations)); err != nil {
		return nil, err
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
