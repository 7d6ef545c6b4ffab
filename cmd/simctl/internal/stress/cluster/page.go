package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/kernel/display"
	"distsim/internal/kernel/role"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

// A tracer turns a run into the trace of a world with a node for each server, and one for all clients.
type tracer struct {
	*Run
	trace   *sim.Trace
	result  *run.Result
	nodes   map[string]sim.NodeID
	views   map[sim.NodeID][]sim.Field
	actions []action
	at      sim.Time // of the running action
	steps   []story.Step
}

// An action adds the records of a moment.
type action struct {
	moment
	do func()
}

const mostSteps = 5 // of the summary

// Page is the run for the HTML report, up to its failure of a kind; "": it has passed. A server must have started.
func (r *Run) Page(kind, summary string) page.Run {
	r.resolve()
	trace := &sim.Trace{Names: []sim.Name{{}}, NodeNames: map[sim.NodeID]string{}}
	t := &tracer{Run: r, trace: trace, result: &run.Result{Trace: trace}, nodes: map[string]sim.NodeID{}, views: map[sim.NodeID][]sim.Field{}}
	for i, s := range r.latest() {
		id := sim.Server(i + 1)
		t.nodes[s.name] = id
		trace.NodeNames[id] = s.name
		t.result.Servers = append(t.result.Servers, id)
	}
	t.result.Displayed = display.Changes{}
	changing := r.changingFields()
	for _, c := range r.changes {
		t.when(c.moment, func() { t.change(c, changing) })
	}
	for _, n := range r.networks {
		t.when(n.moment, func() { t.network(n) })
	}
	for _, c := range r.calls {
		t.call(c)
	}
	slices.SortStableFunc(t.actions, func(a, b action) int { return cmp.Compare(a.seq, b.seq) })
	for _, a := range t.actions {
		t.at = sim.Time(a.at)
		a.do()
	}
	return page.Run{Result: t.result, Stories: []*story.Story{t.story(kind, summary)}}
}

// when does nothing for a moment that has not come.
func (t *tracer) when(m moment, do func()) {
	if m.seq > 0 {
		t.actions = append(t.actions, action{m, do})
	}
}

func (t *tracer) add(core sim.Core, text string, fields ...sim.Field) uint64 {
	core.At = t.at
	t.trace.Add(sim.Record{Core: core, Text: text, Fields: fields})
	return t.trace.Len
}

// step puts the latest record into the summary.
func (t *tracer) step(text string) {
	t.steps = append(t.steps, story.Step{AtNS: int64(t.at), Record: t.trace.Len, Text: text})
}

func (t *tracer) change(c *change, changing map[string]bool) {
	s, id := c.server, t.nodes[c.server.name]
	switch c.kind {
	case "start":
		t.views[id] = nil
		t.add(sim.Core{Kind: sim.KindBoot, Node: id}, "")
	case "stop":
		t.add(sim.Core{Kind: sim.KindCrash, Node: id}, "")
		t.step(s.name + " is shut down")
	default:
		view := s.view(c.state, changing)
		changed := slices.DeleteFunc(slices.Clone(view), func(f sim.Field) bool { return slices.Contains(t.views[id], f) })
		t.views[id] = view
		record := t.add(sim.Core{Kind: sim.KindLog, Node: id}, "", changed...)
		t.result.Displayed[record] = display.Diff(s.values(c.was), s.values(c.state))
	}
	if c.elects() {
		t.step(fmt.Sprintf("%s leads term %d", s.name, c.state.term))
	}
}

// values are what the box of a Raft server shows in place of its fields, whose names are long.
func (s *server) values(in state) (items []display.Item) {
	add := func(name, text string) {
		if text != "" {
			items = append(items, display.Item{Key: display.Key{Kind: display.Value, Name: name}, Text: text})
		}
	}
	add("commit", s.field(in, "commitindex", "committed", "commit"))
	add("applied", s.field(in, "lastapplied", "applied"))
	var entries int
	if _, err := fmt.Sscanf(s.field(in, "log", "logs", "entries"), "[len %d", &entries); err == nil {
		add("entries", fmt.Sprint(entries))
	}
	return items
}

// view has the fields that the player knows, and then the server's own.
func (s *server) view(in state, changing map[string]bool) []sim.Field {
	var v sim.View
	switch kind := s.roleOf(in); {
	case in.leads:
		v.Text("role", "leader")
	case kind == role.Custom, kind == role.Leader:
		v.Text("role", "")
	default:
		v.Text("role", kind.Names()[0])
	}
	if s.hasAPI || in.term != 0 {
		v.Int("term", int64(in.term))
	}
	if vote := s.field(in, "votedfor", "votefor"); s.group != nil && vote != "" {
		whom := "-"
		if i := number(vote); fmt.Sprint(i) == vote && i >= 0 && i < len(s.peers) {
			whom = s.group.name(i)
		}
		v.Text("vote", whom)
	}
	for _, pair := range s.describe(in, changing) {
		name, value, _ := strings.Cut(pair, "=")
		if _, taken := v.Get(name); !taken {
			v.Text(name, value)
		}
	}
	return v.Fields
}

func (t *tracer) network(n *network) {
	walls := t.trace.Walls
	if last := len(walls) - 1; last >= 0 && walls[last].Ended == 0 {
		healed := t.add(sim.Core{Kind: sim.KindHeal, Cause: walls[last].Began}, "the partition ends")
		for i := last; i >= 0 && walls[i].Ended == 0; i-- {
			walls[i].Ended, walls[i].EndedAt = healed, t.at
		}
	}
	if n.cuts == nil {
		return
	}
	began := t.add(sim.Core{Kind: sim.KindFault}, n.text)
	t.step(n.text)
	t.trace.Struck = append(t.trace.Struck, sim.Struck{Fault: began, Kind: "partition", Words: n.text})
	for _, link := range n.cuts {
		t.trace.Walls = append(t.trace.Walls, sim.Wall{Began: began, BeganAt: t.at, From: []sim.NodeID{t.nodes[link[0]]}, To: []sim.NodeID{t.nodes[link[1]]}})
	}
}

// call adds a request and its reply, unless the receiver is not known. Without a handler, both arrive when the call returns.
func (t *tracer) call(c *call) {
	from, to := sim.Client(1), t.nodes[c.to]
	switch {
	case to == 0, c.from != nil && t.nodes[c.from.name] == 0:
		return
	case c.from != nil:
		from = t.nodes[c.from.name]
	default:
		t.result.Clients = []sim.NodeID{from}
	}
	h := c.handler
	if h == nil && c.ok {
		h = &handler{began: c.returned, ended: c.returned, reply: c.reply}
	}
	request := sim.Core{Node: from, Peer: to, Type: t.typeOf(c.method)}
	reply := sim.Core{Node: to, Peer: from, Type: t.typeOf(c.method + "Reply")}
	if !c.ok && c.returned.seq > 0 {
		reply.Fate = sim.Lost
	}
	if h == nil {
		request.Fate = map[string]sim.Fate{cutOff: sim.Cut, isDown: sim.Down, "": reply.Fate}[c.obstacle]
		t.message(request, c.args, c.sent, moment{})
		return
	}
	t.message(request, c.args, c.sent, h.began)
	if h.ended.seq > 0 {
		t.message(reply, h.reply, h.ended, c.returned)
	}
}

func (t *tracer) message(send sim.Core, text string, sent, arrived moment) {
	send.Kind = sim.KindSend
	arrival := sim.Core{Kind: sim.KindDeliver, Node: send.Peer, Peer: send.Node, Type: send.Type}
	if send.Fate == sim.Down {
		arrival.Kind, arrival.Fate = sim.KindMiss, sim.Down
		send.Fate = sim.Delivered
		arrived = sent
	}
	t.when(sent, func() { arrival.Cause = t.add(send, text) })
	if send.Fate == sim.Delivered {
		t.when(arrived, func() { t.add(arrival, "") })
	}
}

func (t *tracer) typeOf(name string) int32 {
	i := slices.IndexFunc(t.trace.Names, func(n sim.Name) bool { return n.Name == name })
	if i < 0 {
		i = len(t.trace.Names)
		t.trace.Names = append(t.trace.Names, sim.Name{Name: name})
	}
	return int32(i)
}

// story has the first steps of a run that passes, and the last ones of a failure.
func (t *tracer) story(kind, summary string) *story.Story {
	s := &story.Story{Headline: "The test passes", Steps: append([]story.Step{}, t.steps[:min(len(t.steps), mostSteps)]...)}
	if kind != "" {
		t.at = sim.Time(t.now.at)
		found := &run.Finding{Verdict: checker.Violated}
		found.Detail = summary
		found.Seq = t.add(sim.Core{Kind: sim.KindViolated}, summary)
		t.result.Properties = []run.Property{{Name: kind, Verdict: checker.Violated, Finding: found}}
		t.step(summary)
		t.steps[len(t.steps)-1].Impossible = true
		s = &story.Story{Property: kind, Headline: "The test fails", Detail: summary, Steps: t.steps[max(0, len(t.steps)-mostSteps):]}
	}
	teller := story.New(t.trace, t.result.Servers, t.result.Clients)
	for i := range s.Steps {
		s.Steps[i].Map = teller.Map(s.Steps[i].Record)
	}
	return s
}
