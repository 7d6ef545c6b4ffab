package traffic

import (
	"bytes"
	"cmp"
	"maps"
	"net/url"
	"strconv"
	"strings"

	"golang.org/x/net/http2/hpack"

	"distsim/internal/guests"
)

const (
	preface     = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	frameHeader = 9
)

const (
	flagEndStream  = 0x1
	flagEndHeaders = 0x4
	flagPadded     = 0x8
	flagPriority   = 0x20
)

var (
	frameTypes  = []string{"DATA", "HEADERS", "PRIORITY", "RST_STREAM", "SETTINGS", "PUSH_PROMISE", "PING", "GOAWAY", "WINDOW_UPDATE", "CONTINUATION"}
	http2Errors = []string{"NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED",
		"FRAME_SIZE_ERROR", "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM"}
)

func nameOf(names []string, code uint64) string {
	if code < uint64(len(names)) {
		return names[code]
	}
	return strconv.FormatUint(code, 10)
}

// http2 decodes HTTP/2 (RFC 9113) and gRPC.
type http2 struct {
	greeted  bool // the preface is read
	decoders [2]*hpack.Decoder
	streams  map[uint64]*stream
	messages []*http2Message     // of this segment
	mask     func(string) string // may be nil
}

type stream struct {
	exchange
	path   string
	grpc   bool
	asks   bool // the client has opened it
	failed bool // its response has an error status
	reset  bool
}

// An http2Message is what one segment has of a stream.
type http2Message struct {
	httpMessage
	*stream
	id             uint64
	from           Side
	method, status string
	code, reason   string // of gRPC's status
}

func newHTTP2(mask func(string) string) *http2 {
	const initialTable = 4096
	p := &http2{streams: map[uint64]*stream{}, mask: mask}
	for i := range p.decoders {
		p.decoders[i] = hpack.NewDecoder(initialTable, nil)
		p.decoders[i].SetAllowedMaxDynamicTableSize(maxMessage)
		p.decoders[i].SetMaxStringLength(maxMessage)
	}
	return p
}

// beginsHTTP2 also recognizes the SETTINGS of a server, which need not wait for the preface.
func beginsHTTP2(from Side, b []byte) bool {
	if from == Client {
		return bytes.HasPrefix(b, []byte(preface))
	}
	return len(b) >= frameHeader && string(b[:2]) == "\x00\x00" && b[2]%6 == 0 && string(b[3:frameHeader]) == "\x04\x00\x00\x00\x00\x00"
}

func (p *http2) next(t *title, from Side, b []byte) int {
	if from == Client && !p.greeted {
		return p.onPreface(t, b)
	}
	r := reader(b)
	size, kind, flags, id := frameHeader+int(r.uint(3)), r.uint(1), r.uint(1), r.uint(4)
	frame, ok := arrived(b, size)
	switch {
	case !ok:
		return incomplete
	case kind >= uint64(len(frameTypes)):
		t.chore("HTTP/2", "extension")
	case !p.onFrame(t, from, frameTypes[kind], flags, id, frame[frameHeader:]):
		return foreign
	}
	return size
}

func (p *http2) onPreface(t *title, b []byte) int {
	b, p.greeted = arrived(b, len(preface))
	switch {
	case !strings.HasPrefix(preface, string(b)):
		return foreign
	case !p.greeted:
		return incomplete
	}
	t.chore("HTTP/2", "preface")
	return len(b)
}

func (p *http2) onFrame(t *title, from Side, kind string, flags, id uint64, r reader) (ok bool) {
	t.chore("HTTP/2", kind)
	if flags&flagPadded != 0 {
		padding := int(r.uint(1))
		r = r.take(len(r) - padding)
	}
	switch kind {
	case "DATA":
		p.message(t, from, id, flags).write(r)
	case "PUSH_PROMISE":
		promised := r.uint(4)
		return p.onHeaders(p.message(t, from, promised, 0), flags, r)
	case "HEADERS", "CONTINUATION":
		if flags&flagPriority != 0 {
			r.take(5)
		}
		return p.onHeaders(p.message(t, from, id, flags), flags, r)
	case "RST_STREAM":
		if s := p.streams[id]; s != nil {
			p.onReset(t, from, s, r.uint(4))
		}
	case "GOAWAY":
		if _, code := r.take(4), r.uint(4); code != 0 {
			p.flush(t)
			t.say(join("GOAWAY "+nameOf(http2Errors, code), ": ", content(r, maxValue)))
		}
	}
	return true
}

func (p *http2) onReset(t *title, from Side, s *stream, code uint64) {
	p.flush(t)
	s.reset = true
	text := join("RST_STREAM "+nameOf(http2Errors, code), " ", s.path)
	if code != 0 {
		t.say(text)
	}
	switch {
	case s.number == 0:
	case from == Client:
		t.request(&s.exchange, part{Text: text, Cancels: true})
	default:
		t.reply(&s.exchange, part{Text: text, Failed: true})
	}
}

// open adds a stream. Those that were reset stay as long as there is room, for the frames that were under way.
func (p *http2) open(t *title, id uint64) {
	if len(p.streams) == maxEntries {
		p.flush(t)
		maps.DeleteFunc(p.streams, func(_ uint64, s *stream) bool { return s.reset || !s.asks })
	}
	t.untracked = t.untracked || len(p.streams) == maxEntries
	remember(p.streams, id, &stream{})
}

// message returns the one that a frame adds to. A stream is forgotten with the end of its response.
func (p *http2) message(t *title, from Side, id, flags uint64) *http2Message {
	if from == Server && flags&flagEndStream != 0 {
		defer delete(p.streams, id)
	}
	for _, m := range p.messages {
		if m.id == id {
			return m
		}
	}
	if len(p.messages) == maxEntries {
		p.flush(t)
	}
	if p.streams[id] == nil {
		p.open(t, id)
	}
	m := &http2Message{stream: p.streams[id], id: id, from: from}
	p.messages = append(p.messages, m)
	return m
}

func (p *http2) onHeaders(m *http2Message, flags uint64, block []byte) (ok bool) {
	d := p.decoders[m.from]
	d.SetEmitFunc(func(f hpack.HeaderField) {
		if p.mask != nil {
			f.Value = p.mask(f.Value)
		}
		m.onField(f)
	})
	_, err := d.Write(block)
	return err == nil && (flags&flagEndHeaders == 0 || d.Close() == nil)
}

func (m *http2Message) onField(f hpack.HeaderField) {
	switch value := cut(f.Value, maxTitle); f.Name {
	case ":authority", ":scheme":
	case ":method":
		m.method = value
		m.asks = m.from == Client
	case ":path":
		m.path = cut(hideInURL(f.Value), maxTitle)
	case ":status":
		m.status = value
		m.failed = isRefusal(value)
	case "content-type":
		m.grpc = strings.HasPrefix(value, "application/grpc")
	case "grpc-status":
		m.code = grpcCode(value)
		m.failed = m.failed || m.code != "OK"
	case "grpc-message":
		if text, err := url.PathUnescape(value); err == nil {
			value = text
		}
		m.reason = hideInURL(value)
	default:
		m.header(cut(f.Name, maxValue), f.Value)
	}
}

func (m *http2Message) String() string {
	switch {
	case m.grpc:
		return m.asGRPC()
	case m.method != "":
		m.start = m.method + " " + m.path
	case m.status == "200":
		m.start = "200 OK"
	case m.status != "100":
		m.start = m.status
	}
	return m.text(m.from)
}

func (p *http2) flush(t *title) {
	for _, m := range p.messages {
		m.addTo(t)
	}
	p.messages = nil
}

func (m *http2Message) addTo(t *title) {
	text := m.String()
	t.say(text)
	switch {
	case isInterim(m.status):
		t.push(part{Text: cmp.Or(text, m.status), Housekeeping: true})
	case text == "":
	case m.from == Server:
		t.reply(&m.exchange, part{Text: text, Failed: m.failed})
	case m.asks:
		t.request(&m.exchange, part{Text: text})
	default: // the response has ended
		t.push(part{Text: text})
	}
}

func (*http2) name() guests.Protocol { return guests.HTTP2 }
