package traffic

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// awkward are pieces that titles also use, or that have no glyph.
var awkward = []string{
	"a", "b", "1", " ", " ", "\n", "\r", "\t", `"`, "'", `\`, ";", ",", "(", ")", "[", "⏎", "␣", "\x00", "\xff", "NULL", "(nil)", "PONG", "OK", "0x00",
}

// randomValues is a list of one to three short ones.
func randomValues(r *rand.Rand) (values []string) {
	for range 1 + r.IntN(3) {
		value := ""
		for range r.IntN(4) {
			value += awkward[r.IntN(len(awkward))]
		}
		values = append(values, value)
	}
	return values
}

func resp(values []string) string {
	text := fmt.Sprintf("*%d\r\n", len(values))
	for _, v := range values {
		text += fmt.Sprintf("$%d\r\n%s\r\n", len(v), v)
	}
	return text
}

func pgValues(values []string) string {
	text := sized(len(values))[2:]
	for _, v := range values {
		text += sized(len(v)) + v
	}
	return text
}

func grpcMessage(values []string) string {
	text := ""
	for _, v := range values {
		text += fmt.Sprintf("\x0a%c%s", len(v), v)
	}
	return frame("HEADERS", flagEndHeaders, 1, call) + frame("DATA", 0, 1, "\x00"+sized(len(text))+text)
}

func sqlStrings(values []string) string {
	var literals []string
	for _, v := range values {
		v = strings.NewReplacer("'", "''", "\x00", "--", "\xff", "$$").Replace(v)
		literals = append(literals, "'"+v+"'")
	}
	return pg("Q", "SELECT "+strings.Join(literals, ", ")+"\x00")
}

// Each payload carries its values unambiguously, so different payloads have different meanings.
func TestShortPayloadsNeverReadTheSame(t *testing.T) {
	testlevel.Costly(t)
	for name, x := range map[string]struct {
		opening string
		from    Side
		payload func(values []string) string
	}{
		"Redis command":  {getKey, Client, func(v []string) string { return resp(append([]string{"MSET"}, v...)) }},
		"Redis reply":    {getKey, Server, resp},
		"SQL":            {startup, Client, sqlStrings},
		"SQL parameters": {startup, Client, func(v []string) string { return pg("B", "\x00\x00\x00\x00"+pgValues(v)+"\x00\x00") + pg("E", "\x00") }},
		"SQL row":        {startup, Server, func(v []string) string { return pg("D", pgValues(v)) }},
		"gRPC":           {preface, Client, grpcMessage},
		"binary":         {"", Client, func(v []string) string { return "\x01" + strings.Join(v, "") }},
		"lines": {"", Client, func(v []string) string {
			return "x" + strings.NewReplacer("\n", "x\nx").Replace(v[0]+v[len(v)-1]) + "x\n"
		}},
		"body of a reply": {getRoot, Server, func(v []string) string { return "HTTP/1.1 200 OK\r\n\r\nx" + strings.Join(v, "") + "x" }},
	} {
		r, payloads := rand.New(rand.NewPCG(1, 2)), map[string]string{}
		for range 5000 {
			var c Conn
			c.Decode(Client, []byte(x.opening))
			payload := x.payload(randomValues(r))
			if name == "binary" && len(payload) > shortBinary {
				continue
			}
			title := c.Decode(x.from, []byte(payload)).Title
			if other, seen := payloads[title]; seen && other != payload {
				t.Errorf("%s: both %q and %q read %s", name, other, payload, title)
				break
			}
			payloads[title] = payload
		}
	}
}

func TestRedisRepliesOfDifferentTypes(t *testing.T) {
	var c Conn
	c.Decode(Client, []byte(getKey))
	got := c.Decode(Server, []byte("+OK\r\n$2\r\nOK\r\n:1\r\n$1\r\n1\r\n$-1\r\n$5\r\n(nil)\r\n*0\r\n$0\r\n\r\n")).Title
	if want := `OK; "OK"; 1; "1"; (nil); "(nil)"; (empty); ""`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestSQL(t *testing.T) {
	for text, want := range map[string]string{
		"DELETE FROM t -- only the old row\nWHERE id = 1;": "DELETE FROM t WHERE id = 1",
		"-- name: Get\nSELECT\n\t'a  b\n-- c\nd'":          "SELECT 'a␣␣b⏎-- c⏎d'",
		`SELECT E'\'  --', "a  --b"  /* it's  -- */ , 2`:   `SELECT E'\'␣␣--', "a␣␣--b" /* it's -- */ , 2`,
		"SELECT $x$ $$\n--$x$,  $1, a$b$ -- c":             "SELECT $x$ $$⏎--$x$, $1, a$b$",
		"SELECT /* open -- c\n1":                           "SELECT /* open -- c 1",
		"SELECT /* a /* b */ -- c */ WHERE false":          "SELECT /* a /* b */ -- c */ WHERE false",
		"SELECT 'open  ":                                   "SELECT 'open␣␣",
	} {
		if got := sql(text); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
