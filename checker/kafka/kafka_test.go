package kafka_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/kafka"
	"distsim/internal/describe/story"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// step is an operation on the key k of a history without concurrency.
type step struct {
	client  int
	in      ops.Kafka
	out     ops.KafkaResult
	outcome history.Outcome
}

func do(in ops.Kafka, out ops.KafkaResult) step { return step{1, in, out, history.OK} }

func (s step) by(client int) step                { s.client = client; return s }
func (s step) ends(outcome history.Outcome) step { s.outcome = outcome; return s }

// from gives a poll an offset.
func (s step) from(offset int64) step { s.in.Offsets = at(offset); return s }

func at(offset int64) []ops.KeyOffset { return []ops.KeyOffset{{Key: "k", Offset: offset}} }

func send(message string, offset int64) step {
	return do(ops.Kafka{Kind: ops.Send, Key: "k", Message: message}, ops.KafkaResult{Offset: offset})
}

// poll returns messages such as "3a": a digit for the offset, and the message.
func poll(messages ...string) step {
	var out ops.KafkaResult
	for _, m := range messages {
		out.Messages = append(out.Messages, ops.KafkaMessage{Key: "k", Offset: int64(m[0] - '0'), Message: m[1:]})
	}
	return do(ops.Kafka{Kind: ops.Poll}, out)
}

func commit(offset int64) step {
	return do(ops.Kafka{Kind: ops.CommitOffsets, Offsets: at(offset)}, ops.KafkaResult{})
}

func list(offset int64) step {
	return do(ops.Kafka{Kind: ops.ListOffsets, Keys: []string{"k"}}, ops.KafkaResult{Offsets: at(offset)})
}

func assign(keys ...string) step {
	return do(ops.Kafka{Kind: ops.AssignKeys, Keys: keys}, ops.KafkaResult{})
}

var (
	rewind    = do(ops.Kafka{Kind: ops.AssignKeys, Keys: []string{"k"}, Rewind: true}, ops.KafkaResult{})
	subscribe = do(ops.Kafka{Kind: ops.Subscribe, Keys: []string{"k"}}, ops.KafkaResult{})
)

// serial numbers the operations by their position.
func serial(steps ...step) (h []history.Op) {
	for i, s := range steps {
		o := histories.Done(s.client, i+1, uint64(2*i+1), uint64(2*i+2), s.in, s.out)
		if o.Outcome = s.outcome; s.outcome == history.Unknown {
			o.Returned = 0
		}
		h = append(h, o)
	}
	return h
}

// abc puts three sends before the steps: c1#1 to c1#3, with gaps between their offsets.
func abc(steps ...step) []history.Op {
	return serial(slices.Concat([]step{send("a", 1), send("b", 3), send("c", 5)}, steps)...)
}

// violations returns the results of Check that do not hold.
func violations(t testing.TB, h []history.Op) []checker.Result {
	t.Helper()
	results, err := kafka.Check(h)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(results, func(r checker.Result) bool { return r.Verdict == checker.Holds })
}

func describe(t *testing.T, results []checker.Result) string {
	var lines []string
	for _, r := range results {
		var ids []history.ID
		for _, o := range r.Ops {
			ids = append(ids, o.ID)
		}
		if story.Promise(r.Property) == "" {
			t.Errorf("the property %s has no description", r.Property)
		}
		lines = append(lines, fmt.Sprintf("%s %v %s", r.Property, ids, r.Detail))
	}
	return strings.Join(lines, "\n")
}

func TestEachAnomalyViolatesOneProperty(t *testing.T) {
	all := poll("1a", "3b", "5c").by(2)
	for _, c := range []struct {
		h    []history.Op
		want string
	}{
		{serial(send("a", 1), send("b", 1).by(2)),
			`one-message-per-offset [c2#2 c1#1] inconsistent offsets: c2#2 send(k,"b") got offset 1, although c1#1 send(k,"a") got offset 1`},
		{serial(send("a", 1), poll("1a", "2a")),
			`no-duplicate-message [c1#2 c1#1] duplicate message: c1#2 poll() returned k@2="a", although c1#1 send(k,"a") got offset 1`},
		{serial(send("a", 0).ends(history.Unknown), poll("1a", "2a").by(2)),
			`no-duplicate-message [c2#2] duplicate message: c2#2 poll() returned both k@1="a" and k@2="a"`},
		{serial(poll("1a")),
			`only-sent-messages [c1#1] phantom value: c1#1 poll() returned k@1="a", which was never sent to that key`},
		{serial(send("a", 0).ends(history.Failed), poll("1a")),
			`only-sent-messages [c1#2 c1#1] aborted read: c1#2 poll() returned k@1="a", although c1#1 send(k,"a") failed`},
		{serial(poll("1a"), send("a", 1)),
			`only-sent-messages [c1#1 c1#2] read from the future: c1#1 poll() returned k@1="a" before c1#2 send(k,"a") began`},
		{abc(poll("3b")),
			`no-lost-write [c1#4 c1#1] lost write: c1#1 send(k,"a") got offset 1, but no poll returned that message, although c1#4 poll() returned k@3="b"`},
		{abc(all, poll("1a", "5c")),
			`polls-in-order [c1#5 c1#2] poll skip: c1#5 poll() returned k@5="c" right after k@1="a", although c1#2 send(k,"b") got offset 3`},
		{abc(all, poll("1a"), assign("k"), poll(), poll("5c")),
			`polls-in-order [c1#8 c1#5 c1#2] poll skip: c1#8 poll() returned k@5="c" right after k@1="a", where c1#5 poll() left off, although c1#2 send(k,"b") got offset 3`},
		{abc(poll("3b", "1a")),
			`polls-in-order [c1#4] nonmonotonic poll: c1#4 poll() returned k@1="a" right after k@3="b"`},
		{abc(poll("1a"), poll("1a")),
			`polls-in-order [c1#5 c1#4] nonmonotonic poll: c1#5 poll() returned k@1="a" right after k@1="a", where c1#4 poll() left off`},
		{serial(send("a", 2), send("b", 1)),
			`sends-in-order [c1#2 c1#1] nonmonotonic send: the message of c1#2 send(k,"b") is at offset 1, although earlier in the same process c1#1 send(k,"a") got offset 2`},
		{serial(send("a", 2), send("b", 0).ends(history.Unknown), poll("1b").by(2)),
			`sends-in-order [c1#2 c1#1] nonmonotonic send: the message of c1#2 send(k,"b") is at offset 1, although earlier in the same process c1#1 send(k,"a") got offset 2`},
		{abc(poll("1a").from(2)),
			`polls-start-at-offset [c1#4] wrong start: c1#4 poll(k@2) returned k@1="a", which is before the offset that it asked for`},
		{abc(all, poll("5c").from(3)),
			`polls-start-at-offset [c1#5 c1#2] wrong start: c1#5 poll(k@3) returned k@5="c" first, although c1#2 send(k,"b") got offset 3`},
		{abc(do(ops.Kafka{Kind: ops.Poll, Offsets: []ops.KeyOffset{{Key: "j"}}}, poll("1a").out)),
			`polls-start-at-offset [c1#4] wrong start: c1#4 poll(j@0) returned k@1="a", from a key that it did not ask for`},
		{abc(commit(1), commit(3).ends(history.Failed), list(4), commit(5)),
			`committed-offsets [c1#6 c1#2 c1#4] uncommitted offset: c1#6 list_committed_offsets(k) returned k@4, although the highest commit so far was c1#4 commit_offsets(k@1) and c1#2 send(k,"b") got offset 3, so a consumer that starts there loses a message`},
		{abc(list(2)),
			`committed-offsets [c1#4 c1#1] uncommitted offset: c1#4 list_committed_offsets(k) returned k@2, although no commit of that key had begun and c1#1 send(k,"a") got offset 1, so a consumer that starts there loses a message`},
	} {
		if got := describe(t, violations(t, c.h)); got != c.want {
			t.Errorf("\n got %s\nwant %s", got, c.want)
		}
	}
}

func TestWhatIsAllowed(t *testing.T) {
	for name, h := range map[string][]history.Op{
		"no operations":             nil,
		"polls lag":                 abc(poll("1a"), poll()),
		"a poll from an offset":     abc(poll("5c").from(4)),
		"a seek":                    abc(poll("1a").from(0), poll("5c").from(5), poll("1a").from(0)),
		"another process":           abc(poll("1a"), poll("1a").by(2)),
		"a key is assigned again":   abc(poll("1a"), assign("j"), assign("k"), poll("1a")),
		"a rewind":                  abc(poll("1a"), rewind, poll("1a")),
		"a rebalance":               abc(subscribe, poll("1a"), poll("1a"), assign("k"), poll("1a")),
		"sends of two processes":    serial(send("a", 2), send("b", 1).by(2)),
		"an unknown send is seen":   serial(send("a", 0).ends(history.Unknown), poll("4a").by(2)),
		"an unknown send is not":    serial(send("a", 0).ends(history.Unknown), send("b", 4).by(2), poll("4b").by(2)),
		"a listing is stale":        abc(commit(1), commit(5), list(1)),
		"a listing names the next":  abc(commit(3), commit(1), list(4)),
		"an unknown commit is seen": abc(commit(5).ends(history.Unknown), list(5).by(2)),
	} {
		if got := describe(t, violations(t, h)); got != "" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestAllPolled(t *testing.T) {
	for want, h := range map[string][]history.Op{
		`all-sends-polled [c1#2] unseen message: c1#2 send(k,"b") got offset 3, but no poll returned that message (2 messages are unseen)`: abc(poll("1a")),
		`all-sends-polled [] every acknowledged message was polled (3)`:                                                                    abc(poll("1a", "3b", "5c"), send("d", 0).ends(history.Unknown)),
	} {
		if results, err := kafka.AllPolled(h); err != nil || describe(t, results) != want {
			t.Errorf("%v\n got %s\nwant %s", err, describe(t, results), want)
		}
	}
}

func TestMalformedHistoriesAreErrors(t *testing.T) {
	for want, h := range map[string][]history.Op{
		`operation c1#4: c1#1 also sends "a" to this key`: abc(send("a", 7)),
		"the offset of k is -1":                           serial(poll().from(-1)),
		"input is a string, want an ops.Kafka":            {histories.Done(1, 1, 1, 2, "poll", nil)},
		"output is a <nil>, want an ops.KafkaResult":      {histories.Done(1, 1, 1, 2, poll().in, nil)},
		"returned at 0, before it was invoked at 1":       {histories.Done(1, 1, 1, 0, poll().in, poll().out)},
	} {
		if _, err := kafka.Check(h); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
