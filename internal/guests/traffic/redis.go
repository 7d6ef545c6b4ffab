package traffic

import (
	"bytes"
	"strconv"
	"strings"

	"distsim/internal/guests"
)

const maxDepth = 16 // of nested values

// redis decodes RESP2 and RESP3, and the stream to a replica.
type redis struct {
	open    [2][]aggregate // the outermost first
	replies redisReplies

	working bool // the client is past the commands that set up a connection
	setups  int  // those without a reply

	replica     bool   // the server sends commands too
	snapshotEnd []byte // marks the end of the snapshot that it is sending
}

// A redisValue is a command, a reply or an element of one.
type redisValue struct {
	kind byte // its first one
	text string
	word string // the beginning of a string or a number, in lower case

	size int       // of an aggregate: its elements so far
	head [3]string // the words of the first
	tail [2]string // and of the last
}

// maxWord exceeds the length of every keyword.
const maxWord = 32

func keyword(b []byte) string { return strings.ToLower(string(b[:min(len(b), maxWord)])) }

func (v *redisValue) add(element redisValue, separator string) {
	if v.size < len(v.head) {
		v.head[v.size] = element.word
	}
	v.tail = [...]string{v.tail[1], element.word}
	v.size++
	v.text = join(v.text, separator, element.text)
}

// An aggregate is an array, a map or a set that lacks some elements.
type aggregate struct {
	redisValue
	missing int
}

func beginsRedis(b []byte) bool {
	text, n := line(b)
	count, array := strings.CutPrefix(text, "*")
	_, err := strconv.Atoi(count)
	return array && err == nil && n < len(b) && b[n] == '$'
}

// next takes the line end after a bulk string for an empty line, because a snapshot has none.
func (p *redis) next(t *title, from Side, b []byte) int {
	if from == Server && p.snapshotEnd != nil {
		return p.skipSnapshot(b)
	}
	text, n := line(b)
	if text == "" {
		return n
	}
	if from == Client && len(p.open[from]) == 0 && text[0] != '*' {
		return p.onInline(t, text, n)
	}
	kind, text := text[0], text[1:]
	size, err := strconv.ParseUint(text, 10, 30)
	bulk, nested := strings.IndexByte("$=!", kind) >= 0, strings.IndexByte("*~>%|", kind) >= 0
	switch {
	case kind == '_' || (bulk || nested) && text == "-1":
		p.onValue(t, from, redisValue{kind: kind, text: "(nil)"})
	case kind == '#':
		p.onValue(t, from, redisValue{kind: kind, text: strconv.FormatBool(text == "t")})
	case kind == '-':
		p.onValue(t, from, redisValue{kind: kind, text: "(error) " + hideInStatus(text)})
	case strings.IndexByte("+:,(", kind) >= 0:
		p.onValue(t, from, redisValue{kind: kind, text: hideInStatus(text), word: keyword([]byte(text))})
	case bulk && p.replica && strings.HasPrefix(text, "EOF:") && text != "EOF:":
		p.snapshotEnd = []byte(text[len("EOF:"):])
		p.onValue(t, from, redisValue{kind: kind, text: "(snapshot)"})
	case bulk && err == nil:
		message, ok := arrived(b, n+int(size))
		if !ok {
			return incomplete
		}
		p.onBulk(t, from, kind, message[n:])
		n += int(size)
	case !nested || err != nil || len(p.open[from]) == maxDepth:
		return foreign
	case kind == '|': // an attribute, and the value that it describes
		p.open[from] = append(p.open[from], aggregate{redisValue{kind: kind}, 2*int(size) + 1})
	case size == 0:
		p.onValue(t, from, redisValue{kind: kind, text: "(empty)"})
	case kind == '%':
		p.open[from] = append(p.open[from], aggregate{redisValue{kind: kind}, 2 * int(size)})
	default:
		p.open[from] = append(p.open[from], aggregate{redisValue{kind: kind}, int(size)})
	}
	return n
}

// onInline takes a command as one types it.
func (p *redis) onInline(t *title, text string, n int) int {
	if !isText([]byte(text)) {
		return foreign
	}
	command := inlineCommand(text)
	command.text = exact(command.text, maxTitle)
	p.onCommand(t, Client, &command)
	return n
}

// onBulk quotes a string in a reply, as redis-cli does, which tells it from a status and from a number.
func (p *redis) onBulk(t *title, from Side, kind byte, b []byte) {
	show := quoted
	if from == Client || p.replica {
		show = word
	}
	p.onValue(t, from, redisValue{kind: kind, text: show(b), word: keyword(b)})
}

func (p *redis) skipSnapshot(b []byte) int {
	i, n := bytes.Index(b, p.snapshotEnd), len(p.snapshotEnd)
	if i < 0 {
		return max(incomplete, len(b)-n)
	}
	p.snapshotEnd = nil
	return i + n
}

// onValue adds a value to the innermost aggregate, and closes those that it completes.
func (p *redis) onValue(t *title, from Side, v redisValue) {
	separator, commands := ", ", from == Client || p.replica
	if commands {
		separator = " "
	}
	for i := len(p.open[from]) - 1; i >= 0; i-- {
		a := &p.open[from][i]
		if a.kind == '|' && a.missing == 1 {
			v.text = withDetails(v.text, a.text)
			p.open[from] = p.open[from][:i]
			continue
		}
		if a.isPassword(v.word, commands) {
			v.text = hidden
		}
		a.add(v, separator)
		a.missing--
		if a.missing > 0 {
			return
		}
		v, p.open[from] = a.redisValue, p.open[from][:i]
		if v.kind == '>' {
			v.text = "(push) " + v.text
			t.say(v.text)
			p.replies.onReply(t, &v, part{Text: v.text})
			return
		}
		if !commands {
			v.text = "(" + v.text + ")"
		}
	}
	if commands {
		p.onCommand(t, from, &v)
	} else {
		p.onReply(t, &v)
	}
}

// isSetup reports whether a command only sets up a connection, or keeps it alive.
func (v *redisValue) isSetup() bool {
	switch v.head[0] {
	case "hello", "auth", "ping", "replconf":
		return true
	}
	return v.head[0] == "client" && (strings.HasPrefix(v.head[1], "set") || v.head[1] == "maint_notifications")
}

// onCommand also handles all that a primary sends to its replica.
func (p *redis) onCommand(t *title, from Side, v *redisValue) {
	setup := v.isSetup()
	if setup {
		v.text = afterAuth.ReplaceAllString(v.text, "$1 "+hidden)
		t.aside(v.text)
	} else {
		t.say(v.text)
	}
	p.working = p.working || !setup
	if !p.working {
		p.setups++
	}
	switch {
	case from == Client:
		p.replica = p.replica || v.head[0] == "psync" || v.head[0] == "sync"
		p.replies.onCommand(t, v, setup)
	case v.kind == '*':
		t.push(part{Text: v.text, Housekeeping: setup})
	default:
		p.replies.onReply(t, v, part{Text: v.text, Failed: v.kind == '-'})
	}
}

// onReply shows an error during the setup, unless the client has only tried a feature of a later release.
func (p *redis) onReply(t *title, v *redisValue) {
	failed := v.kind == '-' || v.kind == '!'
	harmless := !failed || strings.HasPrefix(strings.ToLower(v.text), "(error) err unknown")
	if v.text == "PONG" || p.setups > 0 && harmless {
		t.aside(v.text)
	} else {
		t.say(v.text)
	}
	p.setups = max(0, p.setups-1)
	p.replies.onReply(t, v, part{Text: v.text, Failed: failed, Housekeeping: failed && harmless})
}

func (*redis) flush(*title) {}

func (*redis) name() guests.Protocol { return guests.Redis }
