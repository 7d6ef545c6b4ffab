package activity

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// A task is a piece of work of one node: an operation of a client, or a request that an app serves with requests of its own.
type task struct {
	begin, end *sim.Record
	name       string // get(k0)
	result     string // "" if it has failed
	words      []word // of the call
	requests   []*Message
}

// longestSource is how much is quoted of the request whose reply was misread.
const longestSource = 100

// mostHops bounds how far an operation is followed from its client.
const mostHops = 4

// tasksOf follows an operation through the nodes that have served it.
func (f *follower) tasksOf(op Operation) (all []*task) {
	begin, end := f.trace.At(op.Invoked), f.trace.At(op.Returned)
	if begin == nil || end == nil {
		return nil
	}
	hop := []*task{{begin: begin, end: end, name: op.Call, result: op.Result, words: wordsOf(op.Call)}}
	for range mostHops {
		var next []*task
		for _, t := range hop {
			t.requests = f.requestsOf(t)
			for _, m := range t.requests {
				if m.Arrived != nil && m.Reply != nil && len(all)+len(next) < mostOpen {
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
func serving(m *Message, of *task) *task {
	t := &task{begin: m.Arrived, end: m.Reply.Sent, name: "reply to " + Quote(m.Text, longestRequest), words: slices.Concat(m.words, of.words)}
	if !m.failed() {
		t.result = m.answer
	}
	return t
}

// requestsOf are those that a node has sent for a task: they have its identifiers, or a chain of replies leads from them
// to its end. For a client that does nothing else meanwhile, they are all that it sends.
func (f *follower) requestsOf(t *task) (requests []*Message) {
	chain := map[*Message]bool{}
	for r := t.end; r != nil && r.Seq > t.begin.Seq; {
		reply := f.arrivals[r.Cause]
		if reply == nil || reply.request == nil {
			break
		}
		chain[reply.request], r = true, reply.request.Sent
	}
	alone := t.begin.Kind == sim.KindInvoke && !f.concurrent(t)
	for _, m := range f.requests[t.begin.Node] {
		during := m.Sent.Seq > t.begin.Seq && (m.Sent.Seq < t.end.Seq || m.Sent.Cause == t.end.Cause)
		if during && (alone || chain[m] || m.Sent.Cause == t.begin.Seq || shared(t.words, m.words) > 0) {
			requests = append(requests, m)
		}
	}
	return requests
}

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
func (f *follower) bySource(t *task) {
	i := len(t.requests) - 1
	for i > 0 && (t.requests[i].housekeeping || shared(t.words, t.requests[i].words) == 0 && t.requests[i].Sent.Seq > t.end.Seq) {
		i--
	}
	if i < 0 || t.result == "" || t.requests[i].conn.shared || t.requests[i].unpaired || t.requests[i].housekeeping {
		return
	}
	own := t.requests[i]
	answered := own.answeredBefore(t.end)
	if command, answer := t.neighbor(own); answered && command != "" {
		const note = "%v probably took %s, the reply to %s, for the result of its %s"
		f.remark(own, fmt.Sprintf(note, t.end.Node, Quote(answer, longestReply), Quote(command, longestReply), t.name), true)
		return
	}
	source, other := t.source(own, answered)
	if source == nil {
		return
	}
	why := "which ended before the reply to its own " + Quote(own.Text, longestReply) + " arrived"
	if answered {
		why = "whose own " + Quote(own.Text, longestReply) + " got " + Quote(own.answer, longestReply)
	}
	e := &Event{Record: source.Arrived, Content: source.Text, Message: source, Decisive: true}
	e.note = fmt.Sprintf("the reply to %s of %s; probably read as the result of %v's %s, %s",
		Quote(other.Text, longestSource), phrase.Seconds(other.Sent.At), t.end.Node, t.name, why)
	f.insert(e, forEvidence)
	f.favor(other, forServing)
	f.favor(own, forServing)
}

// neighbor is another command of the same batch whose reply has a task's result, if the replies to its own commands lack that.
func (t *task) neighbor(batch *Message) (command, answer string) {
	commands, answers, values := split(batch.Text), split(batch.answer), valuesOf(t.result)
	isOwn := func(text string) bool { return shared(t.words, wordsOf(text)) > 0 }
	distinct := slices.ContainsFunc(values, func(w word) bool { return !w.small() && lacking(t.name)(w) })
	if len(commands) != len(answers) || !distinct || !slices.ContainsFunc(commands, isOwn) {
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
func (t *task) source(own *Message, answered bool) (reply, request *Message) {
	const recent = 4
	values := valuesOf(t.result)
	has := func(text string) bool { return len(values) > 0 && !slices.ContainsFunc(values, lacking(text)) }
	explains := func(m *Message) bool {
		return !m.housekeeping && (has(m.answer) || has(m.Text) || strings.Contains(m.answer, "…"))
	}
	computed := !slices.ContainsFunc(values, func(w word) bool { return !w.small() }) || has(t.name)
	if answered && (computed || slices.ContainsFunc(t.requests, explains)) {
		return nil, nil
	}
	seen := 0
	for _, m := range slices.Backward(own.conn.messages) {
		if m.request == nil || m.readable == nil || m.readable.Seq > t.end.Seq || seen == recent {
			continue
		}
		seen++
		for _, asked := range slices.Backward(m.answers) {
			switch {
			case asked == own:
			case has(asked.answer) && (!answered || m.readable.Seq > t.begin.Seq):
				return m, asked
			case !answered && seen == 1 && reply == nil && (m.late || asked.Sent.Seq < t.begin.Seq && m.Arrived.Seq == t.end.Cause):
				reply, request = m, asked
			}
		}
	}
	return reply, request
}

// valuesOf are the words of a result that are in quotes or have a digit, after the status of HTTP.
func valuesOf(result string) []word {
	result = strings.TrimPrefix(result, "200 OK")
	values := namesIn(result)
	if words := wordsOf(result); len(values) == 0 && len(words) == 1 && !slices.Contains([]string{"ok", "true", "false", "nil"}, words[0].text) {
		return words
	}
	return values
}

func lacking(text string) func(word) bool {
	words := wordsOf(text)
	return func(value word) bool {
		return !slices.ContainsFunc(words, func(w word) bool { return w.text == value.text })
	}
}

// requestsByNode lists what each node has asked, in the order of sending, and indexes all messages by their arrival.
func requestsByNode(events []*Event) (requests map[sim.NodeID][]*Message, arrivals map[uint64]*Message) {
	requests, arrivals = map[sim.NodeID][]*Message{}, map[uint64]*Message{}
	known := map[*connection]bool{}
	for _, e := range events {
		if !e.IsMessage() || known[e.Message.conn] {
			continue
		}
		known[e.Message.conn] = true
		for _, m := range e.Message.conn.messages {
			if m.toServer {
				requests[m.Sent.Node] = append(requests[m.Sent.Node], m)
			}
			if m.Arrived != nil {
				arrivals[m.Arrived.Seq] = m
			}
		}
	}
	for _, list := range requests {
		slices.SortFunc(list, func(a, b *Message) int { return cmp.Compare(a.Sent.Seq, b.Sent.Seq) })
	}
	return requests, arrivals
}
