package witness

import (
	"reflect"
	"slices"

	"distsim/internal/jepsen"
	"distsim/sim/history/ops"
)

// mayShare is false if two requests are known to be about different data.
func mayShare(a, b any) bool {
	if s, ok := a.(ops.Sharing); ok && reflect.TypeOf(a) == reflect.TypeOf(b) {
		return s.Shares(b)
	}
	first, second := keysOf(a), keysOf(b)
	return first == nil || second == nil || slices.ContainsFunc(first, func(key string) bool { return slices.Contains(second, key) })
}

// keysOf lists the keys or locks that a request names; nil if it may be about any.
func keysOf(input any) (keys []string) {
	switch in := input.(type) {
	case jepsen.Call:
		if !in.Key.IsNull() {
			keys = []string{string(in.Key)}
		}
	case ops.Lock:
		keys = []string{in.Name}
	case ops.FencedWrite:
		keys = []string{in.Lock}
	case ops.Txn:
		for _, step := range in.Steps {
			keys = append(keys, step.Key)
		}
	case ops.Kafka:
		keys = slices.Clone(in.Keys)
		if in.Kind == ops.Send {
			keys = []string{in.Key}
		}
		for _, at := range in.Offsets {
			keys = append(keys, at.Key)
		}
	}
	return keys
}
