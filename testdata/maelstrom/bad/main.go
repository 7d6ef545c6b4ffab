// Command bad is an echo server for Maelstrom with the defect that its argument names. It uses no library.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func send(m message) {
	line, _ := json.Marshal(m)
	fmt.Printf("%s\n", line)
}

func main() {
	defect := strings.Join(os.Args[1:], " ")
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		var m message
		if err := json.Unmarshal(in.Bytes(), &m); err != nil {
			log.Fatal(err)
		}
		reply := message{m.Dest, m.Src, map[string]any{"type": fmt.Sprint(m.Body["type"], "_ok"), "in_reply_to": m.Body["msg_id"]}}
		switch m.Body["type"] {
		case "init":
			log.Print("starting")
			if defect == "silent" {
				continue
			}
		case "ping":
			send(m)
			send(m)
			continue
		case "echo":
			log.Print("handling an echo")
			reply.Body["echo"] = m.Body["echo"]
			misbehave(defect, &reply)
		}
		send(reply)
	}
}

var (
	lock  sync.Mutex
	polls int
)

func poll() {
	for {
		lock.Lock()
		polls++
		lock.Unlock()
	}
}

func misbehave(defect string, reply *message) {
	switch defect {
	case "print":
		fmt.Println("got an echo")
	case "exit":
		os.Exit(3)
	case "panic":
		var counts map[string]int
		counts["echo"]++
	case "spin":
		for {
		}
	case "poll":
		poll()
	case "poll aside":
		go poll()
	case "storm":
		send(message{reply.Src, reply.Src, map[string]any{"type": "ping"}})
	case "long line":
		reply.Body["echo"] = strings.Repeat("x", 100<<20)
	case "stranger":
		reply.Dest = "n7"
	case "extra key":
		reply.Body["debug"] = true
	case "no in_reply_to":
		delete(reply.Body, "in_reply_to")
	case "wrong payload":
		reply.Body["echo"] = "hello"
	}
}
