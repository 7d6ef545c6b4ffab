package traffic

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"distsim/internal/dev/testlevel"
)

func sized(n int) string { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }

func pg(kind, body string) string { return kind + sized(4+len(body)) + body }

func frame(kind string, flags byte, id int, body string) string {
	return sized(len(body))[1:] + string([]byte{byte(slices.Index(frameTypes, kind)), flags}) + sized(id) + body
}

// bus is a message of Redis's cluster bus in epoch 7.
func bus(kind byte, body string) string {
	head := "RCmb" + sized(2256+len(body)) + "\x00\x01\x18\xeb\x00" + string(kind) + "\x00\x00" + sized(0) + sized(7)
	return head + strings.Repeat("\x00", 2256-len(head)) + body
}

func field(name, value string) string {
	return fmt.Sprintf("\x00%c%s%c%s", len(name), name, len(value), value)
}

const (
	clientHello = "\x16\x03\x01\x00\xf0\x01\x00\x00\xec\x03\x03 random"
	getKey      = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"
	getRoot     = "GET / HTTP/1.1\r\n\r\n"
)

var (
	startup = pg("", "\x00\x03\x00\x00user\x00shop\x00\x00")
	isGRPC  = field("content-type", "application/grpc")
	call    = "\x83" + field(":path", "/shop.Payments/Charge") + isGRPC
	long    = strings.Repeat("x", maxMessage)
)

// conversations have what the captures lack.
var conversations = map[string][]segment{
	"text": {
		{Server, "220 größer\r\n\r\nnext\tline\n", "220 größer; next⇥line"},
		{Client, "[INFO]\n", "'[INFO]'"},
		{Client, "\x1b[2Jclear\u202ec1.3\x00ab", `0x1b "[2Jclear" 0xe280ae "c1.3" 0x006162`},
		{Client, "\x00\x01", "0x0001"},
		{Client, strings.Repeat("\x00", shortBinary+1), ""},
		{Client, strings.Repeat("\x00", shortBinary) + "c1.3", `"c1.3"`},
		{Client, long[:maxTitle-5] + " c1.30", long[:maxTitle-5] + "…"},
	},
	"Redis's cluster bus": {
		{Client, bus(0, "gossip")[:1000], "[part of a message]"},
		{Client, bus(0, "gossip")[1000:], "[cluster bus PING]"},
		{Server, bus(1, "gossip") + bus(3, strings.Repeat("e8d0", 10)), "[cluster bus FAIL of node e8d0e8d0]"},
		{Client, bus(5, "") + bus(4, "news"), "cluster bus FAILOVER_AUTH_REQUEST in epoch 7; cluster bus PUBLISH news"},
		{Client, bus(8, "") + bus(99, ""), "[cluster bus MFSTART; cluster bus message of type 99]"},
		{Client, "RCmb" + sized(20) + "\x00\x01\x00\x00\x80\x04\x00\x00news", "cluster bus PUBLISH news"},
	},
	"TLS after text": {{Server, "INFO {}\r\n", "INFO {}"}, {Client, clientHello, "TLS"}, {Server, "any bytes", "TLS"}},
	"HTTP pipeline": {
		{Client, "HEAD /a HTTP/1.1\r\n\r\n" + getRoot, "HEAD /a; GET /"},
		{Server, "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.0 200 OK\r\n\r\nuntil", "200 OK; 200 OK until"},
		{Server, "the end", "… the end"},
	},
	"HTTP with a long body": {
		{Client, "PUT / HTTP/1.1\r\nX-Id: c1.3\r\nContent-Length: 65537\r\n\r\n" + long, "PUT / " + long[:278] + "… [X-Id: c1.3]"},
		{Client, "y" + getRoot, "… y; GET /"},
	},
	"HTTP upgrade": {
		{Client, getRoot, "GET /"},
		{Server, "HTTP/1.1 101 Switching Protocols\r\n\r\n\x81\x04c1.3", `101 Switching Protocols; 0x8104 "c1.3"`},
		{Client, "\x81\x04c1.4", `0x8104 "c1.4"`},
	},
	"HTTP recovers": {{Client, getRoot + "nonsense\n", "GET /; nonsense"}, {Client, getRoot, "GET /"}},
	"PostgreSQL with TLS": {
		{Client, pg("", sized(sslRequest)), "[PostgreSQL encryption request]"},
		{Server, "S", "[PostgreSQL encryption accepted]"},
		{Client, clientHello, "TLS"},
	},
	"PostgreSQL without TLS": {
		{Client, pg("", sized(sslRequest)), "[PostgreSQL encryption request]"},
		{Server, "N", "[PostgreSQL encryption refused]"},
		{Client, startup + pg("p", "secret\x00"), "[PostgreSQL startup user=shop, authentication]"},
		{Client, pg("Q", "BEGIN\x00")[:7], "[part of a message]"},
		{Client, "GIN\x00", "BEGIN"},
	},
	"Redis refuses the setup": {
		{Client, "*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n", "[AUTH …]"},
		{Server, "-WRONGPASS invalid\r\n", "(error) WRONGPASS invalid"},
	},
	"Redis quotes a password": {
		{Client, "*5\r\n$5\r\nHELLO\r\n$1\r\n3\r\n$4\r\nauth\r\n$2\r\nme\r\n$6\r\nsecret\r\n", "[HELLO 3 auth …]"},
		{Server, "-ERR unknown command `HELLO`, with args beginning with: `3`, `auth`, `me`, `secret`, \r\n",
			"[(error) ERR unknown command `HELLO`, with args beginning with: `3`, `auth` …]"},
		{Client, getKey, "GET k"},
		{Server, "-ERR AUTH is required\r\n", "(error) ERR AUTH is required"},
	},
	"Redis with inline commands": {
		{Client, "PING\r\n", "PING"},
		{Server, "+PONG\r\n", "+PONG"},
		{Client, getKey + "PING\r\nGET j\r\n", "GET k; PING; GET j"},
		{Server, "$4\r\nPONG\r\n+PONG\r\n$-1\r\n", `"PONG"; PONG; (nil)`},
	},
	"Redis with attributes": {
		{Client, getKey + getKey, "GET k; GET k"},
		{Server, "*2\r\n|1\r\n+ttl\r\n:3\r\n:1\r\n:2\r\n|0\r\n*1\r\n:4\r\n", "(1 [ttl, 3], 2); (4)"},
	},
	"Redis pushes": {
		{Client, "*5\r\n$5\r\nHELLO\r\n$1\r\n3\r\n$4\r\nauth\r\n$2\r\nme\r\n$6\r\nsecret\r\n", "[HELLO 3 auth …]"},
		{Server, ">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n", `(push) "invalidate", ("k")`},
		{Server, "+OK\r\n", "[OK]"},
	},
	"Redis with a long value": {
		{Client, getKey + getKey, "GET k; GET k"},
		{Server, "$65538\r\n" + long, `"` + long[:maxValue] + `…"`},
		{Server, "xx\r\n$-1\r\n", "(nil)"},
	},
	"gRPC": {
		{Server, frame("SETTINGS", 0, 0, ""), "[HTTP/2 SETTINGS]"},
		{Client, preface + frame("PING", 0, 0, "12345678"), "[HTTP/2 preface, PING]"},
		{Client, frame("HEADERS", flagPadded|flagPriority, 1, "\x0212345"+call[:9]+"..") + frame("CONTINUATION", flagEndHeaders, 1, call[9:]), "gRPC /shop.Payments/Charge"},
		{Client, frame("DATA", 0, 1, "\x00"+sized(8)+"\x0a\x04c1.3\x30\x31"), `gRPC /shop.Payments/Charge $1="c1.3" $6=49`},
		{Server, frame("HEADERS", flagEndHeaders, 1, "\x88"+isGRPC+field("grpc-status", "14")+field("grpc-message", "100%25%0Abusy")), "gRPC status Unavailable: 100% busy"},
		{Client, frame("RST_STREAM", 0, 1, sized(8)), "RST_STREAM CANCEL /shop.Payments/Charge"},
		{Server, frame("GOAWAY", 0, 0, sized(1)+sized(11)+"too_many_pings"), "GOAWAY ENHANCE_YOUR_CALM: too_many_pings"},
	},
}

func TestConversations(t *testing.T) {
	for name, segments := range conversations {
		var c Conn
		for i, s := range segments {
			if got := c.Decode(s.from, []byte(s.data)).Title; got != s.title {
				t.Errorf("%s, segment %d: got %q, want %q", name, i+1, got, s.title)
			}
		}
	}
}

// Linking the decoders into a guest would change its runs.
func TestCompressedHeadersAreMasked(t *testing.T) {
	c := Conn{Mask: strings.NewReplacer("hush", "<TOKEN>").Replace}
	request := frame("HEADERS", 5, 1, field(":method", "GET")+field(":path", "/bot/hush"))
	if got := c.Decode(Client, []byte("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"+request)).Title; !strings.Contains(got, "GET /bot/<TOKEN>") {
		t.Errorf("the title is %q", got)
	}
}

func TestGuestsLinkNoDecoder(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "-tags=distsim_guest", "distsim/sim/guest").CombinedOutput()
	if err != nil || bytes.Contains(out, []byte("internal/traffic")) {
		t.Errorf("the packages of a guest, error %v:\n%s", err, out)
	}
}

func liveHeap() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// Each client repeats a piece for 2 MB, with a new number in place of ####, and gets no answer.
func TestMemoryIsBounded(t *testing.T) {
	testlevel.Costly(t)
	for name, x := range map[string]struct{ opening, piece string }{
		"unknown":    {"", long[:100]},
		"line":       {getRoot, long[:100]},
		"requests":   {"", getRoot},
		"nesting":    {getKey, "*9\r\n*9\r\n*9\r\n*9\r\n"},
		"array":      {getKey + "*99999999\r\n", getKey},
		"statement":  {startup + "Q" + sized(1<<29), long[:100]},
		"statements": {startup, pg("P", "####\x00SELECT 1\x00\x00\x00") + pg("B", "####\x00####\x00") + pg("E", "####\x00")},
		"streams":    {preface, frame("HEADERS", flagEndHeaders, 0x23232323, call)},
	} {
		c, before := new(Conn), liveHeap()
		c.Decode(Client, []byte(x.opening))
		for i := range 2 << 20 / len(x.piece) {
			c.Decode(Client, []byte(strings.ReplaceAll(x.piece, "####", fmt.Sprintf("%04x", uint16(i)))))
		}
		if kept := liveHeap() - before; kept > 1<<20 {
			t.Errorf("%s: the connection keeps %d bytes", name, kept)
		}
		runtime.KeepAlive(c)
	}
}

// FuzzTitle takes segments with a separator. The first byte of each picks its side.
func FuzzTitle(f *testing.F) {
	const separator = "\xfe\xfd"
	add := func(segments []segment) {
		var b []byte
		for _, s := range segments {
			b = fmt.Appendf(b, "%c%.2000s%s", rune(s.from), s.data, separator)
		}
		f.Add(b)
	}
	for _, c := range captures(f) {
		add(c.segments)
	}
	for _, segments := range conversations {
		add(segments)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var c Conn
		before := bytes.Clone(b)
		for s := range bytes.SplitSeq(b, []byte(separator)) {
			if len(s) == 0 {
				continue
			}
			got := c.Decode(Side(s[0]&1), s[1:]).Title
			if len(got) > maxTitle+len("'…'") || !utf8.ValidString(got) || strings.ContainsFunc(got, func(r rune) bool { return !unicode.IsPrint(r) }) {
				t.Fatalf("the title %q is not one short printable line", got)
			}
		}
		if !bytes.Equal(b, before) {
			t.Error("the payload has changed")
		}
	})
}
