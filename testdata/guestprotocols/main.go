// Command guestprotocols has small servers of Raft, two-phase commit, a saga and a lock, with goroutines, sockets and files.
// Each serves HTTP on port 80, and the variable BUGS switches one bug on.
//
//	guestprotocols store N [loop|print|udp]
//	guestprotocols coordinator|participant|saga|lock
package main

import (
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"slices"
	"strconv"
)

var bug = os.Getenv("BUGS")

func main() {
	var server http.Handler
	switch os.Args[1] {
	case "store":
		id, _ := strconv.Atoi(os.Args[2])
		server = startStore(id, slices.Contains(os.Args, "loop"), slices.Contains(os.Args, "print"), slices.Contains(os.Args, "udp"))
	case "lock":
		server = startLock()
	case "saga":
		server = startSaga()
	default:
		server = startLedger(os.Args[1] == "coordinator")
	}
	log.Fatal(http.ListenAndServe(":80", server))
}

// save replaces the server's one file, durably.
func save(state any) {
	f, err := os.Create("state.new")
	check(err)
	check(json.NewEncoder(f).Encode(state))
	check(f.Sync())
	check(f.Close())
	check(os.Rename("state.new", "state"))
	syncFolder()
}

// load leaves the state as it is at the first boot.
func load(state any) {
	text, err := os.ReadFile("state")
	if errors.Is(err, os.ErrNotExist) {
		return
	}
	check(err)
	check(json.Unmarshal(text, state))
	syncFolder() // an earlier process may have died right after its rename
}

func syncFolder() {
	dir, err := os.Open(".")
	check(err)
	check(dir.Sync())
	check(dir.Close())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
