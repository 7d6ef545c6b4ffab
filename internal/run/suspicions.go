package run

import (
	"slices"
	"sync"

	"distsim/internal/check/mistakes/source"
	"distsim/internal/doubt"
	"distsim/internal/text/english"
	"distsim/sim"
)

// A scan of the source suspects that nodes depend on something outside the simulation, but such a line may be dead or
// harmless. So a passing plan runs twice more, with a difference in only that input. A suspicion becomes a doubt if the
// traces differ.

// An experiment tests the suspicions about some inputs.
type experiment struct {
	inputs           []source.Input
	control, variant twist
	evidence         string // what a difference shows
}

var experiments = []experiment{
	{[]source.Input{source.Chance}, unchanged, unchanged, "two runs of one plan differ"},
	{[]source.Input{source.Clock, source.Wait}, stoppedClock, followingClock, "the nodes behave differently if the real clock keeps pace with simulated time"},
	{[]source.Input{source.State}, oneBuild, freshBuilds, "the servers behave differently without that state"},
}

// HasSuspicions reports whether TestSuspicions has anything to test. It is not part of the API.
func (r *Result) HasSuspicions() bool {
	return r.request != nil && len(r.Findings) == 0 && r.Evidence().Memory && len(r.mistakes.Suspicions) > 0
}

// Experiment is that of the run's system, if the run has passed; otherwise nil. It is not part of the API.
func (r *Result) Experiment() func() doubt.List {
	if r.request == nil || len(r.Findings) > 0 {
		return nil
	}
	return r.request.system.Experiment
}

// SharesMemory reports whether one of those is about memory that the run has seen to change. It is not part of the API.
func (r *Result) SharesMemory() bool {
	return slices.ContainsFunc(r.mistakes.Suspicions, func(s source.Suspicion) bool { return s.Name == doubt.SharedMemory })
}

// TestSuspicions returns the doubt that the first telling experiment confirms, if any. It builds the world of the run
// several more times. It is not part of the API.
func (r *Result) TestSuspicions() doubt.List {
	if !r.HasSuspicions() {
		return nil
	}
	return r.confirmSuspicions().InRun(r.Plan.Seed)
}

// TakeSuspicions gives a rerun those of the first run, which was watched more closely. It is not part of the API.
func (r *Result) TakeSuspicions(first *Result) { r.mistakes.Suspicions = first.mistakes.Suspicions }

func (r *Result) confirmSuspicions() (notes doubt.List) {
	for _, x := range experiments {
		suspects := r.suspectsOf(x)
		if len(suspects) == 0 {
			continue
		}
		evidence, ended := r.evidenceOf(x, suspects)
		switch {
		case !ended:
			unended.Store(suspects[0].What, true)
			notes.Add(doubt.New(doubt.Note, "", "%s; an experiment on whether that matters did not end", suspects[0].What))
		case evidence == realWait:
			return doubt.List{confirmed(slices.DeleteFunc(suspects, func(s source.Suspicion) bool { return s.Input != source.Wait }), evidence)}
		case evidence != "":
			return doubt.List{confirmed(suspects, evidence)}
		}
	}
	return notes
}

// unended has the suspicions whose experiment has hung. Each further try could take as long, and keep another processor busy.
var unended sync.Map

// suspectsOf lists the suspicions that an experiment is to test. If the code uses its input on purpose, that would explain
// any difference. Then only memory that the run has seen to be shared remains suspect.
func (r *Result) suspectsOf(x experiment) []source.Suspicion {
	suspects := slices.DeleteFunc(slices.Clone(r.mistakes.Suspicions), func(s source.Suspicion) bool { return !slices.Contains(x.inputs, s.Input) })
	isIntended := func(s source.Suspicion) bool { return s.Untestable || r.Coverage.Accepted.Has(s.Name) }
	if slices.ContainsFunc(suspects, isIntended) {
		return slices.DeleteFunc(suspects, func(s source.Suspicion) bool { return isIntended(s) || s.Name != doubt.SharedMemory })
	}
	return suspects
}

const realWait = "a step has waited for the real clock"

// evidenceOf makes an experiment, and says what it has shown; "" if its runs agree.
func (r *Result) evidenceOf(x experiment, suspects []source.Suspicion) (evidence string, ended bool) {
	if _, known := unended.Load(suspects[0].What); known {
		return "", false
	}
	look := Options{Fingerprint: true}
	control := r.twisted(x.control, look)
	if control.panicked { // perhaps at a message that cannot be hashed
		look.Fingerprint = false
		control = r.twisted(x.control, look)
	}
	if !control.ended {
		return "", false
	}
	if control.waited && slices.ContainsFunc(suspects, func(s source.Suspicion) bool { return s.Input == source.Wait }) {
		return realWait, true
	}
	variant := r.twisted(x.variant, look)
	if !variant.ended || sim.Diverge(control.trace, variant.trace).Same {
		return "", variant.ended
	}
	look.Records = true
	a, b := r.twisted(x.control, look), r.twisted(x.variant, look)
	if !a.ended || !b.ended {
		return "", false
	}
	switch node, inViews := firstToDiffer(a.trace, b.trace); {
	case node.IsClient() && x.variant == freshBuilds: // clients may keep state in the test
		return "", true
	case node == 0 && inViews && a.trace.Hash == b.trace.Hash: // a view may show a metric
		return "", true
	}
	return x.evidence, true
}

// firstToDiffer is the node of the first record that differs, apart from logs and views; 0 if there is none. It also reports
// whether views differ before that.
func firstToDiffer(a, b *sim.Trace) (node sim.NodeID, inViews bool) {
	as, bs := a.Records(), b.Records()
	for i := range min(len(as), len(bs)) {
		x, y := &as[i], &bs[i]
		switch {
		case y.At < x.At:
			return y.Node, inViews
		case x.At != y.At || x.Kind != y.Kind || x.Node != y.Node || x.Peer != y.Peer || x.Kind != sim.KindLog && x.Text != y.Text:
			return x.Node, inViews
		}
		inViews = inViews || !slices.Equal(x.Fields, y.Fields)
	}
	return 0, inViews
}

// confirmed is the doubt about the first suspect. The experiment cannot tell which one is to blame, so it names the others too.
func confirmed(suspects []source.Suspicion, evidence string) doubt.Doubt {
	const named = 3
	var others []string
	for _, s := range suspects[1:] {
		others = append(others, s.What)
	}
	if others == nil {
		return suspects[0].Doubt().With("; %s", evidence)
	}
	return suspects[0].Doubt().With("; %s. The cause may also be that %s", evidence, english.Some(others, named))
}

// notesOnSource are the suspicions that a summary lists: all of a failed run, which they may explain, and otherwise those
// that no experiment tests.
func (r *Result) notesOnSource() (all doubt.List) {
	for _, s := range firstOfEachKind(r.mistakes.Suspicions) {
		switch d := s.Doubt(); {
		case s.Input == source.NoInput || r.Coverage.Accepted.Has(d.Name):
			all.Add(d)
		case !r.Evidence().Memory && d.Name == doubt.SharedMemory: // the run has seen it
			all.Add(d)
		case s.Untestable || !r.Evidence().Memory || len(r.Findings) > 0:
			d.Name = doubt.Note
			all.Add(d)
		}
	}
	return all
}

// Suspected lists the mistakes in a run's nodes that may explain why it does not repeat, whether or not they are confirmed.
func Suspected(r *Result) doubt.List {
	all := slices.Clone(r.mistakes.Doubts)
	for _, s := range firstOfEachKind(r.mistakes.Suspicions) {
		all.Add(s.Doubt())
	}
	return all
}

func firstOfEachKind(all []source.Suspicion) (first []source.Suspicion) {
	for _, s := range all {
		if !slices.ContainsFunc(first, s.IsLike) {
			first = append(first, s)
		}
	}
	return first
}
