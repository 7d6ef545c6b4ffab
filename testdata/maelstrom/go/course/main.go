// Course is the program of docs/programs/maelstrom.md. It solves challenge 3b of Gossip Glomers, but not 3c; retry.diff fixes that.
package main

import (
	"encoding/json"
	"log"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

var (
	node = maelstrom.NewNode()

	mu         sync.Mutex
	neighbours []string
	values     = []int{}
)

func main() {
	node.Handle("topology", onTopology)
	node.Handle("broadcast", onBroadcast)
	node.Handle("read", onRead)
	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}

func onTopology(m maelstrom.Message) error {
	var body struct{ Topology map[string][]string }
	if err := json.Unmarshal(m.Body, &body); err != nil {
		return err
	}
	mu.Lock()
	defer mu.Unlock()
	neighbours = body.Topology[node.ID()]
	return node.Reply(m, map[string]any{"type": "topology_ok"})
}

func onBroadcast(m maelstrom.Message) error {
	var body struct{ Message int }
	if err := json.Unmarshal(m.Body, &body); err != nil {
		return err
	}
	mu.Lock()
	defer mu.Unlock()
	if !slices.Contains(values, body.Message) {
		values = append(values, body.Message)
		for _, peer := range neighbours {
			if peer != m.Src {
				go tell(peer, body.Message)
			}
		}
	}
	return node.Reply(m, map[string]any{"type": "broadcast_ok"})
}

func onRead(m maelstrom.Message) error {
	mu.Lock()
	defer mu.Unlock()
	return node.Reply(m, map[string]any{"type": "read_ok", "messages": values})
}

func tell(peer string, value int) {
	body := map[string]any{"type": "broadcast", "message": value}
	node.RPC(peer, body, func(maelstrom.Message) error { return nil })
}
