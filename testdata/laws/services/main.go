// Command services has the programs of the corpus on which distsim's laws are tested. Its arguments are a role and
// its own arguments. The variable BUGS lists the bugs that are switched on.
package main

import (
	"encoding/json"
	"log"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"distsim/sim/guest"
)

var roles = map[string]func(args []string){}

func main() { roles[os.Args[1]](os.Args[2:]) }

func has(bug string) bool { return slices.Contains(strings.Fields(os.Getenv("BUGS")), bug) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

const port = ":9100"

// listen answers one request on each connection, one at a time.
func listen(handle func(request []string) []string) {
	var mu sync.Mutex
	serve(func(request []string) []string {
		mu.Lock()
		defer mu.Unlock()
		return handle(request)
	})
}

// serve answers one request on each connection, concurrently.
func serve(handle func(request []string) []string) {
	l, err := net.Listen("tcp", port)
	check(err)
	for {
		c, err := l.Accept()
		check(err)
		go func() {
			defer c.Close()
			var request []string
			if json.NewDecoder(c).Decode(&request) != nil {
				return
			}
			reply := append([]string{}, handle(request)...)
			_ = json.NewEncoder(c).Encode(reply) // the caller has a timeout
		}()
	}
}

// call makes one attempt.
func call(host string, request ...string) (reply []string, err error) {
	const timeout = time.Second
	c, err := net.DialTimeout("tcp", host+port, timeout)
	if err != nil {
		return nil, guest.Refused(err)
	}
	defer c.Close()
	check(c.SetDeadline(time.Now().Add(timeout)))
	if err := json.NewEncoder(c).Encode(request); err != nil {
		return nil, err
	}
	err = json.NewDecoder(c).Decode(&reply)
	return reply, err
}

// retry is call until there is a reply.
func retry(host string, request ...string) []string {
	for {
		if reply, err := call(host, request...); err == nil {
			return reply
		}
		time.Sleep(250 * time.Millisecond)
	}
}

func duration(text string) time.Duration {
	d, err := time.ParseDuration(text)
	check(err)
	return d
}

func number(text string) uint64 {
	n, err := strconv.ParseUint(text, 10, 64)
	check(err)
	return n
}
