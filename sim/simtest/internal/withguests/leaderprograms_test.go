//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// answerLines serves the function request.
func answerLines(answer func(line string) string) {
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, err := listener.Accept()
		if err != nil {
			continue
		}
		go func() {
			defer conn.Close()
			if line, err := bufio.NewReader(conn).ReadString('\n'); err == nil {
				fmt.Fprintln(conn, answer(strings.TrimSpace(line)))
			}
		}()
	}
}

// A ballot is the durable state of a member, and its message to the others.
type ballot struct {
	Term    int
	Vote    string
	Version []int // the term and the number of the latest operation
	Value   string
}

// A member is one of three that elect a leader as in Raft, and replicate one value in place of a log.
type member struct {
	sync.Mutex
	ballot
	me, bug string
	leads   bool
	booted  time.Time
	heard   time.Time
	lost    sync.Map // the peers that have not answered
}

// elector runs a member. Its argument may name a bug.
var elector = guest.Func(func() {
	m := &member{bug: os.Args[1], booted: time.Now(), ballot: ballot{Version: []int{0, 0}}}
	m.me, _ = os.Hostname()
	saved, _ := os.ReadFile("/ballot")
	_ = json.Unmarshal(saved, &m.ballot) // the first boot has none
	if m.bug == "forgets its vote" {
		m.Vote = ""
	}
	go answerLines(m.answer)
	for wait := time.Duration(0); time.Since(m.booted) < 40*time.Second; time.Sleep(wait) {
		m.Lock()
		switch {
		case m.leads:
			go m.ask("store", m.ballot)
		case wait > 0 && time.Since(m.heard) > wait:
			m.Term, m.Vote = m.Term+1, m.me
			m.save()
			go m.campaign(m.ballot)
		}
		wait = 300*time.Millisecond + rand.N(200*time.Millisecond)
		if m.leads {
			wait = 200 * time.Millisecond
		}
		m.Unlock()
	}
	time.Sleep(1000 * time.Hour) // only the extra time of a failure lasts this long, and this makes it cheap
})

func (m *member) save() {
	f, _ := os.Create("/ballot.new")
	json.NewEncoder(f).Encode(m.ballot)
	f.Sync()
	f.Close()
	os.Rename("/ballot.new", "/ballot")
	dir, _ := os.Open("/")
	dir.Sync()
	dir.Close()
}

// ask reports whether one of the others agrees.
func (m *member) ask(verb string, b ballot) bool {
	text, _ := json.Marshal(b)
	agrees := make(chan bool, 2)
	for _, peer := range slices.DeleteFunc([]string{"n1", "n2", "n3"}, func(name string) bool { return name == m.me }) {
		go func() {
			if _, lost := m.lost.Load(peer); lost && m.bug == "never dials again" {
				agrees <- false
				return
			}
			answer, err := request(peer, verb+" "+string(text))
			if err != nil {
				m.lost.Store(peer, true)
			}
			agrees <- answer == "yes"
		}()
	}
	first := <-agrees
	return first || <-agrees
}

func (m *member) campaign(b ballot) {
	won := m.ask("vote", b)
	m.Lock()
	defer m.Unlock()
	if won && (m.Term == b.Term || m.bug == "counts old votes") {
		m.leads = true
		fmt.Println("leads term", m.Term)
		go m.ask("store", m.ballot)
	}
}

func (m *member) answer(line string) string {
	verb, rest, _ := strings.Cut(line, " ")
	if verb == "get" || verb == "put" {
		return m.operate(rest)
	}
	var b ballot
	_ = json.Unmarshal([]byte(rest), &b)
	m.Lock()
	defer m.Unlock()
	defer m.save()
	if b.Term > m.Term {
		m.Term, m.Vote, m.leads = b.Term, "", false
	}
	current := slices.Compare(b.Version, m.Version) >= 0
	switch {
	case b.Term < m.Term, verb == "vote" && (m.Vote != "" || !current):
		return "no"
	case verb == "vote":
		m.Vote = b.Vote
	case current:
		m.Version, m.Value = b.Version, b.Value
	}
	m.heard = time.Now()
	return "yes"
}

// operate writes a value, or reads if that is empty.
func (m *member) operate(value string) string {
	m.Lock()
	if !m.leads || m.bug == "closes" && time.Since(m.booted) > 2*time.Second {
		m.Unlock()
		return "no"
	}
	if value != "" {
		m.Value = value
	}
	m.Version = []int{m.Term, m.Version[1] + 1}
	m.save()
	b := m.ballot
	m.Unlock()
	if value == "" && m.bug == "reads alone" || m.ask("store", b) {
		return b.Value
	}
	return "no"
}

// roamer makes 25 attempts to get or to put. After an error it turns to the next of the servers in its other arguments.
var roamer = guest.Func(func() {
	servers, errs := os.Args[2:], 0
	for range 25 {
		time.Sleep(rand.N(200 * time.Millisecond))
		op := ops.Op{Kind: ops.Get, Key: "k"}
		if os.Args[1] == "put" {
			op.Kind, op.Value = ops.Put, guest.Unique()
		}
		guest.Do(op, func() (ops.Result, error) {
			value, err := request(servers[errs%len(servers)], os.Args[1]+" "+op.Value)
			if err != nil || value == "no" {
				errs++
				return ops.Result{}, errors.New("not served")
			}
			if op.Kind == ops.Put {
				return ops.Result{OK: true}, nil
			}
			return ops.Result{Value: value, Found: value != ""}, nil
		})
	}
})

// grantor gives a lease of one second to the name in a request, and renews it.
var grantor = guest.Func(func() {
	var mu sync.Mutex
	var holder string
	var ends time.Time
	answerLines(func(name string) string {
		mu.Lock()
		defer mu.Unlock()
		if name == holder || time.Now().After(ends) {
			holder, ends = name, time.Now().Add(time.Second)
		}
		return holder
	})
})

// lessee keeps asking for the lease, and trusts it for the time in its argument.
var lessee = guest.Func(func() {
	me, _ := os.Hostname()
	trust, _ := time.ParseDuration(os.Args[1])
	expiry := time.AfterFunc(0, func() { fmt.Println("trusts 0") })
	for range 30 {
		time.Sleep(80 * time.Millisecond)
		guest.Do(ops.Lock{Kind: ops.Try, Name: "l"}, func() (ops.LockResult, error) {
			ends := time.Now().Add(trust)
			holder, err := request("n1", me)
			if holder != me || time.Now().After(ends) {
				return ops.LockResult{Answer: ops.Busy}, err
			}
			expiry.Reset(time.Until(ends))
			fmt.Println("trusts 1")
			return ops.LockResult{Answer: ops.Granted}, nil
		})
	}
	fmt.Println("trusts 0")
})

// primary announces that role, and answers every request.
var primary = guest.Func(func() {
	fmt.Println("role primary")
	answerLines(func(string) string { return "ok" })
})

// forwarder passes each request on to n1. It announces its first argument as its role, and its last after each request.
var forwarder = guest.Func(func() {
	fmt.Println("role", os.Args[1])
	answerLines(func(line string) string {
		answer, _ := request("n1", line)
		fmt.Println("role", os.Args[len(os.Args)-1])
		return answer
	})
})
