package account

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/values"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Bounds of a Stall.
const (
	earlySteps = 400 // after the fault phase, among which the way into the stall is sought
	earlyRows  = 60
	mostKinds  = 20
	repeatRows = 20 // that steps which repeat may take before they are told as a stall
)

// A stall is the stretch without progress. A kind of step repeats if it occurs at least twice in its second half.
type stall struct {
	*index
	kinds     map[uint64]*kind // by record
	early     []uint64         // the first steps after the fault phase
	samples   []uint64         // one step of each kind that repeats
	lastCalls []uint64         // of each healthy server
	alike     bool             // all servers count as one too, since there would be too many kinds
}

// A kind is the steps with the same node, sender, types of messages, flags and changed View fields.
// All clients count as one.
type kind struct {
	first         uint64 // record
	times, lately int
	servers       []sim.NodeID // that take it
	text          string       // of its latest message
	varies        bool         // that text, in the second half
	sampled       bool
}

func (k *kind) repeats() bool { return k.lately >= 2 }

// findStall returns nil for a violation of safety, unless the run only repeats itself in the end.
func (x *index) findStall() *stall {
	x.listed = x.lastNews()
	if x.finding.Verdict != checker.Stalled && x.listed == x.last {
		return nil
	}
	s := x.sampled(false)
	if len(s.samples) > mostKinds {
		s = x.sampled(true)
	}
	s.findHealthy()
	return s
}

// sampled is a stall with a step of each kind that repeats.
func (x *index) sampled(alike bool) *stall {
	s := &stall{index: x, kinds: map[uint64]*kind{}, alike: alike}
	late := s.classify()
	for _, begins := range []func(*sim.Record) bool{
		func(r *sim.Record) bool { return r.Kind == sim.KindTimer && r.Node.IsServer() },
		func(r *sim.Record) bool { return r.Node.IsServer() && !r.Peer.IsClient() },
		func(r *sim.Record) bool { return r.Kind == sim.KindTimer },
		func(*sim.Record) bool { return true },
	} {
		for _, r := range late {
			if begins(r) {
				s.sample(r)
			}
		}
	}
	return s
}

// lastNews is the record after which a run only repeats itself until an invariant or a final check fails.
// It is x.last if few steps do that.
func (x *index) lastNews() uint64 {
	if x.last < x.end || len(x.finding.Ops) > 0 || len(x.result.Plan.Overrides) > 0 || x.fits(x.steps, repeatRows) {
		return x.last
	}
	whole := &stall{index: x, kinds: map[uint64]*kind{}}
	whole.classify()
	seq := x.last
	for seq > x.first && !whole.isNews(x.trace.At(seq)) {
		seq--
	}
	next, _ := slices.BinarySearch(x.steps, seq+1)
	if x.fits(x.steps[next:], repeatRows) {
		return x.last
	}
	return x.steps[next] - 1
}

// isNews reports whether a record is a fault, an operation, or a server's step of a kind that does not repeat.
// A liveness violation does not rest on a single step, so its rare steps are left to wayIn.
func (s *stall) isNews(r *sim.Record) bool {
	switch r.Kind {
	case sim.KindFault, sim.KindHeal, sim.KindCrash, sim.KindBoot, sim.KindHalt, sim.KindInvoke, sim.KindReturn:
		return true
	}
	k := s.kinds[r.Seq]
	rare := k != nil && !k.repeats() && r.Node.IsServer()
	return rare && s.finding.Verdict != checker.Stalled || s.mishap(r) != ""
}

// classify finds the kind of each step, and returns those of the second half.
func (s *stall) classify() (late []*sim.Record) {
	from := s.listed
	if from == s.end { // the violation is within the fault phase
		from = s.first
	}
	middle := (s.trace.At(from).At + max(s.trace.At(s.end).At, s.finding.At)) / 2
	byKey := map[string]*kind{}
	for seq := from + 1; seq <= s.end; seq++ {
		if s.number[seq] == 0 {
			continue
		}
		r := s.trace.At(seq)
		key := s.key(r)
		k := cmp.Or(byKey[key], &kind{first: seq})
		byKey[key], s.kinds[seq] = k, k
		k.times++
		if r.Node.IsServer() {
			k.servers = appendNew(k.servers, r.Node)
		}
		if seq > s.listed && len(s.early) < earlySteps {
			s.early = append(s.early, seq)
		}
		if r.At >= middle {
			k.varies = k.varies || k.lately > 0 && k.text != r.Text
			k.text = r.Text
			k.lately++
			late = append(late, r)
		}
	}
	return late
}

func (s *stall) key(r *sim.Record) string {
	class := func(id sim.NodeID) sim.NodeID {
		if s.alike && id.IsServer() {
			return sim.Server(1)
		}
		return min(id, sim.Client(1)) // clients come after servers
	}
	key := fmt.Append(nil, class(r.Node), s.alike && r.Peer == r.Node, r.Kind, r.Type, strings.Contains(r.Text, ":true"), strings.Contains(r.Text, ":false"))
	if r.Node.IsServer() {
		key = fmt.Append(key, " ", class(r.Peer))
	}
	var effects []string
	for _, c := range s.views[r.Seq] {
		effects = append(effects, c.Field)
	}
	for _, e := range s.effects[r.Seq] {
		effects = appendNew(effects, e.Kind.String()+s.trace.NameOf(&e.Core))
	}
	return string(key) + strings.Join(effects, " ")
}

// sample takes a step of a new kind, and then those that its messages begin.
func (s *stall) sample(r *sim.Record) {
	k := s.kinds[r.Seq]
	if k.sampled || !k.repeats() {
		return
	}
	k.sampled = true
	s.samples = append(s.samples, r.Seq)
	for _, e := range s.effects[r.Seq] {
		if next := s.delivery(e); next != nil {
			s.sample(next)
		}
	}
}

// findHealthy takes the servers of the liveness check if that has failed, and otherwise all that are up.
func (s *stall) findHealthy() {
	healthy := s.result.Servers
	if l := s.result.Liveness; l != nil && l.Stalled {
		healthy = l.Core
	}
	latest := map[sim.NodeID]uint64{}
	for seq := uint64(1); seq <= s.end; seq++ {
		switch r := s.trace.At(seq); r.Kind {
		case sim.KindBoot, sim.KindDeliver, sim.KindTimer:
			latest[r.Node] = seq
		case sim.KindCrash, sim.KindHalt:
			delete(latest, r.Node)
		}
	}
	for _, node := range healthy {
		if latest[node] != 0 {
			s.lastCalls = append(s.lastCalls, latest[node])
		}
	}
}

// describe needs the values.
func (s *stall) describe() *Stall {
	out := &Stall{Rows: s.wayIn(), States: s.states(), Exchange: []Row{}, MoreKinds: max(len(s.samples)-mostKinds, 0)}
	for _, seq := range s.samples[:len(s.samples)-out.MoreKinds] {
		row := s.step(s.trace.At(seq))
		row.Step, row.Notes, row.Times = 0, nil, s.kinds[seq].times
		if s.kinds[seq].varies {
			row.Notes = []string{"values vary"}
		}
		if servers := s.kinds[seq].servers; len(servers) > 1 {
			row.Notes = append(row.Notes, "on "+phrase.JoinNodes(slices.Sorted(slices.Values(servers)), " "))
		}
		out.Exchange = append(out.Exchange, row)
	}
	return out
}

// wayIn is the rows after the fault phase, up to the last early step in which a server does what the exchange does not.
func (s *stall) wayIn() []Row {
	routine := map[string]bool{}
	field := func(c values.Change) string { return withoutKeys.ReplaceAllString(c.Field, "") }
	for _, seq := range s.samples {
		for _, c := range s.values.Steps[seq].Changes {
			routine[field(c)] = true
		}
	}
	var news []int // steps
	until := s.listed
	for until < s.end && s.number[until+1] == 0 && s.trace.At(until+1).At == s.trace.At(s.listed+1).At {
		until++
	}
	for _, seq := range s.early {
		r := s.trace.At(seq)
		changes := s.values.Steps[seq].Changes
		rare := !s.kinds[seq].repeats() && (!s.mayBeIdle(r) || s.kinds[seq].first == seq)
		novel := s.listed == s.last && slices.ContainsFunc(changes, func(c values.Change) bool { return !routine[field(c)] })
		if len(s.samples) == 0 || r.Node.IsServer() && (rare || novel) {
			news, until = append(news, s.number[seq]), seq
		}
	}
	rows := s.folded(s.rows(s.listed+1, until), earlyRows)
	if len(rows) > earlyRows/2 {
		rows = omit(rows, "routine steps, not shown", func(i int) bool {
			return !slices.ContainsFunc(news, func(n int) bool { return rows[i].Step <= n && n <= max(rows[i].Step, rows[i].LastStep) })
		})
	}
	return omit(rows, "not shown", func(i int) bool { return i >= earlyRows/2 && i < len(rows)-earlyRows/2 })
}

// omit replaces each long stretch of some rows by one with a text.
func omit(rows []Row, text string, omitted func(i int) bool) (out []Row) {
	const fewest = 4
	for i := 0; i < len(rows); {
		end := i
		for end < len(rows) && rows[end].Step > 0 && omitted(end) {
			end++
		}
		if end-i < fewest {
			out = append(out, rows[i])
			i++
			continue
		}
		first, last := rows[i], rows[end-1]
		out = append(out, Row{Step: first.Step, LastStep: max(last.Step, last.LastStep), AtNS: first.AtNS, Record: first.Record, Text: text})
		i = end
	}
	return out
}

// states has a row for each healthy server, and one for the fields that are equal on all.
func (s *stall) states() []Row {
	rows := []Row{}
	var nodes []sim.NodeID
	for _, seq := range s.lastCalls {
		r := s.trace.At(seq)
		read, known := s.values.Steps[seq]
		row := event(r, "")
		row.Node, row.Changes = r.Node.String(), s.merged(r.Node, s.view[r.Node], read.State)
		for i, c := range row.Changes {
			row.Changes[i].To = values.Shorten(c.To, 2*longestText)
		}
		if known {
			row.Effects = []string{"timers: " + cmp.Or(strings.Join(slices.Compact(slices.Sorted(slices.Values(read.Timers))), ", "), "none")}
		}
		rows, nodes = append(rows, row), append(nodes, r.Node)
	}
	if len(rows) < 2 {
		return rows
	}
	common := event(s.trace.At(s.end), "")
	common.Node = phrase.JoinNodes(nodes, " ")
	for _, c := range rows[0].Changes[len(s.view[nodes[0]]):] { // each keeps its View
		if !slices.ContainsFunc(rows, func(r Row) bool { return !slices.Contains(r.Changes, c) }) {
			common.Changes = append(common.Changes, c)
		}
	}
	if len(common.Changes) == 0 {
		return rows
	}
	for i := range rows {
		rows[i].Changes = slices.DeleteFunc(rows[i].Changes, func(c Change) bool { return slices.Contains(common.Changes, c) })
	}
	return append(rows, common)
}
