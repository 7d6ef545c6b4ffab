package main

import (
	"bufio"
	"encoding/json"
	"math/rand/v2"
	"os"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["customer"] = customer
	roles["audit"] = audit
	roles["probe"] = probe
	roles["audit-by-keys"] = auditByKeys
}

// pace runs the steps of a client.
func pace(step func()) {
	for range 8 {
		time.Sleep(rand.N(400 * time.Millisecond))
		step()
	}
}

func submit(host string) {
	id := guest.Unique()
	_, _ = guest.Do(ops.Submit{ID: id}, func() ([]string, error) { return call(host, "submit", id) })
}

// customer HOST submits some work.
func customer(args []string) { pace(func() { submit(args[0]) }) }

// audit HOST KIND… lists the effects.
func audit(args []string) {
	for _, kind := range args[1:] {
		_, _ = guest.Do(ops.Effects{Of: kind}, func() ([]string, error) { return call(args[0], "list", kind) })
	}
}

// probe is audit after a submission of its own.
func probe(args []string) {
	submit(args[0])
	audit(args)
}

// auditByKeys HOST reads back the keys that the clients have got.
func auditByKeys(args []string) {
	recorded, err := os.Open(os.Getenv("SIM_RECORDED"))
	check(err)
	_, _ = guest.Do(ops.Effects{}, func() ([]string, error) {
		request := []string{"get"}
		for lines := bufio.NewScanner(recorded); lines.Scan(); {
			var line struct {
				Type, F string
				Value   json.RawMessage
			}
			check(json.Unmarshal(lines.Bytes(), &line))
			if line.Type == "ok" && line.F == "submit" {
				var keys []string
				check(json.Unmarshal(line.Value, &keys))
				request = append(request, keys...)
			}
		}
		return call(args[0], request...)
	})
}
