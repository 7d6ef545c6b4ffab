package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["member"] = member
	roles["voter"] = voter
}

var members = []string{"m0", "m1", "m2"}

// An acceptor is the state of one member of a store on CASPaxos.
type acceptor struct {
	Promised, Accepted uint64 // ballots
	Data               string // all keys, in JSON
}

// A proposer runs the requests of clients, and shares its ballots with its acceptor.
type proposer struct {
	index uint64

	mu      sync.Mutex
	state   acceptor
	highest uint64 // of the ballots that it has seen
}

// member INDEX is an acceptor and a proposer. With the bug its ballots begin anew after a restart, so after a restart of
// a quorum, a member that has been away seems to have the newest data.
func member(args []string) {
	p := &proposer{index: number(args[0]), state: acceptor{Data: "{}"}}
	load(&p.state)
	if has("forgets-ballot") {
		p.state.Promised = 0
	}
	serve(func(r []string) []string {
		if r[0] == "get" || r[0] == "put" {
			return p.propose(r)
		}
		return p.answer(r)
	})
}

// answer handles "prepare BALLOT" and "accept BALLOT DATA". The reply begins with the verdict and the promised ballot.
func (p *proposer) answer(r []string) []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	s, ballot := &p.state, number(r[1])
	if ballot < s.Promised || ballot == s.Promised && r[0] == "prepare" {
		return []string{"no", fmt.Sprint(s.Promised)}
	}
	s.Promised = ballot
	if r[0] == "accept" {
		s.Accepted = ballot
		s.Data = r[2]
	}
	save(s)
	return []string{"yes", r[1], fmt.Sprint(s.Accepted), s.Data}
}

// propose handles "get KEY" and "put KEY VALUE". Its reply is the value, or empty if it has no quorum.
func (p *proposer) propose(r []string) []string {
	var ballot string
	var promises [][]string
	for tries := 0; promises == nil; tries++ {
		if tries == 3 {
			return nil
		}
		ballot = p.nextBallot()
		promises = p.askQuorum("prepare", ballot)
	}
	newest := promises[0]
	if number(promises[1][2]) > number(newest[2]) {
		newest = promises[1]
	}
	var data map[string]string
	check(json.Unmarshal([]byte(newest[3]), &data))
	if r[0] == "put" {
		data[r[1]] = r[2]
	}
	text, err := json.Marshal(data)
	check(err)
	if p.askQuorum("accept", ballot, string(text)) == nil {
		return nil
	}
	return []string{data[r[1]]}
}

func (p *proposer) nextBallot() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := uint64(len(members))
	p.highest = (max(p.highest, p.state.Promised)/n+1)*n + p.index
	return fmt.Sprint(p.highest)
}

// askQuorum returns the first two replies that agree to a request, or nil.
func (p *proposer) askQuorum(request ...string) (agreed [][]string) {
	replies := make(chan []string, len(members))
	for _, host := range members {
		go func() {
			reply, _ := call(host, request...) // nil stands for any error
			replies <- reply
		}()
	}
	for range members {
		reply := <-replies
		if len(reply) == 0 {
			continue
		}
		p.mu.Lock()
		p.highest = max(p.highest, number(reply[1]))
		p.mu.Unlock()
		if reply[0] == "no" {
			return nil
		}
		agreed = append(agreed, reply)
		if len(agreed) == 2 {
			return agreed
		}
	}
	return nil
}

// voter has enough operations to outlast several changes of the quorum.
func voter([]string) {
	for range 3 {
		pace(vote)
	}
}

// vote reads or writes a key, through any member.
func vote() {
	op := ops.Op{Kind: ops.Get, Key: fmt.Sprint("k", rand.N(2))}
	request := []string{"get", op.Key}
	if rand.N(2) == 0 {
		op.Kind = ops.Put
		op.Value = guest.Unique()
		request = []string{"put", op.Key, op.Value}
	}
	_, _ = guest.Do(op, func() (ops.Result, error) {
		reply, err := call(members[rand.N(len(members))], request...)
		if err == nil && len(reply) == 0 {
			err = errors.New("no quorum")
		}
		if err != nil || op.Kind == ops.Put {
			return ops.Result{OK: true}, err
		}
		return ops.Result{Value: reply[0], Found: reply[0] != ""}, nil
	})
}
