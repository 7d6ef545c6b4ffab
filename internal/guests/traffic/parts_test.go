package traffic

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/internal/guests"
)

// facts has a line for each part, with its text unless that is the title, and one for a session that holds something.
func facts(p guests.Payload) (lines []string) {
	for _, x := range p.Parts {
		line := map[guests.Role]string{guests.Request: "request", guests.Reply: "reply", guests.Push: "push"}[x.Role]
		if x.Number != 0 {
			line += fmt.Sprint(" ", x.Number)
		}
		for i, set := range []bool{x.Housekeeping, x.Continues, x.Failed, x.Cancels} {
			if set {
				line += ", " + []string{"housekeeping", "continues", "failed", "cancels"}[i]
			}
		}
		if x.Text != p.Title && "["+x.Text+"]" != p.Title {
			line += ": " + x.Text
		}
		lines = append(lines, line)
	}
	if s := p.Session; s != nil && (s.Transaction != 0 || s.Locks != nil) {
		lines = append(lines, fmt.Sprintf("%+v", *s))
	}
	if p.Untracked {
		lines = append(lines, "untracked")
	}
	return lines
}

func little(n int) string { return string(binary.LittleEndian.AppendUint32(nil, uint32(n))) }

// opMessage is an OP_MSG whose document has one field with a number.
func opMessage(id, answers, flags int, name string, value int) string {
	fields := "\x10" + name + "\x00" + little(value)
	return opDocument(id, answers, flags, fields)
}

func opDocument(id, answers, flags int, fields string) string {
	body := little(flags) + "\x00" + little(len(fields)+5) + fields + "\x00"
	return little(mongoHeader+len(body)) + little(id) + little(answers) + little(opMsg) + body
}

func TestParts(t *testing.T) {
	const moreToCome, whole = 2, flagEndHeaders | flagEndStream
	get := func(id int) string { return frame("HEADERS", whole, id, "\x82\x84") }
	for name, segments := range map[string][]struct {
		from       Side
		data, want string
	}{
		"HTTP/1": {
			{Client, getRoot + "PUT /a HTTP/1.1\r\nContent-Length: 2\r\n\r\nx", "HTTP/1: request 1: GET /; request 2: PUT /a x"},
			{Server, "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 503 Busy\r\nContent-Length: 1\r\n\r\n", "HTTP/1: push, housekeeping: 103 Early Hints; reply 1, failed: 503 Busy"},
			{Client, "y", "HTTP/1: request 2, continues"},
			{Server, "zHTTP/1.1 204 No Content\r\n\r\n", "HTTP/1: reply 1, continues, failed: … z; reply 2: 204 No Content"},
			{Server, "HTTP/1.1 408 Timeout\r\n\r\n", "HTTP/1: push"},
		},
		"a tunnel": {
			{Client, getRoot, "HTTP/1: request 1"},
			{Server, "HTTP/1.1 101 Switching Protocols\r\n\r\n", "HTTP/1: reply 1"},
			{Server, "\x81\x04c1.3", ": "},
			{Client, getKey, "Redis: request 2"},
		},
		"TLS": {
			{Client, pg("", sized(sslRequest)), "PostgreSQL: request 1, housekeeping"},
			{Server, "S", "PostgreSQL: reply 1, housekeeping"},
			{Client, clientHello, "TLS: "},
		},
		"foreign bytes before a reply": {
			{Client, getRoot, "HTTP/1: request 1"},
			{Client, "nonsense\n", ": untracked"},
			{Client, getRoot, "HTTP/1: untracked"},
		},
		"an inline command before Redis is recognized": {{Client, "PING\r\n", ": "}, {Client, getKey, "Redis: untracked"}},
		"HTTP/2": {
			{Client, preface + get(1) + get(3) + get(5) + get(7), "HTTP/2: request 1: GET /; request 2: GET /; request 3: GET /; request 4: GET /"},
			{Server, frame("SETTINGS", 0, 0, ""), "HTTP/2: "},
			{Server, frame("HEADERS", whole, 3, "\x8d") + frame("HEADERS", flagEndHeaders, 1, "\x88"), "HTTP/2: reply 2, failed: 404; reply 1: 200 OK"},
			{Server, frame("DATA", flagEndStream, 1, "x") + frame("RST_STREAM", 0, 1, sized(0)), "HTTP/2: reply 1, continues"},
			{Server, frame("RST_STREAM", 0, 5, sized(7)), "HTTP/2: reply 3, failed"},
			{Client, frame("RST_STREAM", 0, 7, sized(8)), "HTTP/2: request 4, continues, cancels"},
		},
		"MongoDB": {
			{Client, opMessage(7, 0, 0, "find", 1) + opMessage(8, 0, moreToCome, "insert", 1), "MongoDB: request 1: {find: 1}; push: {insert: 1}"},
			{Client, opMessage(9, 0, 0, "hello", 1), "MongoDB: request 2, housekeeping"},
			{Server, opMessage(50, 9, moreToCome, "ok", 1), "MongoDB: reply 2, housekeeping"},
			{Server, opMessage(51, 7, 0, "ok", 0), "MongoDB: reply 1, failed"},
			{Server, opMessage(52, 50, 0, "ok", 1), "MongoDB: reply 2, housekeeping, continues"},
		},
	} {
		var c Conn
		for i, s := range segments {
			p := c.Decode(s.from, []byte(s.data))
			if got := string(p.Protocol) + ": " + strings.Join(facts(p), "; "); got != s.want {
				t.Errorf("%s, segment %d: got %q, want %q", name, i+1, got, s.want)
			}
		}
	}
}

func TestHousekeepingAndFragments(t *testing.T) {
	var c Conn
	ping := resp([]string{"PING"})
	for _, s := range []struct {
		data                   string
		housekeeping, fragment bool
	}{{ping, true, false}, {getKey[:9], false, true}, {getKey[9:] + ping, false, false}} {
		if p := c.Decode(Client, []byte(s.data)); p.Housekeeping != s.housekeeping || p.Fragment != s.fragment {
			t.Errorf("%q: got %+v, want housekeeping %t and fragment %t", s.data, p, s.housekeeping, s.fragment)
		}
	}
}

// partsOf sends some bytes in segments that end within messages.
func partsOf(c *Conn, from Side, data string) (parts []part) {
	for piece := range slices.Chunk([]byte(data), 1001) {
		parts = append(parts, c.Decode(from, piece).Parts...)
	}
	return parts
}

func TestLongPipelinesArePaired(t *testing.T) {
	const n = 2 * maxEntries
	for name, x := range map[string]struct {
		opening, ready, request, reply string // #### is a number
		asked, answered                string
	}{
		"Redis": {getKey, "+OK\r\n", resp([]string{"GET", "####"}), "$4\r\n####\r\n", "GET ####", `"####"`},
		"PostgreSQL": {
			startup, pg("Z", "I"), pg("P", "\x00DELETE ####\x00\x00\x00") + pg("B", "\x00\x00") + pg("E", "\x00"),
			pg("1", "") + pg("2", "") + pg("C", "DELETE ####\x00"), "DELETE ####", "DELETE ####",
		},
	} {
		numbered := func(text string, i int) string { return strings.ReplaceAll(text, "####", fmt.Sprintf("%04d", i)) }
		var requests, replies strings.Builder
		var want [2][]part
		for i := 2; i < n; i++ {
			requests.WriteString(numbered(x.request, i))
			replies.WriteString(numbered(x.reply, i))
			want[Client] = append(want[Client], part{Role: guests.Request, Number: i, Text: numbered(x.asked, i)})
			want[Server] = append(want[Server], part{Role: guests.Reply, Number: i, Text: numbered(x.answered, i)})
		}
		var c Conn
		c.Decode(Client, []byte(x.opening))
		c.Decode(Server, []byte(x.ready))
		for from, data := range []string{requests.String(), replies.String()} {
			if got := partsOf(&c, Side(from), data); !slices.Equal(got, want[from]) {
				t.Errorf("%s, side %d: got %d parts from %+v on, want %d from %+v on", name, from, len(got), got[:min(1, len(got))], len(want[from]), want[from][0])
			}
		}
	}
}

func TestTooManyOpenRequestsEndTheParts(t *testing.T) {
	for name, data := range map[string]string{
		"Redis":      strings.Repeat(getKey+resp([]string{"PING"}), maxEntries),
		"PostgreSQL": startup + strings.Repeat(pg("S", ""), maxSteps),
	} {
		var c Conn
		if p := c.Decode(Client, []byte(data)); !p.Untracked || p.Parts != nil {
			t.Errorf("%s: untracked is %t, with %d parts", name, p.Untracked, len(p.Parts))
		}
	}
}

func TestARequestNamesTheLockThatItAsksFor(t *testing.T) {
	for statement, want := range map[string]guests.Lock{
		"SELECT pg_advisory_lock(7,2)":           {Key: "7, 2"},
		"SELECT pg_advisory_xact_lock_shared(1)": {Key: "1", Shared: true},
		"SELECT pg_advisory_unlock(1)":           {},
	} {
		const startup = "\x00\x03\x00\x00user\x00app\x00\x00"
		var c Conn
		c.Decode(Client, []byte(sized(4+len(startup))+startup))
		if got := partsOf(&c, Client, pg("Q", statement+"\x00")); len(got) != 1 || got[0].Lock != want {
			t.Errorf("%s: got %+v, want the lock %+v", statement, got, want)
		}
	}
}
