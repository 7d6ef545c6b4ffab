package traffic

import (
	"fmt"
	"strings"
	"testing"
)

// Every password in the captures has this word.
const testPassword = "hunter"

func TestCapturesShowNoPassword(t *testing.T) {
	sent := 0
	for _, x := range captures(t) {
		var c Conn
		for i, s := range x.segments {
			sent += strings.Count(s.data, testPassword)
			p := c.Decode(s.from, []byte(s.data))
			if shown := fmt.Sprint(p.Title, p.Parts); strings.Contains(shown, testPassword) {
				t.Errorf("%s, segment %d shows a password: %s", x.file, i+1, shown)
			}
		}
	}
	if sent == 0 {
		t.Error("no capture has a password")
	}
}

func TestPasswordsAreHidden(t *testing.T) {
	command := func(text string) string { return resp(strings.Fields(text)) }
	text := func(name, value string) string { return "\x02" + name + "\x00" + little(len(value)+1) + value + "\x00" }
	for _, x := range []struct {
		opening    string
		from       Side
		data, want string
	}{
		{"", Client, "AUTH me hunter2\r\nPING\r\n", "AUTH …; PING"},
		{"", Client, "AUTH hunter2\n", "AUTH …"},
		{"", Client, command("SENTINEL SET main auth-pass hunter2 quorum 2"), "SENTINEL SET main auth-pass … quorum 2"},
		{"", Client, command("HSET auth requirepass >x"), "HSET auth requirepass >x"},
		{getKey, Server, "-ERR unknown command 'CONFIG', with args beginning with: 'SET' 'masterauth' 'hunter2' \r\n",
			"(error) ERR unknown command 'CONFIG', with args beginning with: 'SET' 'masterauth' …"},
		{getKey, Server, "-ERR Invalid argument 'hunter2' for CONFIG SET 'requirepass'\r\n", "(error) ERR Invalid argument … for CONFIG SET 'requirepass'"},
		{getKey, Server, "+1.5 [0 10.0.0.1:5] \"auth\" \"hunter2\"\r\n", `1.5 [0 10.0.0.1:5] "auth" …`},
		{"", Client, "GET http://me:hunter2@shop/?token=5&password=hunter2&n=1 HTTP/1.1\r\nReferer: http://hunter2@a/\r\n\r\n",
			"GET http://…@shop/?token=5&password=…&n=1 [Referer: http://…@a/]"},
		{"", Client, "GET / HTTP/1.1\r\nX-Api-Key: hunter2\r\nX-Shop: hunter2-live\r\nX-Session-Id: hunter2\r\nX-Term: 17\r\n\r\n",
			"GET / [X-Api-Key: …, X-Shop: …, X-Session-Id: …, X-Term: 17]"},
		{"", Client, "GET / HTTP/1.1\r\nIdempotency-Key: order-c1.3\r\nX-Request-Id: order-c1.3\r\n\r\n",
			"GET / [Idempotency-Key: order-c1.3, X-Request-Id: order-c1.3]"},
		{"", Client, "GET /?key=order-c1.3&private_token=hunter2-live&X-Amz-Signature=hunter2-live HTTP/1.1\r\n\r\n",
			"GET /?key=order-c1.3&private_token=…&X-Amz-Signature=…"},
		{getRoot, Server, "HTTP/1.1 204 No Content\r\nX-Subject-Token: hunter2\r\n\r\n", "204 No Content [X-Subject-Token: …]"},
		{preface, Client, frame("HEADERS", flagEndHeaders, 1, "\x82"+field(":path", "/")+field("apikey", "hunter2")), "GET / [apikey: …]"},
		{getRoot, Server, "HTTP/1.1 404 Not Found\r\n\r\nno /?api_key=hunter2 here", "404 Not Found no /?api_key=… here"},
		{preface, Client, frame("HEADERS", flagEndHeaders, 1, "\x82"+field(":path", "/?access_token=hunter2")), "GET /?access_token=…"},
		{"", Client, opDocument(1, 0, 0, text("createUser", "me")+text("pwd", "hunter2")), `{createUser: "me", pwd: …}`},
	} {
		var c Conn
		if x.opening != "" {
			c.Decode(Client, []byte(x.opening))
		}
		if got := c.Decode(x.from, []byte(x.data)).Title; got != x.want {
			t.Errorf("%q: got %s, want %s", x.data, got, x.want)
		}
	}
}

func TestSQLWithoutPasswordsIsWhole(t *testing.T) {
	for _, text := range []string{
		"ALTER ROLE app PASSWORD NULL; CREATE TABLE users (password text)",
		"SELECT password FROM users WHERE password = $1 AND note = 'reset the password ' AND url = 'http://a/b@c'",
	} {
		if got, _ := hideInSQL(text); got != text {
			t.Errorf("got %s, want %s", got, text)
		}
	}
}
