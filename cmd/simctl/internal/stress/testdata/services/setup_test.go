package services

import (
	"bytes"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
)

func TestCollation(t *testing.T) {
	c := postgres(t, os.Getenv("PGDATABASE"))
	t.Log("sorted:", c.query("SELECT string_agg(w, ' ' ORDER BY w) FROM unnest('{Zoo,öl,pear,Fig}'::text[]) w"))
	t.Log("ignores case:", c.query("SELECT 'ÖL' ILIKE 'öl'"))
}

func TestLogins(t *testing.T) {
	for _, password := range []string{os.Getenv("PGPASSWORD"), "wrong"} {
		t.Log("postgres:", logsIn(t, "postgres:"+os.Getenv("PGPORT"), password))
	}
	for _, password := range []string{os.Getenv("REDIS_PASSWORD"), "wrong"} {
		t.Log("redis:", dial(t, "redis:"+os.Getenv("REDIS_PORT")).do("AUTH", "app", password) == "+OK")
	}
}

func TestDialsOtherPortOfServer(t *testing.T) { dial(t, "redis:6390") }

func TestExpectsAKey(t *testing.T) {
	if redis(t).do("GET", "absent") != "1" {
		t.Error("the key is missing")
	}
}

// The query takes 50ms or more of CPU time.
func TestSlowQueryIsCancelled(t *testing.T) {
	c := postgres(t, os.Getenv("PGDATABASE"))
	c.query("SET statement_timeout = 5")
	if c.query("SELECT count(*) FROM (SELECT generate_series(1, 2000000)) numbers") != "error" {
		t.Error("the query has ended in time")
	}
}

// logsIn reports whether PostgreSQL accepts a password, with SCRAM-SHA-256 (RFC 5802) if it asks for one.
func logsIn(t *testing.T, address, password string) bool {
	const trusted, first = "\x00\x00\x00\x00", "n=,r=nonce"
	c := dial(t, address)
	_, method := c.ask("", "\x00\x03\x00\x00user\x00"+os.Getenv("PGUSER")+"\x00database\x00postgres\x00\x00")
	if method == trusted {
		return true
	}
	_, challenge := c.ask("p", "SCRAM-SHA-256\x00\x00\x00\x00\x0dn,,"+first)
	challenge = challenge[4:]
	var nonce, salt string
	var rounds int
	fmt.Sscanf(strings.ReplaceAll(challenge, ",", " "), "r=%s s=%s i=%d", &nonce, &salt, &rounds)
	decoded, _ := base64.StdEncoding.DecodeString(salt)
	salted, _ := pbkdf2.Key(sha256.New, password, decoded, rounds, sha256.Size)
	key := sign(salted, "Client Key")
	stored := sha256.Sum256(key)
	final := "c=biws,r=" + nonce
	subtle.XORBytes(key, key, sign(stored[:], first+","+challenge+","+final))
	kind, _ := c.ask("p", final+",p="+base64.StdEncoding.EncodeToString(key))
	return kind == 'R'
}

func sign(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	io.WriteString(mac, text)
	return mac.Sum(nil)
}

// ask sends a message to PostgreSQL, and returns the next one.
func (c *conn) ask(kind, body string) (replyKind byte, reply string) {
	c.Write(append(binary.BigEndian.AppendUint32([]byte(kind), uint32(4+len(body))), body...))
	var header struct {
		Kind byte
		Size uint32
	}
	if err := binary.Read(c.in, binary.BigEndian, &header); err != nil {
		c.t.Fatal(err)
	}
	var text bytes.Buffer
	io.CopyN(&text, c.in, int64(header.Size-4))
	return header.Kind, text.String()
}
