package main

import (
	"errors"
	"fmt"
	"math/rand/v2"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["primary"] = primary
	roles["backup"] = backup
	roles["editor"] = func([]string) { pace(edit) }
}

type versioned struct {
	Version uint64
	Value   string
}

// primary numbers the writes of each key, and acknowledges one when the backup has it.
func primary([]string) {
	data := map[string]versioned{}
	load(&data)
	listen(func(r []string) []string {
		key, value := r[1], r[2]
		data[key] = versioned{data[key].Version + 1, value}
		if !has("forgets-versions") {
			save(data)
		}
		if _, err := call("backup", "copy", key, value, fmt.Sprint(data[key].Version)); err != nil && !has("acks-alone") {
			return nil
		}
		return []string{"stored"}
	})
}

// backup answers the reads, as the tail does in chain replication. It ignores a copy that has been overtaken.
func backup([]string) {
	data := map[string]versioned{}
	load(&data)
	listen(func(r []string) []string {
		key := r[1]
		if r[0] == "copy" && number(r[3]) > data[key].Version {
			data[key] = versioned{number(r[3]), r[2]}
			save(data)
		}
		return []string{data[key].Value}
	})
}

// edit reads a key, and then writes it.
func edit() {
	key, value := fmt.Sprint("k", rand.N(2)), guest.Unique()
	_, _ = guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
		reply, err := call("backup", "get", key)
		if err != nil {
			return ops.Result{}, guest.Refused(err)
		}
		return ops.Result{Value: reply[0], Found: reply[0] != ""}, nil
	})
	_, _ = guest.Do(ops.Op{Kind: ops.Put, Key: key, Value: value}, func() (ops.Result, error) {
		reply, err := call("primary", "put", key, value)
		if err == nil && len(reply) == 0 {
			err = errors.New("the backup has not answered")
		}
		return ops.Result{OK: true}, err
	})
}
