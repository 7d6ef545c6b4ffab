package maelstrom

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/kafka"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// logs is the workload kafka. Each client sends to any key, and consumes those that it was last assigned.
type logs struct {
	keys      *keys
	consumers []consumer // by client

	last   map[string]int64 // the highest offset of each key that a send or a poll has returned
	polled map[string]int64 // the offset after the highest that a poll has returned

	setback string // the last error in a final poll
}

type consumer struct {
	next     map[string]int64 // where it polls each of its keys
	commit   map[string]int64 // what its last poll has returned, until that is committed
	crashAt  time.Duration    // 0: not drawn yet
	confused bool             // its last operation has an unknown outcome
}

// The rhythm of Maelstrom's clients.
const (
	assignOneIn  = 64
	meanLifetime = 30 * time.Second
	finalPolling = 10 * time.Second
	finalPause   = 200 * time.Millisecond
)

func newKafka(c *cluster) workload {
	w := &logs{keys: newKeys(c), consumers: make([]consumer, c.clients), last: map[string]int64{}, polled: map[string]int64{}}
	if c.firstVersion() {
		return &oneKeyLogs{logs: w, cursors: make([]cursor, c.clients)}
	}
	return w
}

func (w *logs) draw(c *client) request {
	me := &w.consumers[c.index]
	if commit := me.commit; len(commit) > 0 {
		me.commit = nil
		return request{Type: "commit_offsets", Offsets: sortedOffsets(commit)}
	}
	var r request
	if me.confused || me.crashAt > 0 && c.Elapsed() >= me.crashAt {
		r.From = newClientName
	}
	if r.reconnects() || me.crashAt == 0 {
		*me = consumer{crashAt: c.Elapsed() + c.Duration("lifetime", sim.Uniform(0, 2*meanLifetime))}
	}
	switch {
	case c.below(assignOneIn) == 0:
		r.Type, r.Offsets = "list_committed_offsets", atStart(w.assignment(c))
	case c.below(2) == 0:
		r.Type = "send"
		r.Key, r.Value = w.keys.toWrite(c)
	default:
		r.Type, r.Offsets = "poll", sortedOffsets(me.next)
	}
	return r
}

// assignment is one key, and in a third of the cases also all that have unpolled messages.
func (w *logs) assignment(c *client) []string {
	all := []string{w.keys.toRead(c)}
	if c.below(3) == 0 {
		for _, key := range slices.Sorted(maps.Keys(w.last)) {
			if key != all[0] && w.polled[key] <= w.last[key] {
				all = append(all, key)
			}
		}
	}
	return all
}

func (w *logs) final() request {
	return request{Type: "poll", Final: true, From: newClientName, Offsets: atStart(slices.Sorted(maps.Keys(w.last)))}
}

func (w *logs) perform(c *client, r request) (any, error) {
	me := &w.consumers[c.index]
	result := ops.KafkaResult{Kind: kafkaInput(r).(ops.Kafka).Kind}
	var err error
	switch {
	case r.Final:
		result.Messages, err = w.pollToEnd(c, r)
	case r.Type == "poll":
		result.Messages, err = poll(c, r, r.Offsets)
		me.commit = highestOffsets(result.Messages)
		me.next = advanced(me.next, me.commit)
		for key, offset := range me.commit {
			w.last[key], w.polled[key] = max(w.last[key], offset), max(w.polled[key], offset+1)
		}
	case r.Type == "send":
		result.Offset, err = w.send(c, r)
	case r.Type == "commit_offsets":
		_, err = c.call(r, object{"offsets": byKey(r.Offsets)})
	default:
		if result.Offsets, err = listOffsets(c, r); err == nil {
			me.assign(r.allKeys())
		} else if !errors.As(err, new(*malformedResponse)) { // a listing changes nothing, so the client goes on
			return result, err
		}
	}
	refusal, refused := errors.AsType[*rpcError](err)
	me.confused = err != nil && (!refused || !refusal.definite())
	return result, err
}

// assign keeps the positions in keys that the consumer had. Like Maelstrom's client, it starts the others at 0,
// whatever is committed.
func (me *consumer) assign(keys []string) {
	next := map[string]int64{}
	for _, key := range keys {
		next[key] = me.next[key]
	}
	me.next = next
}

// pollToEnd polls all keys in one request and commits, until it has reached the end of each or its time is over.
// After an error it repeats the poll, so that only a lasting one hides messages.
func (w *logs) pollToEnd(c *client, r request) (all []ops.KafkaMessage, err error) {
	next, ends, answered := byKey(r.Offsets), maps.Clone(w.last), false
	defer func(usual time.Duration) { c.timeout = usual }(c.timeout)
	for deadline := c.Elapsed() + finalPolling; len(ends) > 0 && c.Elapsed() < deadline; {
		c.timeout = max(deadline-c.Elapsed(), time.Second)
		step := "poll"
		var messages []ops.KafkaMessage
		messages, err = poll(c, r, sortedOffsets(next))
		answered = answered || err == nil
		highest := highestOffsets(messages)
		if len(highest) > 0 {
			step = "commit_offsets"
			_, err = c.call(request{Type: step, Node: r.Node}, object{"offsets": highest})
		}
		if e, ok := errors.AsType[*malformedResponse](err); ok {
			c.report(e)
		}
		if err != nil {
			w.setback = fmt.Sprintf("a final %s at %s got %v", step, r.Node, err)
		} else {
			all, next = append(all, messages...), advanced(next, highest)
		}
		if maps.DeleteFunc(ends, func(key string, end int64) bool { return next[key] > end }); len(ends) > 0 {
			c.Sleep(finalPause)
		}
	}
	if answered {
		err = nil
	}
	return all, err
}

func highestOffsets(messages []ops.KafkaMessage) map[string]int64 {
	highest := map[string]int64{}
	for _, m := range messages {
		if m.Key != "" { // a plan could not list it
			highest[m.Key] = max(highest[m.Key], m.Offset)
		}
	}
	return highest
}

// advanced moves positions past some offsets, also in keys that had none.
func advanced(next, past map[string]int64) map[string]int64 {
	if next == nil {
		next = map[string]int64{}
	}
	for key, offset := range past {
		next[key] = max(next[key], offset+1)
	}
	return next
}

func sortedOffsets(byKey map[string]int64) (all []ops.KeyOffset) {
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		all = append(all, ops.KeyOffset{Key: key, Offset: byKey[key]})
	}
	return all
}

func (w *logs) send(c *client, r request) (int64, error) {
	response, err := c.call(r, object{"key": r.Key, "msg": r.Value}, "offset")
	offset, ok := response.integer("offset")
	if err == nil && (!ok || offset < 0) {
		err = wrongValue(response, "offset", "an integer from 0 on")
	}
	if err == nil {
		w.last[r.Key] = max(w.last[r.Key], offset)
	}
	return offset, err
}

func poll(c *client, r request, from []ops.KeyOffset) (all []ops.KafkaMessage, err error) {
	response, err := c.call(r, object{"offsets": byKey(from)}, "msgs")
	if err != nil {
		return nil, err
	}
	wrong := func() error {
		return wrongValue(response, "msgs", `pairs of offset and message by key, such as {"1": [[0, 7]]}`)
	}
	var pairs map[string][][]json.RawMessage
	if json.Unmarshal(response["msgs"], &pairs) != nil || pairs == nil {
		return nil, wrong()
	}
	for _, key := range slices.Sorted(maps.Keys(pairs)) {
		for _, pair := range pairs[key] {
			m := ops.KafkaMessage{Key: key}
			if len(pair) != 2 || !isInteger(pair[0]) || json.Unmarshal(pair[0], &m.Offset) != nil || m.Offset < 0 {
				return nil, wrong()
			}
			m.Message = canonical(pair[1])
			all = append(all, m)
		}
	}
	return all, nil
}

func listOffsets(c *client, r request) (all []ops.KeyOffset, err error) {
	response, err := c.call(r, object{"keys": r.allKeys()}, "offsets")
	if err != nil {
		return nil, err
	}
	const want = `integers by key, such as {"1": 4}, without the keys that have no offset`
	offsets, _ := split(response["offsets"]) // nil unless it is an object
	if offsets == nil {
		return nil, wrongValue(response, "offsets", want)
	}
	for _, key := range slices.Sorted(maps.Keys(offsets)) {
		offset, ok := offsets.integer(key)
		if !ok {
			return nil, wrongValue(response, "offsets", want)
		}
		all = append(all, ops.KeyOffset{Key: key, Offset: offset})
	}
	return all, nil
}

func byKey(offsets []ops.KeyOffset) map[string]int64 {
	m := map[string]int64{}
	for _, o := range offsets {
		m[o.Key] = o.Offset
	}
	return m
}

func kafkaInput(r request) any {
	switch r.Type {
	case "send":
		return ops.Kafka{Kind: ops.Send, Key: r.Key, Message: number(r.Value)}
	case "poll":
		return ops.Kafka{Kind: ops.Poll, Offsets: r.Offsets}
	case "commit_offsets":
		return ops.Kafka{Kind: ops.CommitOffsets, Offsets: r.Offsets}
	}
	return ops.Kafka{Kind: ops.ListOffsets, Keys: r.allKeys()}
}

func (w *logs) judge(h []history.Op) ([]checker.Result, error) {
	h = withNewProcesses(h)
	results, err := translated(h, kafkaInput, kafka.Check)
	for i, r := range results {
		if r.Property == "committed-offsets" || r.Property == "polls-start-at-offset" || r.Property == "only-sent-messages" && r.Anomaly != "aborted read" {
			results[i].Property = extra + r.Property
		}
	}
	if err != nil || !finished(h) {
		return results, err
	}
	polled, err := translated(h, kafkaInput, kafka.AllPolled)
	if err == nil && polled[0].Verdict == checker.Violated && w.setback != "" {
		polled[0].Detail += "; " + w.setback
	}
	return append(results, polled...), err
}

// withNewProcesses gives a client another process each time that it reconnects.
func withNewProcesses(h []history.Op) []history.Op {
	h = slices.Clone(h)
	numbers, lives := map[[2]int]int{}, map[int]int{}
	for i := range h {
		if requestOf(&h[i]).reconnects() {
			lives[h[i].ID.Client]++
		}
		process := [2]int{h[i].Process, lives[h[i].ID.Client]}
		if _, ok := numbers[process]; !ok {
			numbers[process] = len(numbers)
		}
		h[i].Process = numbers[process]
	}
	return h
}
