// Package labrpc is a small stand-in for a course's network, with the names that simctl stress knows.
package labrpc

import (
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"
)

// A Network connects ends to servers.
type Network struct {
	LosesReplies bool // some

	targets, enabled, servers sync.Map
}

// A ClientEnd leads to one server.
type ClientEnd struct {
	endname any
	network *Network
}

// MakeEnd returns an end that is neither connected nor enabled.
func (n *Network) MakeEnd(name any) *ClientEnd { return &ClientEnd{name, n} }

// Connect says where an end leads.
func (n *Network) Connect(end, server any) { n.targets.Store(end, server) }

// Enable says whether it works.
func (n *Network) Enable(end any, on bool) { n.enabled.Store(end, on) }

// AddServer gives a name the methods of a value.
func (n *Network) AddServer(name, server any) { n.servers.Store(name, server) }

// DeleteServer takes them away.
func (n *Network) DeleteServer(name any) { n.servers.Delete(name) }

func (e *ClientEnd) receiver() any {
	name, _ := e.network.targets.Load(e.endname)
	server, _ := e.network.servers.Load(name)
	if on, _ := e.network.enabled.Load(e.endname); on != true {
		return nil
	}
	return server
}

// Call reports whether a reply has come.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	time.Sleep(time.Duration(1+rand.Intn(20)) * time.Millisecond)
	server := e.receiver()
	if server == nil {
		return false
	}
	_, name, _ := strings.Cut(method, ".")
	reflect.ValueOf(server).MethodByName(name).Call([]reflect.Value{reflect.ValueOf(args), reflect.ValueOf(reply)})
	time.Sleep(time.Millisecond)
	return e.receiver() == server && !(e.network.LosesReplies && rand.Intn(4) == 0)
}
