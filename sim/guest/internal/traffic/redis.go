package traffic

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
)

const maxDepth = 16 // of nested values

// redis decodes RESP2 and RESP3, and the stream to a replica.
type redis struct {
	open [2][]aggregate // the outermost first

	working bool // the client is past the commands that set up a connection
	setups  int  // those without a reply

	replica     bool   // the server sends commands too
	snapshotEnd []byte // marks the end of the snapshot that it is sending
}

// An aggregate is an array, a map or a set that lacks some elements.
type aggregate struct {
	missing int
	text    string
	push    bool // the server sends it unasked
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
		p.onValue(t, from, "(nil)")
	case kind == '#':
		p.onValue(t, from, strconv.FormatBool(text == "t"))
	case kind == '-':
		p.onValue(t, from, "(error) "+text)
	case strings.IndexByte("+:,(", kind) >= 0:
		p.onValue(t, from, text)
	case bulk && p.replica && strings.HasPrefix(text, "EOF:") && text != "EOF:":
		p.snapshotEnd = []byte(text[len("EOF:"):])
		t.say("(snapshot)")
	case bulk && err == nil:
		message, ok := arrived(b, n+int(size))
		if !ok {
			return incomplete
		}
		p.onBulk(t, from, message[n:])
		n += int(size)
	case !nested || err != nil || len(p.open[from]) == maxDepth:
		return foreign
	case size == 0:
		p.onValue(t, from, "(empty)")
	case kind == '%' || kind == '|':
		p.open[from] = append(p.open[from], aggregate{missing: 2 * int(size)})
	default:
		p.open[from] = append(p.open[from], aggregate{missing: int(size), push: kind == '>'})
	}
	return n
}

// onInline takes a command as one types it.
func (p *redis) onInline(t *title, text string, n int) int {
	if !isText([]byte(text)) {
		return foreign
	}
	p.onCommand(t, exact(text, maxTitle))
	return n
}

// onBulk quotes a string in a reply, as redis-cli does, which tells it from a status and from a number.
func (p *redis) onBulk(t *title, from Side, b []byte) {
	if from == Client || p.replica {
		p.onValue(t, from, word(b))
	} else {
		p.onValue(t, from, quoted(b))
	}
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
func (p *redis) onValue(t *title, from Side, text string) {
	separator, commands := ", ", from == Client || p.replica
	if commands {
		separator = " "
	}
	for i := len(p.open[from]) - 1; i >= 0; i-- {
		a := &p.open[from][i]
		a.text = join(a.text, separator, text)
		if a.missing--; a.missing > 0 {
			return
		}
		text, p.open[from] = a.text, p.open[from][:i]
		if a.push {
			t.say("(push) " + text)
			return
		}
		if !commands {
			text = "(" + text + ")"
		}
	}
	if commands {
		p.onCommand(t, text)
	} else {
		p.onReply(t, text)
	}
}

// password finds what follows AUTH, which HELLO may have too. The error about an unknown command quotes its arguments.
var password = regexp.MustCompile("(?i)\\b(AUTH['`]?),? .*")

func (p *redis) onCommand(t *title, text string) {
	upper := strings.ToUpper(text)
	name, _, _ := strings.Cut(upper, " ")
	setup := name == "HELLO" || name == "AUTH" || name == "PING" || name == "REPLCONF" ||
		strings.HasPrefix(upper, "CLIENT SET") || strings.HasPrefix(upper, "CLIENT MAINT_NOTIFICATIONS ")
	if !setup {
		p.working, p.replica = true, p.replica || name == "PSYNC" || name == "SYNC"
		t.say(text)
		return
	}
	t.aside(password.ReplaceAllString(text, "$1 …"))
	if !p.working {
		p.setups++
	}
}

// onReply shows an error during the setup, unless the client has only tried a feature of a later release.
func (p *redis) onReply(t *title, text string) {
	failed := strings.HasPrefix(text, "(error) ") && !strings.HasPrefix(strings.ToLower(text), "(error) err unknown")
	if strings.HasPrefix(strings.ToLower(text), "(error) err unknown command") {
		text = password.ReplaceAllString(text, "$1 …")
	}
	if text == "PONG" || p.setups > 0 && !failed {
		t.aside(text)
	} else {
		t.say(text)
	}
	p.setups = max(0, p.setups-1)
}

func (*redis) flush(*title) {}
