package kafka_test

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
	"distsim/testdata/generators/histories"
)

// broker keeps logs with gaps, and returns short polls. With a bug, one in four operations misbehaves.
type broker struct {
	rng       *rand.Rand
	bug       string
	logs      map[string][]ops.KafkaMessage
	next      map[string]int64
	committed map[string]int64
}

func (b *broker) has(bug string) bool { return b.bug == bug && b.rng.IntN(4) == 0 }

func (b *broker) apply(in ops.Kafka) ops.KafkaResult {
	out := ops.KafkaResult{Kind: in.Kind}
	switch in.Kind {
	case ops.Send:
		if b.has("appends twice") {
			b.send(in)
		}
		out.Offset = b.send(in)
	case ops.Poll:
		for _, from := range in.Offsets {
			out.Messages = append(out.Messages, b.poll(from)...)
		}
	case ops.CommitOffsets:
		c := in.Offsets[0]
		if b.has("commits the whole log") {
			c.Offset = b.next[c.Key]
		}
		b.committed[c.Key] = max(b.committed[c.Key], c.Offset)
	case ops.ListOffsets:
		out.Offsets = []ops.KeyOffset{{Key: in.Keys[0], Offset: b.committed[in.Keys[0]]}}
	}
	return out
}

func (b *broker) send(in ops.Kafka) int64 {
	if !b.has("reuses an offset") {
		b.next[in.Key] += 1 + b.rng.Int64N(2)
	}
	m := ops.KafkaMessage{Key: in.Key, Offset: b.next[in.Key], Message: in.Message}
	if b.has("corrupts a message") {
		m.Message += "?"
	}
	if !b.has("drops a message") {
		b.logs[in.Key] = append(b.logs[in.Key], m)
	}
	if b.has("acknowledges offset 0") {
		return 0
	}
	return m.Offset
}

func (b *broker) poll(from ops.KeyOffset) []ops.KafkaMessage {
	switch {
	case b.has("polls after the offset"):
		from.Offset++
	case b.has("polls from the beginning"):
		from.Offset = 0
	}
	log := b.logs[from.Key]
	i, _ := slices.BinarySearchFunc(log, from.Offset, func(m ops.KafkaMessage, offset int64) int { return cmp.Compare(m.Offset, offset) })
	return log[i:min(len(log), i+b.rng.IntN(8))]
}

// generate runs n operations of three clients.
func generate(seed int, bug string, n int) []history.Op {
	rng := rand.New(rand.NewPCG(uint64(seed), 0))
	b := &broker{rng, bug, map[string][]ops.KafkaMessage{}, map[string]int64{}, map[string]int64{}}
	var clients [3]workload.Logs
	draw := func(id history.ID) any { return clients[id.Client-1].Draw(id, rng.IntN) }
	h := histories.Interleave(rng, len(clients), n, draw, func(o history.Op) any {
		out := b.apply(o.Input.(ops.Kafka))
		if o.Outcome == history.OK {
			clients[o.ID.Client-1].Observe(out)
		}
		return out
	})
	rng.Shuffle(len(h), func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

// withoutOffsets is the history as Jepsen records it: its polls do not say where they start.
func withoutOffsets(h []history.Op) []history.Op {
	h = slices.Clone(h)
	for i, o := range h {
		if o.Input.(ops.Kafka).Kind == ops.Poll {
			h[i].Input = ops.Kafka{Kind: ops.Poll}
		}
	}
	return h
}

func TestSweepCorrectBrokerPasses(t *testing.T) {
	from, to := sweep.Seeds(t, testlevel.Size(40, 200), 10_000)
	for seed := from; seed <= to; seed++ {
		h := generate(seed, "", 100)
		if got := describe(t, append(violations(t, h), violations(t, withoutOffsets(h))...)); got != "" {
			t.Fatalf("seed %d: %s", seed, got)
		}
	}
}

func TestMutantsAreCaught(t *testing.T) {
	seeds := testlevel.Size(4, 20)
	for bug, anomaly := range map[string]string{
		"reuses an offset":         "inconsistent offsets",
		"appends twice":            "duplicate message",
		"corrupts a message":       "phantom value",
		"drops a message":          "lost write",
		"polls after the offset":   "poll skip",
		"polls from the beginning": "nonmonotonic poll",
		"acknowledges offset 0":    "nonmonotonic send",
		"commits the whole log":    "uncommitted offset",
	} {
		withOffsets, without := 0, 0
		for seed := 1; seed <= seeds; seed++ {
			h := generate(seed, bug, 300)
			withOffsets += shows(t, h, anomaly)
			without += shows(t, withoutOffsets(h), anomaly)
		}
		if min(withOffsets, without) < seeds/2 {
			t.Errorf("a broker that %s shows %q in %d of %d seeds, and in %d without offsets; want half or more", bug, anomaly, withOffsets, seeds, without)
		}
	}
}

// shows is 1 if a history has an anomaly, and 0 otherwise.
func shows(t *testing.T, h []history.Op, anomaly string) int {
	if slices.ContainsFunc(violations(t, h), func(r checker.Result) bool { return r.Anomaly == anomaly }) {
		return 1
	}
	return 0
}

func BenchmarkCheck(b *testing.B) {
	h := generate(1, "", 100_000)
	for b.Loop() {
		if results := violations(b, h); len(results) > 0 {
			b.Fatal(results[0].Detail)
		}
	}
}
