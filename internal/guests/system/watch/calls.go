//go:build linux

package watch

import (
	"reflect"
	"strconv"
	"strings"

	"distsim/internal/guests/system/hooks"
)

// An RPC is a call or a run of a handler. It is nil if those are not reported.
type RPC struct {
	number int
	reply  any
	server *server // of a handler
	caller *caller // of a call in a lab
}

var (
	rpcs int
	sent map[any]*RPC // by *rpc.Call
)

// Call begins an RPC function. Of its receiver and other arguments, one like "Raft.RequestVote" names the method, and
// the rest are taken for the address.
func Call(function string, args, reply any, others ...any) *RPC {
	if !begin() {
		return nil
	}
	defer end()
	from := openCall(others)
	if from == nil && !hooks.ObservedDetail {
		return nil
	}
	if !hooks.ObservedDetail {
		return &RPC{caller: from}
	}
	var address []string
	for _, x := range others {
		if method := methodOf(x); method != "" {
			function = method
		} else {
			address = append(address, endOf(reflect.ValueOf(x)))
		}
	}
	rpcs++
	emit("call", rpcs, strconv.Itoa(int(*hooks.Runtime.Tag())), strings.Join(address, " "), function, message(args))
	return &RPC{number: rpcs, reply: reply, caller: from}
}

func methodOf(x any) string {
	text, _ := x.(string)
	method := text[strings.LastIndexByte(text, '.')+1:]
	if method == text || method < "A" || method >= "[" || strings.ContainsAny(method, "\t:") {
		return ""
	}
	return method
}

// endOf names a labrpc.ClientEnd as its network does, and any other pointer by a number.
func endOf(v reflect.Value) string {
	if end := fieldOf(v, "endname"); end.IsValid() {
		return name(end)
	}
	if v.Kind() == reflect.Pointer {
		return "#" + strconv.Itoa(numberOf(v.Interface()))
	}
	return name(v)
}

// Returned ends an RPC function, with the address of its result: a bool or an error.
func Returned(c *RPC, result any) {
	if c == nil || !begin() {
		return
	}
	defer end()
	c.caller.closeCall()
	if !hooks.ObservedDetail {
		return
	}
	ok := false
	switch r := result.(type) {
	case *bool:
		ok = *r
	case *error:
		ok = *r == nil
	}
	emit("return", c.number, strconv.FormatBool(ok), message(c.reply))
}

// Sent keeps the RPC of a call of net/rpc, which ends in another goroutine.
func Sent(call any, c *RPC) {
	if c == nil || !begin() {
		return
	}
	defer end()
	if sent == nil {
		sent = map[any]*RPC{}
	}
	sent[call] = c
}

// Done takes it back.
func Done(call any) *RPC {
	if !beginDetail() {
		return nil
	}
	defer end()
	c := sent[call]
	delete(sent, call)
	return c
}

// Handle begins a method of a server that looks like the handler of an RPC.
func Handle(self any, method string, args, reply any) *RPC {
	if !beginDetail() {
		return nil
	}
	defer end()
	s := find(self)
	if s == nil {
		return nil
	}
	rpcs++
	emit("handle", rpcs, strconv.Itoa(s.number), method, message(args))
	return &RPC{number: rpcs, reply: reply, server: s}
}

// Handled ends it.
func Handled(h *RPC) {
	if h == nil || !begin() {
		return
	}
	defer end()
	if len(h.server.locks) == 0 {
		h.server.sample(nil)
	}
	emit("handled", h.number, message(h.reply))
}
