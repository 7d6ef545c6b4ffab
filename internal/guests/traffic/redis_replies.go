package traffic

import (
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// redisReplies pairs the replies of Redis with its commands.
type redisReplies struct {
	due []redisRequest // the oldest first

	off, skip bool // as CLIENT REPLY has set them

	channels, patterns, shardChannels int  // subscriptions
	plainMessages                     bool // they are arrays, as in RESP2
	monitoring                        bool
}

// A redisRequest is a command without its reply, or a run of ordinary ones with consecutive numbers.
type redisRequest struct {
	exchange
	more    int    // commands of the run after the first
	name    string // "" for an ordinary one
	missing int    // confirmations; 0 if it cancels all subscriptions of its kind
}

func changesSubscriptions(name string) bool {
	switch name {
	case "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe":
		return true
	}
	return false
}

func (r *redisReplies) onCommand(t *title, v *redisValue, housekeeping bool) {
	if !r.isAnswered(v) {
		t.push(part{Text: v.text, Housekeeping: housekeeping})
		return
	}
	x := redisRequest{exchange: exchange{housekeeping: housekeeping}}
	if name := v.head[0]; changesSubscriptions(name) || name == "monitor" || name == "reset" {
		x.name, x.missing = name, v.size-1
	}
	t.request(&x.exchange, part{Text: v.text})
	switch n := len(r.due); {
	case n > 0 && r.due[n-1].isFollowedBy(&x):
		r.due[n-1].more++
	case n == maxEntries:
		t.untracked = true
	default:
		r.due = append(r.due, x)
	}
}

func (x *redisRequest) isFollowedBy(next *redisRequest) bool {
	alike := x.name == "" && next.name == "" && x.housekeeping == next.housekeeping
	return alike && x.number+x.more+1 == next.number
}

// isAnswered follows CLIENT REPLY, and assumes that the server accepts it. Subscriptions are confirmed regardless.
func (r *redisReplies) isAnswered(v *redisValue) bool {
	skipped := r.skip
	r.skip = false
	switch {
	case v.head == [...]string{"client", "reply", "on"}:
		r.off = false
		return true
	case v.head == [...]string{"client", "reply", "off"}:
		r.off = true
	case v.head == [...]string{"client", "reply", "skip"}:
		r.skip = !r.off
		return false
	case v.head[0] == "reset":
		r.off = false
	case v.size == 0, v.head[0] == "replconf" && (v.head[1] == "ack" || v.head[1] == "getack"):
		return false
	}
	return !r.off && !skipped || changesSubscriptions(v.head[0])
}

// monitorLine is how the output of MONITOR begins.
var monitorLine = lazyregexp.New(`^\d+\.\d+ \[`)

func (r *redisReplies) onReply(t *title, v *redisValue, p part) {
	name := v.head[0]
	awaited := len(r.due) > 0 && r.due[0].name == name
	unasked := v.kind == '>' || r.plainMessages && r.channels+r.patterns+r.shardChannels > 0
	switch {
	case changesSubscriptions(name) && (awaited || unasked):
		r.onConfirmation(t, v, awaited)
	case v.kind == '>', unasked && strings.HasSuffix(name, "message"), len(r.due) == 0:
		t.push(part{Text: v.text})
	case r.monitoring && v.kind == '+' && monitorLine.MatchString(v.text):
		t.push(part{Text: v.text})
	default:
		r.answer(t, v, p)
	}
}

func (r *redisReplies) answer(t *title, v *redisValue, p part) {
	x := &r.due[0]
	p.Housekeeping = p.Housekeeping && x.housekeeping
	t.reply(&x.exchange, p)
	switch {
	case x.name == "monitor" && v.text == "OK":
		r.monitoring = true
	case x.name == "reset" && v.text == "RESET":
		r.channels, r.patterns, r.shardChannels, r.monitoring = 0, 0, 0, false
	case x.more > 0:
		x.number++
		x.more--
		x.answered = false
		return
	}
	r.due = r.due[1:]
}

// onConfirmation handles the reply for one channel or pattern.
func (r *redisReplies) onConfirmation(t *title, v *redisValue, awaited bool) {
	r.plainMessages = v.kind != '>'
	left := r.countSubscriptions(v)
	if !awaited {
		t.push(part{Text: v.text})
		return
	}
	x := &r.due[0]
	t.reply(&x.exchange, part{Text: v.text})
	if x.missing == 1 || x.missing == 0 && left <= 0 {
		r.due = r.due[1:]
	}
	x.missing = max(0, x.missing-1)
}

// countSubscriptions returns those of the confirmation's kind. The server counts channels and patterns together.
func (r *redisReplies) countSubscriptions(v *redisValue) int {
	count, _ := strconv.Atoi(v.head[2])
	switch v.head[0] {
	case "subscribe", "unsubscribe":
		r.channels = count - r.patterns
		return r.channels
	case "psubscribe", "punsubscribe":
		r.patterns = count - r.channels
		return r.patterns
	}
	r.shardChannels = count
	return count
}
