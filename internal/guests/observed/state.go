// Package observed holds the states that a guest shows through guest.State, for its view and for invariants.
package observed

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/kernel/role"
)

// A Node is an incarnation of a server that can show its state.
type Node interface {
	// StateFields names what each of its states has. It can be called before the node boots.
	StateFields() []string

	// State is the latest one, or nil. The node may have changed since then.
	State() *State

	// RejectState stops the run with an error, which says how the test has misnamed the state.
	RejectState(why string)
}

// A State is what a server's memory held at one instant.
type State struct {
	At     time.Duration  // in virtual time
	Fields map[string]any // as encoding/json decodes them, with numbers as json.Number

	Printed bool // the program has printed it, and may not print each change
}

// Decode reads the JSON object with which a text begins.
func Decode(text []byte, at time.Duration) (*State, error) {
	var members map[string]json.RawMessage
	if err := json.NewDecoder(bytes.NewReader(text)).Decode(&members); err != nil {
		return nil, fmt.Errorf("%.80q is no JSON object on one line: %w", text, err)
	}
	s := &State{At: at, Fields: make(map[string]any, len(members))}
	for name, member := range members {
		s.Fields[name] = decodeValid(string(member))
	}
	return s, nil
}

// decodeValid has shortcuts for what most states consist of.
func decodeValid(text string) (value any) {
	switch strings.Trim(strings.TrimPrefix(text, "["), "0123456789,") {
	case "":
		return json.Number(text)
	case "]":
		return decodeNumbers(text[1 : len(text)-1])
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	_ = d.Decode(&value) // it is valid
	return value
}

// decodeNumbers lets equal neighbours, such as the terms of a log, share one value.
func decodeNumbers(list string) []any {
	all := make([]any, 0, len(list)/2+1)
	var previous string
	var value any
	for list != "" {
		number, rest, _ := strings.Cut(list, ",")
		if number != previous {
			previous, value = number, json.Number(number)
		}
		all = append(all, value)
		list = rest
	}
	return all
}

// Select replaces the fields by the values at some paths, each under its name.
func (s *State) Select(paths map[string]string) error {
	selected := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(paths)) {
		value, err := follow(s.Fields, strings.Split(strings.TrimSpace(paths[name]), "."))
		if err != nil {
			return fmt.Errorf("the field %q: %w", name, err)
		}
		selected[name] = value
	}
	s.Fields = selected
	return nil
}

// follow applies the rest of a path to each element of an array.
func follow(value any, path []string) (_ any, err error) {
	if len(path) == 0 || value == nil {
		return value, nil
	}
	switch v := value.(type) {
	case map[string]any:
		inner, ok := v[path[0]]
		if !ok {
			return nil, fmt.Errorf("the printed object has no key %s; it has %s", path[0], strings.Join(slices.Sorted(maps.Keys(v)), ", "))
		}
		return follow(inner, path[1:])
	case []any:
		all := make([]any, len(v))
		for i := 0; i < len(v) && err == nil; i++ {
			all[i], err = follow(v[i], path)
		}
		return all, err
	}
	return nil, fmt.Errorf("%v is no object, so it has no key %s", value, path[0])
}

// Role is the field "role" as package role spells it, or else as the program does. A bool says whether the server leads.
func (s *State) Role() string {
	switch s.Fields["role"] {
	case true:
		return "leader"
	case false:
		return "follower"
	}
	name := Text(s.Fields["role"])
	if word := Word(name); role.Of(word) != role.Custom {
		return word
	}
	return name
}

// Word reduces the name of a constant, such as StateLeader or TX_COMMITTED, to its telling part in lower case.
func Word(name string) string {
	word := strings.ToLower(name)
	for _, affix := range []string{"_", ".", "state", "status", "role", "raft", "node", "server", "transaction", "txn", "tx"} {
		word = strings.ReplaceAll(word, affix, "")
	}
	return word
}
