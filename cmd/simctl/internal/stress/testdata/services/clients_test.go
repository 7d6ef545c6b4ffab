// Package services has tests that expect Redis, PostgreSQL or another service. Its clients are minimal.
package services

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
)

type conn struct {
	t *testing.T
	net.Conn
	in *bufio.Reader
}

func dial(t *testing.T, address string) *conn {
	t.Helper()
	c, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	return &conn{t, c, bufio.NewReader(c)}
}

func redis(t *testing.T) *conn { return dial(t, "localhost:6379") }

// do sends a command to Redis, and returns the values of the reply.
func (c *conn) do(words ...string) string {
	request := fmt.Sprintf("*%d\r\n", len(words))
	for _, word := range words {
		request += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
	}
	io.WriteString(c, request)
	return strings.Join(c.reply(), " ")
}

func (c *conn) reply() (values []string) {
	line, _ := c.in.ReadString('\n')
	line = strings.TrimSpace(line)
	var n int
	if _, err := fmt.Sscanf(line, "*%d", &n); err == nil {
		for range n {
			values = append(values, c.reply()...)
		}
		return values
	}
	if strings.HasPrefix(line, "$") && line != "$-1" {
		return c.reply()
	}
	return []string{line}
}

func postgres(t *testing.T, database string) *conn {
	c := dial(t, net.JoinHostPort(os.Getenv("PGHOST"), os.Getenv("PGPORT")))
	c.exchange("", "\x00\x03\x00\x00user\x00"+os.Getenv("PGUSER")+"\x00database\x00"+database+"\x00\x00")
	return c
}

// query returns the only value of the last row, or "error".
func (c *conn) query(sql string) string { return c.exchange("Q", sql+"\x00") }

func (c *conn) exchange(kind, body string) (value string) {
	c.Write(append(binary.BigEndian.AppendUint32([]byte(kind), uint32(4+len(body))), body...))
	for {
		var header [5]byte
		if _, err := io.ReadFull(c.in, header[:]); err != nil {
			c.t.Fatal(err)
		}
		message := make([]byte, binary.BigEndian.Uint32(header[1:])-4)
		io.ReadFull(c.in, message)
		switch header[0] {
		case 'D':
			value = string(message[6:])
		case 'E':
			value = "error"
		case 'Z':
			return value
		}
	}
}
