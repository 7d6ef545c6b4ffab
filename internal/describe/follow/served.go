package follow

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A task is a piece of work of one node: an operation of a client, or a request that an app serves with requests of its own.
type task struct {
	begin, end *sim.Record
	name       string // get(k0)
	result     string // "" if it has failed
	call       []words.Word
	requests   []*conns.Message
}

// longestSource is how much is quoted of the request whose reply was misread.
const longestSource = 100

// How far an operation is followed from its client.
const (
	mostHops  = 4
	mostTasks = 32
)

// tasksOf follows an operation through the nodes that have served it.
func (f *follower) tasksOf(op Operation) (all []*task) {
	begin, end := f.trace.At(op.Invoked), f.trace.At(op.Returned)
	if begin == nil || end == nil {
		return nil
	}
	hop := []*task{{begin: begin, end: end, name: op.Call, result: op.Result, call: words.Of(op.Call)}}
	for range mostHops {
		var next []*task
		for _, t := range hop {
			t.requests = f.requestsOf(t)
			for _, m := range t.requests {
				if m.Arrived != nil && m.Reply != nil && len(all)+len(next) < mostTasks {
					next = append(next, serving(m, t))
				}
			}
			all = append(all, t)
		}
		hop = next
	}
	return all
}

// serving is the task of the node that has answered a request.
func serving(m *conns.Message, of *task) *task {
	t := &task{begin: m.Arrived, end: m.Reply.Sent, call: slices.Concat(m.Words, of.call)}
	t.name = "reply to " + words.Quote(m.Text, activity.LongestRequest)
	if !m.Failed() {
		t.result = m.Answer
	}
	return t
}

// requestsOf are those that a node has sent for a task: they have its identifiers, or a chain of replies leads from them
// to its end. For a client that does nothing else meanwhile, they are all that it sends.
func (f *follower) requestsOf(t *task) (requests []*conns.Message) {
	chain := map[*conns.Message]bool{}
	for r := t.end; r != nil && r.Seq > t.begin.Seq; {
		reply := f.arrivals[r.Cause]
		if reply == nil || reply.Request == nil {
			break
		}
		chain[reply.Request], r = true, reply.Request.Sent
	}
	alone := t.begin.Kind == sim.KindInvoke && !f.concurrent(t)
	for _, m := range f.requests[t.begin.Node] {
		during := m.Sent.Seq > t.begin.Seq && (m.Sent.Seq < t.end.Seq || m.Sent.Cause == t.end.Cause)
		if !during {
			continue
		}
		if alone || chain[m] || m.Sent.Cause == t.begin.Seq || t.isNamedIn(m) {
			requests = append(requests, m)
		}
	}
	return requests
}

// isNamedIn reports whether a request has an identifier of a task.
func (t *task) isNamedIn(m *conns.Message) bool { return words.Shared(t.call, m.Words) > 0 }

// concurrent reports whether another operation of the same client overlaps with that of a task.
func (f *follower) concurrent(t *task) bool {
	return slices.ContainsFunc(f.operations[t.begin.Node], func(op operation) bool {
		return op.begin != t.begin && op.begin.Inc == t.begin.Inc && op.begin.Seq < t.end.Seq && op.end > t.begin.Seq
	})
}

// An operation is one of a client. If it never returns, its end is beyond the trace.
type operation struct {
	begin *sim.Record
	end   uint64
}

func operationsOf(t *sim.Trace) map[sim.NodeID][]operation {
	all, records := map[sim.NodeID][]operation{}, t.Records()
	for i := range records {
		switch r := &records[i]; r.Kind {
		case sim.KindInvoke:
			all[r.Node] = append(all[r.Node], operation{r, t.Len + 1})
		case sim.KindReturn:
			for j, op := range slices.Backward(all[r.Node]) {
				if op.begin.K == r.K {
					all[r.Node][j].end = r.Seq
					break
				}
			}
		}
	}
	return all
}

// bySource finds the packet that a task has read its result from, if that was the reply to another request.
//
//	1.0s  c1 sends get k1, and gives up
//	2.0s  c1 sends get k0 on the same connection
//	2.1s  the reply to get k1 arrives, and get(k0) returns it
func (f *follower) bySource(t *task) {
	own := t.ownRequest()
	if own == nil || t.result == "" || !own.Asks() || own.Housekeeping {
		return
	}
	answered := own.AnsweredBefore(t.end)
	if command, answer := t.neighbor(own); answered && command != "" {
		const note = "%v probably took %s, the reply to %s, for the result of its %s"
		answer, command = words.Quote(answer, activity.LongestReply), words.Quote(command, activity.LongestReply)
		f.remark(own, fmt.Sprintf(note, t.end.Node, answer, command, t.name), true)
		return
	}
	source, other := t.source(own, answered)
	if source == nil {
		return
	}
	why := "which ended before the reply to its own " + words.Quote(own.Text, activity.LongestReply) + " arrived"
	if answered {
		why = "whose own " + words.Quote(own.Text, activity.LongestReply) + " got " + words.Quote(own.Answer, activity.LongestReply)
	}
	e := &Event{Event: &activity.Event{Record: source.Arrived, Content: source.Text, Message: source}, Decisive: true}
	e.note = fmt.Sprintf("the reply to %s of %s; probably read as the result of %v's %s, %s",
		words.Quote(other.Text, longestSource), phrase.Seconds(other.Sent.At), t.end.Node, t.name, why)
	f.insert(e, forEvidence)
	f.favor(other, forServing)
	f.favor(own, forServing)
}

// ownRequest is the one whose reply should have the result of a task, or nil. That is its last, but for housekeeping and
// for what its node has sent for the next task.
func (t *task) ownRequest() *conns.Message {
	for i, m := range slices.Backward(t.requests) {
		ofNextTask := m.Sent.Seq > t.end.Seq && !t.isNamedIn(m)
		if skipped := m.Housekeeping || ofNextTask; !skipped || i == 0 {
			return m
		}
	}
	return nil
}

// neighbor is another command of the same batch whose reply has a task's result, if the replies to its own commands lack that.
//
//	1.0s  c1 sends GET k0; GET k1, and gets "c2.1"; "c2.2"
//	1.0s  its get(k1) returns "c2.1"
func (t *task) neighbor(batch *conns.Message) (command, answer string) {
	var commands, answers []string
	for _, x := range batch.Exchanges {
		commands, answers = append(commands, x.Text), append(answers, x.Answer)
	}
	values := valuesOf(t.result)
	isOwn := func(text string) bool { return words.Shared(t.call, words.Of(text)) > 0 }
	distinct := slices.ContainsFunc(values, func(w words.Word) bool { return !w.Small() && lacking(t.name)(w) })
	if !distinct || !slices.ContainsFunc(commands, isOwn) {
		return "", ""
	}
	for i := range commands {
		switch has := !slices.ContainsFunc(values, lacking(answers[i])); {
		case isOwn(commands[i]) && (has || strings.Contains(answers[i], "…")):
			return "", ""
		case has:
			command, answer = commands[i], answers[i]
		}
	}
	return command, answer
}

// source is the latest reply on the connection of a task's own request that has the task's result and answers another request.
// If its own has no reply yet, then one that came after its asker had gone on will do as well.
func (t *task) source(own *conns.Message, answered bool) (reply, request *conns.Message) {
	const recent = 4
	values := valuesOf(t.result)
	has := func(text string) bool { return len(values) > 0 && !slices.ContainsFunc(values, lacking(text)) }
	explains := func(m *conns.Message) bool {
		mayHave := has(m.Answer) || has(m.Text) || strings.Contains(m.Answer, "…")
		return mayHave && !m.Housekeeping
	}
	computed := !slices.ContainsFunc(values, func(w words.Word) bool { return !w.Small() }) || has(t.name)
	if answered && (computed || slices.ContainsFunc(t.requests, explains)) {
		return nil, nil
	}
	seen := 0
	for _, m := range slices.Backward(own.Conn.Messages) {
		if m.Request == nil || m.Readable == nil || m.Readable.Seq > t.end.Seq || seen == recent {
			continue
		}
		seen++
		for _, x := range slices.Backward(m.Exchanges) {
			switch asked := x.Asked; {
			case asked == own:
			case has(x.Answer) && (!answered || m.Readable.Seq > t.begin.Seq):
				return m, asked
			case !answered && seen == 1 && reply == nil && t.mayHaveRead(m, asked):
				reply, request = m, asked
			}
		}
	}
	return reply, request
}

// mayHaveRead reports whether a task may have taken the reply to another request, although that lacks its result:
// the reply was late, or it is to an older request and has ended the task.
func (t *task) mayHaveRead(reply, request *conns.Message) bool {
	endedByIt := request.Sent.Seq < t.begin.Seq && reply.Arrived.Seq == t.end.Cause
	return reply.Late || endedByIt
}

// valuesOf are the words of a result that are in quotes or have a digit, after the status of HTTP.
func valuesOf(result string) []words.Word {
	result = strings.TrimPrefix(result, "200 OK")
	values := words.NamesIn(result)
	trivial := []string{"ok", "true", "false", "nil"}
	if said := words.Of(result); len(values) == 0 && len(said) == 1 && !slices.Contains(trivial, said[0].Text) {
		return said
	}
	return values
}

func lacking(text string) func(words.Word) bool {
	said := words.Of(text)
	return func(value words.Word) bool {
		return !slices.ContainsFunc(said, func(w words.Word) bool { return w.Text == value.Text })
	}
}

// requestsByNode lists what each node has asked, in the order of sending, and indexes all messages by their arrival.
func requestsByNode(events []*activity.Event) (requests map[sim.NodeID][]*conns.Message, arrivals map[uint64]*conns.Message) {
	requests, arrivals = map[sim.NodeID][]*conns.Message{}, map[uint64]*conns.Message{}
	known := map[*conns.Conn]bool{}
	for _, e := range events {
		if !e.IsMessage() || known[e.Message.Conn] {
			continue
		}
		known[e.Message.Conn] = true
		for _, m := range e.Message.Conn.Messages {
			if m.ToServer {
				requests[m.Sent.Node] = append(requests[m.Sent.Node], m)
			}
			if m.Arrived != nil {
				arrivals[m.Arrived.Seq] = m
			}
		}
	}
	for _, list := range requests {
		slices.SortFunc(list, func(a, b *conns.Message) int { return cmp.Compare(a.Sent.Seq, b.Sent.Seq) })
	}
	return requests, arrivals
}
