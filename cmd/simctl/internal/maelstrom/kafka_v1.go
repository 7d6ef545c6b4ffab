package maelstrom

import (
	"errors"
	"slices"
	"time"

	"distsim/sim/history/ops"
)

// oneKeyLogs is the workload kafka of version 1, whose clients consume one key at a time. Saved plans need it.
type oneKeyLogs struct {
	*logs
	cursors []cursor // by client
}

type cursor struct {
	at     ops.KeyOffset // where it polls next; no key: it has none yet
	polled bool          // messages that it has not committed
}

func (w *oneKeyLogs) draw(c *client) request {
	switch me, choice := &w.cursors[c.index], c.below(16); {
	case me.polled:
		me.polled = false
		return request{Type: "commit_offsets", Offsets: []ops.KeyOffset{{Key: me.at.Key, Offset: me.at.Offset - 1}}}
	case choice < 8:
		key, value := w.keys.toWrite(c)
		return request{Type: "send", Key: key, Value: value}
	case choice == 8 || me.at.Key == "":
		if key := w.keys.toRead(c); key != me.at.Key {
			me.at = ops.KeyOffset{Key: key}
		}
		return request{Type: "list_committed_offsets", Key: me.at.Key}
	default:
		return request{Type: "poll", Offsets: []ops.KeyOffset{me.at}}
	}
}

func (w *oneKeyLogs) final() request {
	r := w.logs.final()
	r.From = 0
	return r
}

func (w *oneKeyLogs) perform(c *client, r request) (any, error) {
	result := ops.KafkaResult{Kind: ops.Poll}
	var err error
	switch {
	case r.Type != "poll":
		return w.logs.perform(c, r)
	case r.Final:
		result.Messages, err = w.pollInBatches(c, r)
	default:
		result.Messages, err = poll(c, r, r.Offsets)
		for _, m := range result.Messages {
			if me := &w.cursors[c.index]; m.Key == me.at.Key {
				me.at.Offset, me.polled = max(me.at.Offset, m.Offset+1), true
			}
		}
	}
	return result, err
}

// pollInBatches polls a few logs at a time, each up to its last acknowledged message. It gives up after 10 s without progress.
func (w *oneKeyLogs) pollInBatches(c *client, r request) (all []ops.KafkaMessage, err error) {
	const atOnce, patience = 8, 10 * time.Second
	open := slices.Clone(r.Offsets)
	for progress := c.Elapsed(); len(open) > 0 && c.Elapsed() < progress+patience; {
		batch := open[:min(len(open), atOnce)]
		messages, err := poll(c, r, batch)
		if errors.As(err, new(*malformedResponse)) {
			return nil, err
		}
		for _, m := range messages {
			if i := slices.IndexFunc(batch, func(o ops.KeyOffset) bool { return o.Key == m.Key }); i >= 0 && m.Offset >= batch[i].Offset {
				all, batch[i].Offset, progress = append(all, m), m.Offset+1, c.Elapsed()
			}
		}
		open = slices.DeleteFunc(slices.Concat(open[len(batch):], batch), func(o ops.KeyOffset) bool { return o.Offset > w.last[o.Key] })
		if progress < c.Elapsed() {
			c.Sleep(patience / time.Duration(50+len(open)))
		}
	}
	return all, nil
}
