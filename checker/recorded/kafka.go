package recorded

import (
	"slices"
	"strconv"
	"strings"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Kafka is append-only logs by key, as in the kafka workloads of Jepsen and Maelstrom.
var Kafka = &Model{
	Name:      "kafka",
	Shows:     "send [[:send :k 1]], poll [[:poll]], assign [:k], subscribe [:k]",
	fs:        []string{"send", "poll", "assign", "subscribe", "commit-offsets", "list-committed-offsets", "crash", "debug-topic-partitions", "txn"},
	prepare:   prepareKafka,
	translate: translateKafka,
	judge:     judgeKafka,
}

func prepareKafka(h *History, calls *pile, format Format) error {
	sent := map[[2]string]int{}       // lines, by key and message
	h.logs.seeksKnown = format != Log // which does not print :seek-to-beginning?
	for c := range calls.all {
		c.rewind = c.rewind || !h.logs.seeksKnown
		for step := range c.request.each {
			var parts [3]Value
			if c.f != "send" && c.f != "txn" || !step.unpack(parts[:]) {
				continue
			}
			send := [2]string{parts[1].text(), string(parts[2])}
			if line, again := sent[send]; again {
				return c.errorf("%s is sent to key %s twice, here and in line %d; the messages of a key must be unique", brief(parts[2]), brief(parts[1]), line)
			}
			sent[send] = c.at.line
		}
	}
	return oneObject(calls, "kafka")
}

// isKafka reports an operation that only logs have.
func isKafka(c *call) bool {
	word := strings.TrimLeft(string(c.request), `[:"`)
	if strings.HasPrefix(word, "send") || strings.HasPrefix(word, "poll") { // most are not worth taking apart
		word = c.request.first().first().text()
	}
	return (word == "send" || word == "poll") && Kafka.has(c.f) || c.f == "commit-offsets" || c.f == "list-committed-offsets"
}

// logCall translates one operation on logs. After a mistake its methods go on, and err keeps the first.
type logCall struct {
	*call
	h   *History
	err error
}

func translateKafka(h *History, c *call, o *history.Op) error {
	l := &logCall{call: c, h: h}
	switch c.f {
	case "send", "poll", "txn":
		l.err = l.steps(o)
	case "assign":
		o.Input, o.Output = ops.Kafka{Kind: ops.AssignKeys, Keys: l.keyList(), Rewind: c.rewind}, ops.KafkaResult{Kind: ops.AssignKeys}
	case "subscribe":
		o.Input, o.Output = ops.Kafka{Kind: ops.Subscribe, Keys: l.keyList()}, ops.KafkaResult{Kind: ops.Subscribe}
	case "commit-offsets":
		o.Input, o.Output = ops.Kafka{Kind: ops.CommitOffsets, Offsets: l.offsets(c.request, c.at.line)}, ops.KafkaResult{Kind: ops.CommitOffsets}
	case "list-committed-offsets":
		if o.Input = (ops.Kafka{Kind: ops.ListOffsets, Keys: l.keyList()}); c.outcome == history.OK && c.response == c.request {
			h.withoutResult(o)
		} else if c.outcome == history.OK {
			o.Output = ops.KafkaResult{Kind: ops.ListOffsets, Offsets: l.offsets(c.response, c.endLine)}
		}
	default: // these neither read nor write
		o.Input, o.Outcome = request(c.f+"()"), history.Failed
	}
	if in, ok := o.Input.(ops.Kafka); ok && l.err == nil && in.Check() != nil {
		return c.errorf("%v", in.Check())
	}
	return l.err
}

// logTxn is the input of a transaction of several sends and polls: each as an operation of its own.
type logTxn []history.Op

// steps translates sends and polls, which Jepsen writes as a transaction, also if there is only one.
func (l *logCall) steps(o *history.Op) error {
	asked, answered := l.request.items(), l.response.items()
	if l.outcome != history.OK || acknowledges(l.response) {
		answered = asked
	}
	if len(asked) == 0 || asked[0].kind() != kindList {
		return l.malformed()
	}
	if len(answered) != len(asked) {
		l.want("a result for each of its steps", l.response, l.endLine)
		return l.err
	}
	txn := make(logTxn, len(asked))
	for i := range asked {
		txn[i] = *o
		switch step := asked[i].items(); {
		case l.f != "poll" && len(step) == 3 && step[0].text() == "send":
			l.send(step, answered[i].items(), &txn[i])
		case l.f != "send" && (len(step) == 1 || len(step) == 2) && step[0].text() == "poll":
			l.poll(step, answered[i].items(), &txn[i])
		default:
			return l.malformed()
		}
	}
	if len(txn) == 1 {
		*o = txn[0]
	} else {
		o.Input, o.Asked = txn, l.f+"("+brief(l.request)+")"
		l.h.remark = "the sends and polls of transactions were checked one by one, and cycles between transactions were not looked for"
	}
	return l.err
}

func (l *logCall) malformed() error {
	form := map[string]string{"send": "[[:send key message]]", "poll": "[[:poll]]", "txn": "[[:send key message] [:poll] …]"}[l.f]
	return l.errorf("a %s wants the value %s, not %s", l.f, form, brief(l.request.orNil()))
}

func (l *logCall) send(asked, answered []Value, o *history.Op) {
	if o.Input = (ops.Kafka{Kind: ops.Send, Key: l.logKey(asked[1]), Message: string(asked[2])}); l.outcome != history.OK {
		return
	}
	var offset, message Value
	if len(answered) == 3 && answered[0] == asked[0] && answered[1].text() == asked[1].text() {
		if offset, message, _ = answered[2].pair(); answered[2] == asked[2] {
			offset, message = null, asked[2]
		}
	}
	switch {
	case message != asked[2]:
		l.want("[[:send "+brief(asked[1])+" [offset "+brief(asked[2])+"]]]", l.response, l.endLine)
	case offset == null: // the message may be anywhere
		l.h.withoutResult(o)
	default:
		o.Output = ops.KafkaResult{Kind: ops.Send, Offset: l.offset(offset, l.endLine)}
	}
}

func (l *logCall) poll(asked, answered []Value, o *history.Op) {
	in, out := ops.Kafka{Kind: ops.Poll}, ops.KafkaResult{Kind: ops.Poll}
	if len(asked) == 2 {
		in.Offsets = l.offsets(asked[1], l.at.line)
	}
	switch o.Input = in; {
	case l.outcome == history.Failed && l.f == "txn": // it may have moved the consumer
		o.Outcome, o.Returned = history.Unknown, 0
	case l.outcome != history.OK:
	case slices.Equal(answered, asked) && (len(asked) == 1 || len(in.Offsets) > 0):
		l.h.logs.lastBare = max(l.h.logs.lastBare, o.Returned)
		o.Outcome, o.Returned = history.Unknown, 0
		l.h.logs.barePolls = append(l.h.logs.barePolls, l.endLine)
	case len(answered) != 2 || answered[0] != asked[0]:
		l.want("[[:poll {key [[offset message] …]}]]", l.response, l.endLine)
	default:
		for entry := range slices.Chunk(l.entries(answered[1], "{key [[offset message] …]}", l.endLine), 2) {
			out.Messages = l.appendMessages(out.Messages, l.logKey(entry[0]), entry[1])
		}
		o.Output = out
	}
}

func (l *logCall) appendMessages(all []ops.KafkaMessage, key string, pairs Value) []ops.KafkaMessage {
	if pairs != null && pairs.kind() != kindList {
		l.want("[[offset message] …]", pairs, l.endLine)
	}
	for v := range pairs.each {
		offset, message, ok := v.pair()
		if !ok {
			l.want("[offset message]", v, l.endLine)
		}
		all = append(all, ops.KafkaMessage{Key: key, Offset: l.offset(offset, l.endLine), Message: string(message)})
	}
	return all
}

// entries are the keys and values of a map in turn; nil has none.
func (l *logCall) entries(v Value, form string, line int) []Value {
	if items := v.items(); v == null || v.kind() == kindMap && len(items)%2 == 0 {
		return items
	}
	l.want(form, v, line)
	return nil
}

func (l *logCall) offsets(v Value, line int) (all []ops.KeyOffset) {
	for entry := range slices.Chunk(l.entries(v, "{key offset}", line), 2) {
		all = append(all, ops.KeyOffset{Key: l.logKey(entry[0]), Offset: l.offset(entry[1], line)})
	}
	return all
}

func (l *logCall) offset(v Value, line int) int64 {
	n, err := strconv.ParseInt(string(v), 10, 64)
	if err != nil || n < 0 {
		l.want("an offset of 0 or more", v, line)
	}
	return n
}

func (l *logCall) keyList() (keys []string) {
	if kind := l.request.kind(); kind != kindList && kind != kindSet {
		l.want("a list of keys", l.request, l.at.line)
	}
	for key := range l.request.each {
		keys = append(keys, l.logKey(key))
	}
	return keys
}

// logKey is the text of a key. In JSON the key 1 of a send comes back as "1" in the map of a poll.
func (l *logCall) logKey(v Value) string {
	if v.text() == "" {
		l.want("a key", v, l.at.line)
	}
	return v.text()
}

// want notes that a value of a line has the wrong form.
func (l *logCall) want(form string, got Value, line int) {
	if l.err == nil {
		l.err = l.errorf("this %s wants %s, but line %d has %s", l.f, form, line, brief(got.orNil()))
	}
}
