package jepsen

import (
	"errors"
	"fmt"
	"strconv"

	"distsim/internal/text/spelling"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The names of the operations on services.
const (
	Submit         = "submit"
	Effects        = "effects"
	Atomic         = "atomic"
	Decisions      = "decisions"
	Acquire        = "acquire"
	Renew          = "renew"
	Release        = "release"
	FencedWrite    = "fenced-write"
	AcceptedTokens = "accepted-tokens"
	NextID         = "next-id"
)

// Misspelled returns the name of an operation on services that f differs from by one edit, or "".
func Misspelled(f string) string {
	names := []string{Submit, Effects, Atomic, Decisions, Acquire, Renew, Release, FencedWrite, AcceptedTokens, NextID}
	if meant := spelling.Nearest(f, names, 1); meant != f {
		return meant
	}
	return ""
}

// Input returns the value of package ops that a call stands for whatever the checker, or else the call itself. Keys,
// ids and values become text, so 1 is "1". An error completes the sentence "a program wrote this line, but".
func Input(c Call) (any, error) {
	switch c.F {
	case Submit:
		id, ok := c.Value.name()
		return ops.Submit{ID: id}, unless(ok, "the value of submit must be the id of the work: a string or a number")
	case Effects:
		return ops.Effects{Of: c.Key.text()}, unless(c.Value.IsNull(), "the invocation of effects has no value; name the kind of effect in its key")
	case Atomic:
		names, ok := c.Value.oneOrMore()
		if !ok {
			return nil, errors.New("the value of atomic must be the id of the transaction, or [id, participant, …]")
		}
		return ops.Atomic{ID: names[0], Participants: append([]string(nil), names[1:]...)}, nil
	case Decisions:
		return ops.Decisions{At: c.Key.text()}, unless(!c.Key.IsNull(), "decisions needs the participant as its key")
	case Acquire, Renew, Release:
		return lockInput(c), nil
	case FencedWrite:
		return fencedWrite(c)
	case AcceptedTokens:
		lock, resource := guarded(c.Key)
		return ops.AcceptedTokens{Lock: lock, Resource: resource}, nil
	case NextID:
		return ops.NextID{}, nil
	}
	return mapInput(c)
}

func unless(ok bool, problem string) error {
	if ok {
		return nil
	}
	return errors.New(problem)
}

// lockInput also takes Jepsen's [key value] in place of a key.
func lockInput(c Call) ops.Lock {
	if key, value, ok := c.Value.pair(); ok && c.Key.IsNull() {
		c.Key, c.Value = key, value
	}
	l := ops.Lock{Kind: ops.Acquire, Name: c.Key.text()}
	switch c.F {
	case Renew:
		l.Kind = ops.Try
	case Release:
		l.Kind = ops.Release
		l.Token, _ = token(c.Value)
	}
	return l
}

// token reads an integer from 1, or its digits in a string.
func token(j JSON) (uint64, bool) {
	n, err := strconv.ParseUint(j.text(), 10, 64)
	return n, err == nil && n > 0
}

// guarded reads the key of a fenced write: a lock, or [lock, resource].
func guarded(key JSON) (lock, resource string) {
	if a, b, ok := key.pair(); ok {
		return a.text(), b.text()
	}
	return key.text(), ""
}

func fencedWrite(c Call) (any, error) {
	var w ops.FencedWrite
	w.Lock, w.Resource = guarded(c.Key)
	number, value, ok := c.Value.pair()
	if !ok {
		number = c.Value
	}
	w.Value = value.text()
	w.Token, ok = token(number)
	return w, unless(ok, "the value of fenced-write must be its token, an integer from 1, or [token, value]")
}

// mapInput makes an ops.Op of get, put, append, delete and cas, if they have a key.
func mapInput(c Call) (any, error) {
	kind, ok := ops.ParseKind(c.F)
	if !ok || c.Key.IsNull() {
		return c, nil
	}
	op := ops.Op{Kind: kind, Key: c.Key.text()}
	switch kind {
	case ops.Put, ops.Append:
		op.Value = c.Value.text()
		if c.Value == "null" && kind == ops.Put {
			op.Kind = ops.Delete
		}
		return op, unless(c.Value != "", c.F+" needs its value in the invocation")
	case ops.CAS:
		expect, value, ok := c.Value.pair()
		op.Expect, op.Value = expect.text(), value.text()
		return op, unless(ok, "the value of cas must be [expected, new]")
	}
	return op, nil
}

// Output is what a completion says about an operation, which began with a call that has this [Input].
func Output(c Call, input any, e *Event) (outcome history.Outcome, output any, err error) {
	_, onMap := input.(ops.Op)
	found := e.Type == "fail" && e.F == "cas" && e.Saw != ""
	switch {
	case found && onMap:
		return history.OK, read(e.Saw), nil
	case found:
		return history.OK, Reply{Saw: e.Saw}, nil
	case e.Type == "fail":
		return history.Failed, nil, nil
	case e.Type != "ok":
		return history.Unknown, nil, nil
	case onMap:
		output, err = mapOutput(c, e.Value)
	case input == any(c):
		_, scalar := c.Value.name()
		output = Reply{Value: e.Value, Final: e.Final, echo: scalar && e.Value == c.Value && c.F != "read"}
	default:
		output, err = serviceOutput(c, e.Value)
	}
	return history.OK, output, err
}

func read(v JSON) ops.Result { return ops.Result{Value: v.text(), Found: !v.IsNull()} }

// acknowledges reports a value that only says that a call was done.
func acknowledges(c Call, v JSON) bool {
	return v.IsNull() || v == c.Value || v == "true" || v == `"ok"` || v == `"OK"` || v == `""`
}

func mapOutput(c Call, v JSON) (ops.Result, error) {
	switch {
	case c.F == "get":
		return read(v), unless(v != "", `it has no "value"; a get that has found nothing returns null`)
	case c.F == "cas" && v == "false":
		return ops.Refused(), nil
	case c.F == "cas":
		return ops.Result{OK: true}, unless(acknowledges(c, v), "cas must return true if it has written, and false if it has found another value")
	}
	return ops.Result{OK: true}, unless(c.F == "delete" || acknowledges(c, v), "the completion of "+c.F+" must have the value of its invocation, or none")
}

func serviceOutput(c Call, v JSON) (any, error) {
	switch c.F {
	case Effects:
		ids, ok := v.names()
		return ids, unless(ok, "effects must return a list with the id of a submit for each effect: strings or numbers")
	case Atomic:
		return decision(v)
	case Decisions:
		return decisions(v)
	case Acquire, Renew:
		return grant(c, v)
	case Release:
		if v == "false" {
			return ops.LockResult{Answer: ops.NotOwner}, nil
		}
		return ops.LockResult{Answer: ops.Released}, nil
	case FencedWrite:
		accepted, ok := as[bool](v)
		return accepted, unless(ok, "fenced-write must return true if the write was accepted, and otherwise false")
	case AcceptedTokens:
		return tokens(v)
	case NextID:
		return issued(v)
	}
	return ops.Result{OK: true}, unless(v != "false", `a submit that is ok counts as acknowledged; record a rejected one with "type":"fail"`)
}

func decision(v JSON) (ops.Decision, error) {
	switch d := ops.Decision(v.text()); d {
	case ops.Committed, "true":
		return ops.Committed, nil
	case ops.Aborted, "false":
		return ops.Aborted, nil
	case ops.Undecided:
		return d, nil
	}
	return "", errors.New(`a decision must be "committed" (or true), "aborted" (or false) or "undecided"`)
}

func decisions(v JSON) (map[string]ops.Decision, error) {
	byID, ok := v.decode().(map[string]any)
	if !ok {
		return nil, errors.New(`decisions must return an object with a decision for each id, such as {"t1":"committed"}`)
	}
	all := make(map[string]ops.Decision, len(byID))
	for id, state := range byID {
		var err error
		if all[id], err = decision(Encode(state)); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// ErrNoGrant is about an acquire or a renew that does not say whether its client has the lock.
var ErrNoGrant = errors.New("acquire and renew must return true or a fencing token from 1 if the client has the lock, and otherwise false")

// grant returns a Reply for an acquire without a result. That is a success of Jepsen's mutex, but clients of
// Redis return null if the lock is taken.
func grant(c Call, v JSON) (any, error) {
	r := ops.LockResult{Answer: ops.Granted}
	if c.F == Renew {
		r.Answer = ops.Renewed
	}
	var hasToken bool
	r.Token, hasToken = token(v)
	switch {
	case v == "false":
		return ops.LockResult{Answer: ops.Busy}, nil
	case c.F == Acquire && v != "true" && acknowledges(c, v):
		return Reply{Value: v}, nil
	case v == "true" || hasToken:
		return r, nil
	}
	return nil, ErrNoGrant
}

func tokens(v JSON) ([]uint64, error) {
	texts, ok := v.names()
	all := make([]uint64, len(texts))
	for i := 0; ok && i < len(texts); i++ {
		all[i], ok = token(Encode(texts[i]))
	}
	return all, unless(ok, "accepted-tokens must return a list with the token of each accepted write, in order")
}

// issued reads the ids of next-id, which may come with their issuer.
func issued(v JSON) (any, error) {
	object, ok := v.decode().(map[string]any)
	if !ok {
		return ids(v)
	}
	all, err := ids(Encode(object["ids"]))
	return ops.Issued{IDs: all, By: Encode(object["by"]).text()}, err
}

func ids(v JSON) (any, error) {
	for _, read := range []func(JSON) (any, bool){typed[int64], typed[uint64], typed[string], typed[[]int64], typed[[]uint64], typed[[]string]} {
		if all, ok := read(v); ok {
			return all, nil
		}
	}
	return nil, fmt.Errorf(`%s must return an integer of 64 bits or a string, a list of either, or {"ids":…,"by":"server"}`, NextID)
}

func typed[T any](v JSON) (any, bool) { return as[T](v) }
