// Client has the workloads of the scenarios. Its argument says which to run: setup, list, audit-list, lock,
// audit-lock, or store, the server that the lock guards.
package main

import (
	"flag"
	"time"
)

var (
	member   = flag.String("member", "n1", "the server to connect to")
	start    = flag.Duration("start", 0, "when to begin")
	duration = flag.Duration("for", 0, "when to begin no more operations")
	timeout  = flag.Duration("session", time.Second, "the session timeout")
	reads    = flag.String("reads", "write", "what precedes a read: write, sync or nothing")
	section  = flag.Duration("section", time.Second, "how long a holder keeps the lock")
	heed     = flag.Bool("heed", true, "a holder stops when it loses its connection")
	wait     = flag.Bool("wait", true, "wait for the predecessors in the lock's queue")
	fencing  = flag.Bool("fencing", false, "the store compares tokens")
)

var members = []string{"n1", "n2", "n3"}

var booted = time.Now()

func main() {
	flag.Parse()
	time.Sleep(*start)
	commands := map[string]func(){
		"setup": setup, "list": list, "audit-list": auditList, "lock": lock, "audit-lock": auditLock, "store": serveStore,
	}
	commands[flag.Arg(0)]()
	time.Sleep(time.Millisecond) // the goroutines of closed sessions end
}

func working() bool { return time.Since(booted) < *duration }
