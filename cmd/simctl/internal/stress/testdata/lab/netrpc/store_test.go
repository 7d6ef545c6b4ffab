package netrpc

import (
	"errors"
	"net"
	"net/rpc"
	"testing"
	"time"
)

func serve(t *testing.T, name string, backups ...string) (address string) {
	server := rpc.NewServer()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err := errors.Join(err, server.Register(&Store{name: name, backups: backups})); err != nil {
		t.Fatal(err)
	}
	go server.Accept(listener)
	return listener.Addr().String()
}

func TestBugStaleBackup(t *testing.T) {
	last := serve(t, "cy")
	var old int
	err := call(serve(t, "ann", serve(t, "bo"), last), "Store.Put", 7, &old)
	time.Sleep(150 * time.Millisecond)
	if err := errors.Join(err, call(last, "Store.Put", 8, &old)); err != nil || old != 7 {
		t.Fatalf("got %d, %v; want 7", old, err)
	}
}
