package services

import (
	"net"
	"os"
	"strings"
	"testing"
)

// service is the address of a listener on the real machine.
var service = os.Getenv("SERVICE")

func TestMain(m *testing.M) {
	if os.Getenv("DIAL_IN_MAIN") != "" {
		net.Dial("tcp", service)
	}
	m.Run()
}

func TestMissesService(t *testing.T) { dial(t, service) }

func TestMissesQuietly(t *testing.T) {
	if _, err := net.Dial("tcp", service); err != nil {
		t.Fatal("not up")
	}
}

func TestMissesInSubtest(t *testing.T) {
	t.Run("wrong", func(t *testing.T) { t.Error("wrong") })
	t.Run("service", func(t *testing.T) { dial(t, service) })
}

func TestNeedsVariable(t *testing.T) {
	address := os.Getenv("SHOP_ADDR")
	if address == "" {
		t.Fatal("no database")
	}
	dial(t, address)
}

func TestMissesSocketsInTmp(t *testing.T) {
	net.Dial("unix", t.TempDir()+"/own.sock")
	net.Dial("unix", "/tmp/absent/service.sock")
}

func TestMissesHost(t *testing.T) {
	if _, err := net.LookupHost("db.example.test"); err != nil {
		t.Fatal(err)
	}
}

func TestMissesSocket(t *testing.T) {
	if _, err := net.Dial("unix", "/run/absent/service.sock"); err != nil {
		t.Fatal(err)
	}
}

func TestSkipsWithoutRedis(t *testing.T) {
	if _, err := net.Dial("tcp", "localhost:6379"); err != nil {
		t.Skip()
	}
}

func TestMissesOverIPv6(t *testing.T) {
	net.Dial("tcp", "[::1]:6379")
	net.Dial("tcp", "[2001:db8::5]:80")
	net.Dial("udp", "[2001:db8::5]:53")
}

func TestRedisOverIPv6(t *testing.T) {
	c := dial(t, "[::1]:6379")
	if got, peer := c.do("PING"), c.RemoteAddr().String(); !strings.Contains(got, "PONG") || peer != "[::1]:6379" {
		t.Errorf("got %q from %s", got, peer)
	}
}

func TestWrong(t *testing.T) { t.Error("wrong") }

func TestClosedPortPasses(t *testing.T) {
	if _, err := net.Dial("tcp", service); err == nil {
		t.Error("it is open")
	}
}

func TestClosedPortFails(t *testing.T) {
	_, err := net.Dial("tcp", "127.0.0.1:1")
	t.Errorf("got %v, want another error", err)
}

func TestClosedListenerFails(t *testing.T) {
	l, _ := net.Listen("tcp", "127.0.0.1:0")
	l.Close()
	dial(t, l.Addr().String())
}
