package rank

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/describe/story"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Many bugs are missing code in a function that every run executes. So a function of a guest scores not only for a
// block that sets failing runs apart, but also for running in the steps that bear on the violation.

// A Suspect is a line to read, in a function that may have the bug.
type Suspect struct {
	guests.Block
	Reason string
}

// What a function scores for. A language model chose the weights; do not fit them to the bugs in testdata/blind.
const (
	forStack     = 300 // is innermost on the stack of the violation; each further frame gets half
	forStall     = 180 // has the only line that is stalled
	forContrast  = 150 // has a block that all failing runs enter, and no passing one
	forErased    = 120 // makes the last write before a crash that erases some
	forUnusual   = 100 // runs for the most unusual log line or message
	forTrail     = 90  // runs for the event that is closest to the violation's identifiers
	forRecovery  = 70  // runs when a node restarts
	forOperation = 60  // serves an operation that the violation names
	forStruck    = 60  // is the last to run before a crash or a pause

	perPlace = 8 // less, for each event before it in its list
)

type hint struct {
	Suspect
	score int
}

// A search collects hints from the failing run.
type search struct {
	*codeTable
	trace   *sim.Trace
	events  []*activity.Event
	entered []*codeBlock // each once
	hints   map[*function][]hint
}

// suspects returns the likeliest functions, given the unusual events of the failing run.
func (t *codeTable) suspects(failing guestRun, property string, unusual []Step) []Suspect {
	s := &search{codeTable: t, trace: failing.Trace, events: activity.Of(failing.Trace, failing.end), hints: map[*function][]hint{}}
	s.byContrast()
	passing := t.total.passing() + t.total[ordinary] // among few, anything is unusual
	for i, u := range unusual {
		s.byEvent(u.Record, (forUnusual-2*perPlace*i)*passing/(passing+2))
	}
	if i := slices.IndexFunc(failing.Findings, func(f run.Finding) bool { return f.Property == property }); i >= 0 {
		s.byViolation(&failing.Findings[i], story.New(failing.Trace, failing.Servers, failing.Clients))
	}
	records := s.trace.Records()[:min(failing.end, s.trace.Len)]
	s.byCrashes(records)
	s.byStalls(records)
	return s.best()
}

func (s *search) note(b *codeBlock, line, score int, reason string) {
	s.hints[b.function] = append(s.hints[b.function], hint{Suspect{guests.Block{Function: b.Function, Line: line}, reason}, score})
}

// byContrast notes the best block of each function, and fills s.entered.
func (s *search) byContrast() {
	const least = 30 // percent
	seen := map[*codeBlock]bool{}
	for _, step := range s.own {
		for _, b := range step.blocks {
			if !seen[b] {
				seen[b], s.entered = true, append(s.entered, b)
			}
		}
	}
	for _, b := range s.bestOfEach(s.entered) {
		if c := s.contrast(b); c >= least {
			s.note(b, b.Line, forContrast*c*c/100/100, fmt.Sprintf("reached in %d of %d failing runs and %d of %d passing ones",
				b.runs.failing(), s.total.failing(), b.runs.passing()+b.runs[ordinary], s.total.passing()+s.total[ordinary]))
		}
	}
}

// bestOfEach picks one block for each function: that with the most contrast, or else the rarest.
func (s *search) bestOfEach(blocks []*codeBlock) (best []*codeBlock) {
	blocks, seen := slices.Clone(blocks), map[*function]bool{}
	slices.SortStableFunc(blocks, func(a, b *codeBlock) int { return cmp.Or(s.contrast(b)-s.contrast(a), a.steps-b.steps) })
	for _, b := range blocks {
		if !seen[b.function] {
			seen[b.function], best = true, append(best, b)
		}
	}
	return best
}

// share gives a score to the function that owns some steps, and less to the others that have run in them: a helper
// is small, or runs in many other steps too. The reason is true of the function; its line is only the most telling block.
func (s *search) share(blocks []*codeBlock, score int, reason string) {
	const perHalving, least = 25, 20 // percent
	const large = 10                 // blocks
	steps := map[*function]int{}
	for _, b := range blocks {
		steps[b.function] = max(steps[b.function], b.steps)
	}
	ownership := func(b *codeBlock) int {
		f := b.function
		return log2(1+min(f.blocks, large)) - (log2(steps[f])+log2(f.steps))/2
	}
	blocks = s.bestOfEach(blocks)
	slices.SortStableFunc(blocks, func(a, b *codeBlock) int { return ownership(b) - ownership(a) })
	for _, b := range blocks {
		behind := ownership(blocks[0]) - ownership(b)
		s.note(b, b.Line, score*max(100-perHalving*behind/100, least)/100, "this function "+reason)
	}
}

// blocksOf returns those of the step that a record begins.
func (s *search) blocksOf(record uint64) []*codeBlock {
	if i, ok := slices.BinarySearchFunc(s.own, record, func(c codeStep, r uint64) int { return cmp.Compare(c.record, r) }); ok {
		return s.own[i].blocks
	}
	return nil
}

// leadingTo returns the blocks that a node has entered on its way to a record: those since an earlier record, or
// else those since the last message or timer that made it run code. A handler goes on after a sync or a query.
func (s *search) leadingTo(r *sim.Record, since uint64) (blocks []*codeBlock) {
	const mostCauses = 100
	for c, n := r, 0; c != nil && c.Seq >= since && n < mostCauses; c, n = s.trace.At(c.Cause), n+1 {
		if c.Node != r.Node {
			continue
		}
		blocks = append(blocks, s.blocksOf(c.Seq)...)
		if since == 0 && len(blocks) > 0 && (c.Kind == sim.KindTimer || c.Kind == sim.KindDeliver && c.Peer != c.Node) {
			break
		}
	}
	return blocks
}

// serving returns the blocks with which the receiver has handled a message.
func (s *search) serving(m *conns.Message) []*codeBlock {
	switch {
	case m == nil || m.Arrived == nil:
		return nil
	case m.Reply == nil:
		return s.blocksOf(m.Arrived.Seq)
	}
	return slices.Concat(s.blocksOf(m.Arrived.Seq), s.leadingTo(m.Reply.Sent, m.Arrived.Seq))
}

// byEvent credits the code behind a log line or a message, and that of a server that has sent the request.
func (s *search) byEvent(record uint64, score int) {
	i := slices.IndexFunc(s.events, func(e *activity.Event) bool { return e.Seq == record })
	if i < 0 {
		return
	}
	const longest = 50
	e := s.events[i]
	what, blocks := fmt.Sprintf("“%s” at %s", phrase.Cut(e.Content, longest), phrase.Seconds(e.At)), s.serving(e.Message)
	if !e.IsMessage() {
		blocks = slices.Concat(blocks, s.leadingTo(e.Record, 0))
	}
	s.share(blocks, score, "runs for "+what)
	if m := e.Message; m != nil {
		if len(blocks) > 0 {
			score = score * 2 / 3
		}
		s.share(s.leadingTo(m.Sent, 0), score, "runs shortly before "+what)
	}
}

func (s *search) byViolation(f *run.Finding, teller *story.Teller) {
	const mostEvents, mostOperations = 8, 3
	for i, step := range teller.Trail(f.Violation, f.Ops, mostEvents) {
		s.byEvent(step.Record, forTrail-perPlace*i)
	}
	for _, op := range f.Ops[:min(len(f.Ops), mostOperations)] {
		var blocks []*codeBlock
		invoked := s.trace.At(op.Invoked)
		for _, e := range s.events {
			if m := e.Message; invoked != nil && e.IsMessage() && m.Sent.Node == invoked.Node && m.Sent.Seq > op.Invoked && (op.Returned == 0 || m.Sent.Seq < op.Returned) {
				blocks = append(blocks, s.serving(m)...)
			}
		}
		s.share(blocks, forOperation, "serves "+op.Call())
	}
	score := forStack
	for _, place := range strings.Fields(f.Stack) {
		if s.byPlace(s.entered, place, score, "is on the stack of the violation") {
			score /= 2
		}
	}
}

// byPlace credits the function around a place such as store.go:41, and reports whether it has found one.
func (s *search) byPlace(among []*codeBlock, place string, score int, reason string) bool {
	file, number, _ := strings.Cut(place, ":")
	line, _ := strconv.Atoi(number) // 0 is in no function
	var nearest *codeBlock
	for _, b := range among {
		if b.Line <= line && (nearest == nil || b.Line > nearest.Line) && strings.HasSuffix("/"+b.Module+"/"+b.File, "/"+file) {
			nearest = b
		}
	}
	if nearest != nil {
		s.note(nearest, line, score, reason)
	}
	return nearest != nil
}

// byCrashes credits what runs just before a node is stopped, and as it recovers.
func (s *search) byCrashes(records []sim.Record) {
	last, written := map[sim.NodeID]*sim.Record{}, map[sim.NodeID]*sim.Record{}
	for i := range records {
		r := &records[i]
		if s.blocksOf(r.Seq) != nil {
			last[r.Node] = r
		}
		if (r.Kind == sim.KindCrash || r.Kind == sim.KindPause) && last[r.Node] != nil {
			s.share(s.leadingTo(last[r.Node], 0), forStruck, fmt.Sprintf("runs just before the %v of %v at %s", r.Kind, r.Node, phrase.Seconds(r.At)))
		}
		switch w := written[r.Node]; {
		case r.Kind == sim.KindWrite:
			written[r.Node] = r
		case r.Kind == sim.KindCrash && w != nil && slices.ContainsFunc(s.trace.Erased, func(e sim.Erased) bool { return e.Crash == r.Seq }):
			s.share(s.leadingTo(w, 0), forErased, fmt.Sprintf("runs in the step of the last write before the crash of %v at %s, which erases some data", r.Node, phrase.Seconds(r.At)))
		case r.Kind == sim.KindBoot && r.Inc > 1:
			s.share(s.recovery(records[i:]), forRecovery, fmt.Sprintf("runs when %v restarts at %s", r.Node, phrase.Seconds(r.At)))
		}
	}
}

// recovery returns the blocks of a boot, which is the first record, and of the steps up to the node's first timer or message.
func (s *search) recovery(records []sim.Record) (blocks []*codeBlock) {
	for _, r := range records {
		if r.Node != records[0].Node {
			continue
		}
		if r.Kind == sim.KindTimer || r.Kind == sim.KindDeliver && r.Peer != r.Node {
			break
		}
		blocks = append(blocks, s.blocksOf(r.Seq)...)
	}
	return blocks
}

// byStalls credits the stalled lines. The race may also be in a caller, which has run in the same step.
func (s *search) byStalls(records []sim.Record) {
	var lines []string
	last := map[string]*sim.Record{}
	for i := range records {
		if d, ok := guesttrace.DelayOf(&records[i]); ok {
			if last[d.Line] == nil {
				lines = append(lines, d.Line)
			}
			last[d.Line] = &records[i]
		}
	}
	for _, line := range lines {
		score := 2 * forStall / (1 + len(lines))
		blocks := s.leadingTo(last[line], 0) // other programs may have a file of that name
		s.byPlace(blocks, line, score, "a goroutine stalls here")
		s.share(blocks, score/2, "runs just before the stall at "+line)
	}
}

// best adds up the hints of each function; each counts half as much as the next better one. Code that clients run
// is mostly that of the test, or plumbing.
func (s *search) best() (suspects []Suspect) {
	var all []hint
	for _, b := range s.bestOfEach(s.entered) {
		hints := s.hints[b.function]
		if len(hints) == 0 {
			continue
		}
		slices.SortStableFunc(hints, byScore)
		sum := hint{Suspect: hints[0].Suspect}
		for i, h := range hints {
			sum.score += h.score >> i
		}
		if b.function.onClient {
			sum.score /= 2
		}
		all = append(all, sum)
	}
	slices.SortStableFunc(all, byScore)
	for _, h := range all[:min(top, len(all))] {
		suspects = append(suspects, h.Suspect)
	}
	return suspects
}

func byScore(a, b hint) int { return b.score - a.score }
