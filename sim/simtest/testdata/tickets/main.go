// Command tickets numbers its connections. It does not sync the count, so it repeats a number after a crash.
package main

import (
	"fmt"
	"log"
	"net"
	"os"
	"sync"
	"time"

	"example.com/app/store/kit"
)

func main() { // stop: main
	listener, err := net.Listen("tcp", ":80")
	check(err)
	last, issue := load(), locked(next)
	kit.Install(os.Getpid)
	for {
		conn, err := listener.Accept() // stop: accept
		check(err)
		last = issue(last)
		reply(conn, last)
		kit.Hook()
	}
}

var mu sync.Mutex

// locked is inlined, which gives its closure another name in stalls.
func locked(f func(int) int) func(int) int {
	return func(n int) int {
		mu.Lock()
		defer mu.Unlock()
		return f(n)
	}
}

func load() int {
	data, _ := os.ReadFile("/count")
	return len(data)
}

func next(last int) int {
	ticket := last + 1
	if ticket == 3 && len(os.Args) > 1 { // stop: doomed
		panic("sold out") // stop: panic
	}
	check(os.WriteFile("/count", make([]byte, ticket), 0o666))
	log.Printf("issued ticket %d", ticket) // stop: log
	return ticket
}

// reply puts the order of a map into the trace hash.
func reply(conn net.Conn, ticket int) {
	text := fmt.Sprint(ticket, " ")
	for letter := range map[string]bool{"a": true, "b": true, "c": true, "d": true, "e": true} {
		text += letter
	}
	fmt.Fprintln(conn, text)
	conn.Close()
}

func check(err error) {
	if err != nil { // stop: error
		log.Fatal(err)
	}
}

// buy is the client.
func buy() (ticket int, err error) { // stop: buy
	conn, err := net.Dial("tcp", "n1:80")
	if err != nil {
		return 0, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	_, err = fmt.Fscan(conn, &ticket)
	return ticket, err
}
