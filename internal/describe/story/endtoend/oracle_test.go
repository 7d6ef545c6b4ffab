package story_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/run"
	"distsim/sim"
)

// The oracle reads summaries, explanations and HTML reports as a user's program would, from their
// JSON, and checks what they claim against the records. It shares no code with their writers.
type oracle struct {
	result  *run.Result
	records []sim.Record
	nodes   []string
	where   string // what is being checked
	errors  []string
}

type (
	summary struct {
		Property, Headline, Detail string
		Steps                      []step
		Setup                      []step   // of an explanation
		Nearest                    *nearest // of an explanation
	}
	nearest struct {
		AtNS int64 `json:"at_ns"`
		Text string
	}
	step struct {
		AtNS             int64 `json:"at_ns"`
		Record           uint64
		Node, Text, Note string
		Impossible       bool
		Map              *clusterMap
	}
	clusterMap struct {
		network
		Nodes []struct{ Name, Role, Lock, State string }
		Arrow *struct {
			From, To string
			Lost     bool
		}
	}
	network struct {
		Sides   [][]string
		Neither []string
		Cuts    []cutLink
	}
	cutLink struct {
		From, To string
		OneWay   bool `json:"one_way"`
	}
)

func newOracle(r *run.Result) *oracle {
	o := &oracle{result: r, records: r.Trace.Records()}
	for _, id := range slices.Concat(r.Servers, r.Clients) {
		o.nodes = append(o.nodes, id.String())
	}
	return o
}

// viaJSON is what a reader of the JSON form gets.
func viaJSON[T any](v any) (out T) {
	data, err := json.Marshal(v)
	if err = cmp.Or(err, json.Unmarshal(data, &out)); err != nil {
		panic(err)
	}
	return out
}

func (o *oracle) require(ok bool, format string, args ...any) bool {
	if !ok {
		o.errors = append(o.errors, o.where+": "+fmt.Sprintf(format, args...))
	}
	return ok
}

func (o *oracle) at(seq uint64) *sim.Record {
	if seq == 0 || seq > uint64(len(o.records)) {
		return &sim.Record{}
	}
	return &o.records[seq-1]
}

// find is the first record that matches, or nil.
func (o *oracle) find(match func(*sim.Record) bool) *sim.Record {
	for i := range o.records {
		if match(&o.records[i]) {
			return &o.records[i]
		}
	}
	return nil
}

// leak matches addresses, raw client IDs, internal structs, formatting errors and the value that
// the test protocol writes into messages after it has sent them.
var leak = regexp.MustCompile(`0x[0-9a-f]{8}|\b2684354\d\d\b|\{node:|%!|got <nil>|` + fmt.Sprint(poison))

func (o *oracle) summary(s *summary) {
	o.where = fmt.Sprintf("%s, %q", s.Property, s.Headline)
	var finding *run.Finding
	if i := slices.IndexFunc(o.result.Findings, func(f run.Finding) bool { return f.Property == s.Property }); i >= 0 {
		finding = &o.result.Findings[i]
		o.headline(s, finding)
		o.require(len(s.Steps) > 0 && s.Steps[len(s.Steps)-1].Impossible, "the last step is not the violation")
	}
	for _, x := range slices.Concat(s.Setup, s.Steps) {
		o.where = fmt.Sprintf("%s, record %d, %q (%s)", s.Property, x.Record, x.Text, x.Note)
		r := o.at(x.Record)
		at := r.At
		if strings.HasPrefix(x.Text, "No operation completed") { // the bound ends after the last record
			at = finding.At
		}
		if !o.require(r.Seq != 0 && int64(at) == x.AtNS, "the time is %d, the trace's %d", x.AtNS, at) {
			continue
		}
		o.require(x.Node == "" || x.Node == r.Node.String(), "the node is %s, the record's %v", x.Node, r.Node)
		o.require(!leak.MatchString(x.Text+x.Note), "shows what was never sent, or internals")
		o.sentence(x, r, finding)
		if x.Map != nil {
			o.cluster(x.Map, r)
		}
	}
	if s.Nearest != nil {
		o.where = fmt.Sprintf("%s, %+v", s.Property, *s.Nearest)
		o.nearest(s.Nearest)
	}
}

var quoted = regexp.MustCompile(`"[^"]+"|\(\d+\)`)

// withBareWaits spells the wait of an acquire as the trace does.
func withBareWaits(text string) string { return strings.ReplaceAll(text, ", wait ", ",") }

func (o *oracle) headline(s *summary, f *run.Finding) {
	o.require(withBareWaits(s.Detail) == withBareWaits(f.Detail), "the detail is not the checker's")
	if f.Property == "panic" && len(f.Nodes) > 0 {
		o.require(strings.HasPrefix(s.Headline, f.Nodes[0].String()+" "), "does not name %v, which panicked", f.Nodes[0])
	}
	if !strings.HasPrefix(s.Detail, "lost write") && !strings.HasPrefix(s.Detail, "lost append") && !strings.Contains(s.Headline, "write to") {
		return
	}
	if !strings.Contains(s.Headline+s.Detail, "lost") || f.Property != "linearizable" {
		return
	}
	// A replica that is behind explains the answer, unless it holds a write that began after the missing one.
	answer := fmt.Sprint(f.Ops[0].Output)
	later := o.find(func(r *sim.Record) bool {
		value := strings.Trim(quoted.FindString(r.Text), `"`)
		return r.Kind == sim.KindInvoke && r.Seq > f.Ops[1].Returned && value != "" && strings.Contains(answer, value)
	})
	o.require(later != nil, "nothing shows that the write is lost")
}

// state is a node as the records up to one show it.
type state struct {
	fields       map[string]string // by the last element of their names; the first part that has one counts
	down, paused bool
}

func (o *oracle) state(node string, until uint64) state {
	id, _ := sim.ParseNodeID(node) // an unknown name has no records
	s, owner := state{fields: map[string]string{}}, map[string]string{}
	for i := range o.records[:until] {
		r := &o.records[i]
		if r.Node != id {
			continue
		}
		switch r.Kind {
		case sim.KindBoot:
			s = state{fields: map[string]string{}}
		case sim.KindCrash, sim.KindHalt:
			s.down, s.paused = true, false
		case sim.KindPause, sim.KindResume:
			s.paused = r.Kind == sim.KindPause
		}
		for _, f := range r.Fields {
			short := f.Name[strings.LastIndex(f.Name, ".")+1:]
			if owner[short] = cmp.Or(owner[short], f.Name); owner[short] == f.Name {
				s.fields[short] = f.Value()
			}
		}
	}
	return s
}

// isCut reports whether a link is cut at a record. A fault has taken effect at its own record.
func (o *oracle) isCut(from, to string, r *sim.Record) bool {
	a, _ := sim.ParseNodeID(from) // an unknown name has no links
	b, _ := sim.ParseNodeID(to)
	past := func(seq uint64, at sim.Time) bool {
		return seq < r.Seq || seq == r.Seq && at == r.At && (r.Kind == sim.KindFault || r.Kind == sim.KindHeal)
	}
	return slices.ContainsFunc(o.result.Trace.Walls, func(w sim.Wall) bool {
		return past(w.Began, w.BeganAt) && (w.Ended == 0 || !past(w.Ended, w.EndedAt)) && w.Covers(a, b)
	})
}

// cuts returns a function that says whether a picture of the network has a link as cut.
func (n *network) cuts() func(from, to string) bool {
	side := map[string]int{}
	for i, members := range n.Sides {
		for _, node := range members {
			side[node] = i + 1
		}
	}
	return func(from, to string) bool {
		a, b := side[from], side[to]
		return a != 0 && b != 0 && a != b || slices.ContainsFunc(n.Cuts, func(c cutLink) bool {
			return c.From == from && c.To == to || !c.OneWay && c.From == to && c.To == from
		})
	}
}

// network requires that a picture has each node once, and exactly the links as cut that are.
func (o *oracle) network(n *network, r *sim.Record) {
	placed := slices.Concat(slices.Concat(n.Sides...), n.Neither)
	o.require(slices.Equal(slices.Sorted(slices.Values(placed)), slices.Sorted(slices.Values(o.nodes))), "the map has the nodes %v", placed)
	shown, stride := n.cuts(), 1+len(o.nodes)/50 // of a large world, the links from some nodes
	for i := 0; i < len(o.nodes); i += stride {
		for _, to := range o.nodes {
			from := o.nodes[i]
			if cut := o.isCut(from, to, r); shown(from, to) != cut {
				o.require(false, "the link from %s to %s is cut: %v, but the map is %+v", from, to, cut, *n)
				return
			}
		}
	}
}

func (o *oracle) cluster(m *clusterMap, r *sim.Record) {
	o.network(&m.network, r)
	done := r.Seq
	for r.Kind == sim.KindFault && o.at(done+1).Cause == r.Seq {
		done++
	}
	for _, n := range m.Nodes {
		s := o.state(n.Name, done)
		o.require((n.State == "down") == s.down && (n.State == "paused") == s.paused, "%s is drawn as %q, and is %+v", n.Name, n.State, s)
		o.require(s.down || n.Role == s.fields["role"] && n.Lock == strings.TrimPrefix(s.fields["section"], "-"), "%+v is drawn, and it is %+v", n, s)
	}
	if a := m.Arrow; a != nil {
		if r.Kind == sim.KindReturn {
			r = o.at(r.Cause)
		}
		o.require(r.Message() != 0 && a.From == r.From().String() && a.To == r.To().String(), "the arrow %+v is not the record's message", *a)
		o.require(a.Lost == o.dropped(r), "the arrow is %+v, and the message is dropped: %v", *a, o.dropped(r))
	}
}

// dropped reports whether the network dropped a record's message, and every duplicate of it.
func (o *oracle) dropped(m *sim.Record) bool {
	same := func(r *sim.Record) bool {
		return r.Message() != 0 && r.K == m.K && r.Type == m.Type && r.From() == m.From() && r.To() == m.To()
	}
	arrived := o.find(func(r *sim.Record) bool { return same(r) && (r.Kind == sim.KindDeliver || r.Fate == sim.Late) })
	return arrived == nil && o.find(func(r *sim.Record) bool { return same(r) && (r.Kind == sim.KindMiss || r.Fate.Gone()) }) != nil
}
