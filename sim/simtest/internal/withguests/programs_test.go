//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// server keeps one value in a file that it never syncs. Its argument may name a way to fail at the first write.
var server = guest.Func(func() {
	listener, err := net.Listen("tcp", ":7000")
	if err != nil {
		log.Fatal(err)
	}
	for {
		if conn, err := listener.Accept(); err == nil {
			serve(conn)
		}
	}
})

func serve(conn net.Conn) {
	defer conn.Close()
	line, _ := bufio.NewReader(conn).ReadString('\n')
	if value, ok := strings.CutPrefix(strings.TrimSpace(line), "put "); ok {
		log.Printf("storing %s", value)
		misbehave(os.Args[1])
		if err := os.WriteFile("/value", []byte(value), 0o644); err != nil {
			log.Fatal(err)
		}
	}
	value, _ := os.ReadFile("/value")
	fmt.Fprintf(conn, "%s\n", value)
}

//go:noinline
func misbehave(how string) {
	switch how {
	case "panic":
		panic("out of luck")
	case "exit":
		os.Exit(3)
	case "deadlock":
		select {}
	case "hang":
		for never := new(atomic.Bool); !never.Load(); {
		}
	}
}

// client writes its argument and then reads, every 100 ms.
var client = guest.Func(func() {
	for i := range 6 {
		time.Sleep(100 * time.Millisecond)
		if i == 0 {
			put("n1", "k", os.Args[1])
			continue
		}
		guest.Do(ops.Op{Kind: ops.Get, Key: "k"}, func() (ops.Result, error) {
			value, err := request("n1", "get")
			return ops.Result{Value: value, Found: value != ""}, guest.Refused(err)
		})
	}
})

// relay has two operations open at once. The one at n1 ends only when the one at n2 does.
var relay = guest.Func(func() {
	time.Sleep(100 * time.Millisecond)
	var both sync.WaitGroup
	second := make(chan struct{})
	both.Go(func() {
		guest.Do(ops.Op{Kind: ops.Put, Key: "a", Value: "1"}, func() (ops.Result, error) {
			_, err := request("n1", "put 1")
			<-second
			return ops.Result{OK: true}, err
		})
	})
	time.Sleep(100 * time.Millisecond)
	put("n2", "b", "2")
	close(second)
	both.Wait()
})

func put(node, key, value string) {
	guest.Do(ops.Op{Kind: ops.Put, Key: key, Value: value}, func() (ops.Result, error) {
		_, err := request(node, "put "+value)
		return ops.Result{OK: true}, err
	})
}

func request(node, line string) (string, error) {
	conn, err := net.DialTimeout("tcp", node+":7000", time.Second)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	fmt.Fprintln(conn, line)
	answer, err := bufio.NewReader(conn).ReadString('\n')
	return strings.TrimSpace(answer), err
}

// warmUp has a line that can stall, and that no race depends on.
func warmUp() {
	new(sync.Mutex).Lock()
}
