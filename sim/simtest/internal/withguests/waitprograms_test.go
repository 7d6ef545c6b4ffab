//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"distsim/sim/guest"
)

// broker answers POP after a second, and BLOCK never. It forgets a JOIN in a crash, and runs one transaction at a time.
// With the argument "shy" it does not listen, and with "local" only on localhost.
var broker = guest.Func(func() {
	if os.Args[1] == "shy" {
		time.Sleep(100 * time.Hour)
	}
	joined, transaction := false, make(chan bool, 1)
	address := &net.TCPAddr{Port: 7000}
	if os.Args[1] == "local" {
		address.IP = net.IPv4(127, 0, 0, 1)
	}
	listener, _ := net.ListenTCP("tcp", address)
	for {
		conn, _ := listener.AcceptTCP()
		conn.SetKeepAlive(false)
		go func() {
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				reply := "OK"
				switch verb, _, _ := strings.Cut(lines.Text(), " "); {
				case verb == "POP":
					time.Sleep(time.Second)
				case verb == "BLOCK":
					continue
				case verb == "JOIN":
					joined = true
				case verb == "READ" && !joined:
					reply = "ERR no such group"
				case verb == "EXTRA":
					reply = "ERR unknown command"
				case verb == "STATE":
					reply = "not configured"
				case verb == "BEGIN":
					select {
					case transaction <- true:
					default:
						continue
					}
				}
				fmt.Fprintln(conn, reply)
			}
			conn.Close()
		}()
	}
})

// A session is a connection to the broker without keep-alive.
type session struct {
	net.Conn
	timeout time.Duration // of a request; 0: none
}

func dialBroker(timeout time.Duration) session {
	for ; ; time.Sleep(200 * time.Millisecond) {
		if conn, err := (&net.Dialer{KeepAlive: -1}).Dial("tcp", "n1:7000"); err == nil {
			return session{conn, timeout}
		}
	}
}

func (s session) call(request string) error {
	if s.timeout > 0 {
		s.SetDeadline(time.Now().Add(s.timeout))
	}
	fmt.Fprintln(s, request)
	_, err := bufio.NewReader(s).ReadString('\n')
	return err
}

// repeat sends a request again and again, and connects again after an error.
func repeat(request string, pause, timeout time.Duration) {
	for {
		s := dialBroker(timeout)
		for s.call(request) == nil {
			time.Sleep(pause)
		}
		s.Close()
	}
}

func consumeUntilError() {
	s := dialBroker(0)
	defer s.Close()
	for {
		if err := s.call("POP jobs"); err != nil {
			log.Println("cannot take a job:", err)
			return
		}
	}
}

func awaitWakeUp() { <-make(chan bool) }

func listenForNews() {
	s := dialBroker(0)
	defer s.Close()
	s.call("SUBSCRIBE news")
	io.Copy(io.Discard, s)
}

// consumer has an idle goroutine, an idle connection and a heartbeat. Its argument says what else it does.
var consumer = guest.Func(func() {
	go func() { <-make(chan bool) }()
	go repeat("BEAT", 2*time.Second, time.Second)
	idle := dialBroker(0)
	idle.call("JOIN group")
	go io.Copy(io.Discard, idle)
	go map[string]func(){
		"careful":    func() { repeat("POP jobs", 0, 2*time.Second) },
		"patient":    func() { repeat("POP jobs", 0, 0) },
		"blocking":   func() { repeat("BLOCK jobs", 0, 0) },
		"member":     func() { repeat("READ group", time.Second, time.Second) },
		"prober":     func() { repeat("EXTRA feature", time.Second, time.Second) },
		"quitter":    consumeUntilError,
		"subscriber": listenForNews,
		"waiter": func() {
			consumeUntilError()
			awaitWakeUp()
		},
		"resubscriber": func() {
			for {
				listenForNews()
			}
		},
		"deaf": func() {
			time.Sleep(6 * time.Second)
			fmt.Fprintln(dialBroker(0), "STATE")
		},
		"renewer": func() {
			s := dialBroker(0)
			for range 5 {
				s.call("RENEW lease")
				time.Sleep(200 * time.Millisecond)
			}
		},
		"owner": func() {
			if _, err := os.Stat("began"); err != nil {
				marker, _ := os.Create("began")
				marker.Sync()
				dialBroker(0).call("BEGIN")
			}
		},
	}[os.Args[1]]()
	select {}
})

// front serves HTTP under a mutex. Its argument says what a request does.
var front = guest.Func(func() {
	var mu sync.Mutex
	s := dialBroker(0)
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		switch os.Args[1] {
		case "forgets":
			return
		case "naps":
			time.Sleep(100 * time.Hour)
		case "refuses":
			log.Println("error: the cache is cold")
			http.Error(w, "try later", http.StatusServiceUnavailable)
		default:
			s.call(os.Args[1])
		}
		mu.Unlock()
	}))
})

// shopper calls front on n2 every second, without end. Its argument is a timeout.
var shopper = guest.Func(func() {
	timeout, _ := time.ParseDuration(os.Args[1])
	web := http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}
	for {
		time.Sleep(time.Second)
		guest.Do("order", func() (bool, error) {
			r, err := web.Get("http://n2/order")
			if err == nil && r.StatusCode != http.StatusOK {
				err = errors.New(r.Status)
			}
			return true, err
		})
	}
})

// starter waits until the broker is configured.
var starter = guest.Func(func() {
	guest.Do("start", func() (bool, error) {
		repeat("STATE", time.Second, 0)
		return true, nil
	})
})

// knot deadlocks: its operation wants a mutex whose holder sends to a channel that has no receiver.
var knot = guest.Func(func() {
	var mu sync.Mutex
	go awaitWakeUp()
	go func() {
		mu.Lock()
		make(chan bool) <- true
	}()
	time.Sleep(time.Second)
	guest.Do("enter", func() (bool, error) {
		mu.Lock()
		return true, nil
	})
})

func deliver() { make(chan bool) <- true }

// closer waits for a goroutine that cannot end. A timer keeps that from being a deadlock.
var closer = guest.Func(func() {
	time.AfterFunc(100*time.Hour, awaitWakeUp)
	var running sync.WaitGroup
	running.Go(deliver)
	guest.Do("close", func() (bool, error) {
		running.Wait()
		return true, nil
	})
})

// fragile exits unless the broker listens.
var fragile = guest.Func(func() {
	if _, err := net.Dial("tcp", "n1:7000"); err != nil {
		log.Fatal(err)
	}
})

// grumbler is an audit that never succeeds, whatever the servers do.
var grumbler = guest.Func(func() {
	guest.Do("count", func() (int, error) { return 0, errors.New("a job is missing") })
})
