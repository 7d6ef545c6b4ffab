package traffic

import (
	"math"
	"strconv"
	"strings"

	"distsim/internal/guests"
)

// http1 decodes HTTP/1.0 and 1.1 (RFC 9112).
type http1 struct {
	halves   [2]http1Half
	open     []http1Request // those without a response
	switched bool           // to another protocol
	message  httpMessage
	from     Side // the sender of the message
}

type http1Request struct {
	method string
	*exchange
}

type http1Half struct {
	exchange *exchange // of the current message
	status   string    // of a response: its code

	expects   http1Line
	remaining int64 // bytes of the body that come before that line

	// What the head says about the body.
	length            int64
	chunked, bodiless bool
}

type http1Line int

const (
	startLine http1Line = iota
	headerLine
	chunkLine
	trailerLine
)

func beginsHTTP1(b []byte) bool {
	text, _ := line(b)
	_, _, ok := requestLine(text)
	return ok
}

func requestLine(text string) (method, target string, ok bool) {
	method, text, _ = strings.Cut(text, " ")
	target, version, _ := strings.Cut(text, " ")
	return method, target, version == "HTTP/1.1" || version == "HTTP/1.0"
}

func (p *http1) next(t *title, from Side, b []byte) int {
	p.from = from
	h := &p.halves[from]
	if h.remaining > 0 {
		n := min(h.remaining, int64(len(b)))
		h.remaining -= n
		p.message.write(b[:n])
		return int(n)
	}
	if p.switched && h.expects == startLine {
		return foreign
	}
	text, n := line(b)
	if n != incomplete && !p.onLine(t, from, text) {
		return foreign
	}
	return n
}

func (p *http1) onLine(t *title, from Side, text string) bool {
	h := &p.halves[from]
	switch {
	case text == "":
		h.onEmptyLine()
		return true
	case h.expects == chunkLine:
		return h.onChunk(text)
	case h.expects != startLine:
		name, value, ok := strings.Cut(text, ":")
		if value = strings.TrimSpace(value); ok {
			p.message.header(name, value)
			h.onHeader(name, value)
		}
		return ok
	}
	p.flush(t)
	*h = http1Half{expects: headerLine, exchange: &exchange{}}
	if from == Client {
		return p.onRequest(text)
	}
	return p.onResponse(t, text)
}

func (p *http1) onRequest(text string) bool {
	method, target, ok := requestLine(text)
	if !ok || len(p.open) == maxEntries {
		return false
	}
	p.open = append(p.open, http1Request{strings.Clone(cut(method, maxValue)), p.halves[Client].exchange})
	p.message.start = method + " " + hideInURL(target)
	return true
}

func (p *http1) onResponse(t *title, text string) bool {
	version, status, _ := strings.Cut(text, " ")
	code, _, _ := strings.Cut(status, " ")
	if !strings.HasPrefix(version, "HTTP/1.") || len(code) != 3 {
		return false
	}
	h, method := &p.halves[Server], ""
	h.status = strings.Clone(code)
	if !isInterim(code) && len(p.open) > 0 {
		method, h.exchange = p.open[0].method, p.open[0].exchange
		p.open = p.open[1:]
	}
	p.switched = code == "101" || method == "CONNECT" && code[0] == '2'
	h.bodiless = p.switched || method == "HEAD" || code[0] == '1' || code == "204" || code == "304"
	h.length = math.MaxInt64 // until the connection is closed
	if code == "100" {
		t.chore("HTTP", "100 Continue")
		t.push(part{Text: "HTTP 100 Continue", Housekeeping: true})
	} else {
		p.message.start = strings.TrimSpace(status)
	}
	return true
}

func (h *http1Half) onHeader(name, value string) {
	switch strings.ToLower(name) {
	case "content-length":
		h.length, _ = strconv.ParseInt(value, 10, 64)
	case "transfer-encoding":
		h.chunked = strings.HasSuffix(strings.ToLower(value), "chunked")
	}
}

func (h *http1Half) onEmptyLine() {
	switch {
	case h.expects == trailerLine || h.bodiless:
		h.expects = startLine
	case h.expects != headerLine:
	case h.chunked:
		h.expects = chunkLine
	default:
		h.expects, h.remaining = startLine, h.length
	}
}

func (h *http1Half) onChunk(text string) bool {
	text, _, _ = strings.Cut(text, ";")
	size, err := strconv.ParseUint(strings.TrimSpace(text), 16, 63)
	if h.remaining = int64(size); size == 0 {
		h.expects = trailerLine
	}
	return err == nil
}

func (p *http1) flush(t *title) {
	text, h := p.message.text(p.from), &p.halves[p.from]
	p.message = httpMessage{}
	t.say(text)
	switch {
	case text == "":
	case p.from == Client:
		t.request(h.exchange, part{Text: text})
	default:
		t.reply(h.exchange, part{Text: text, Failed: isRefusal(h.status), Housekeeping: isInterim(h.status)})
	}
}

func (*http1) name() guests.Protocol { return guests.HTTP1 }
