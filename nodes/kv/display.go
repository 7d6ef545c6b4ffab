package kv

import "distsim/sim/history/ops"

// Describe labels a command of the log in the player: k1=a.
func (*Store) Describe(encoded []byte) string {
	var c command
	if c.decode(encoded) != nil {
		return ""
	}
	switch c.kind {
	case ops.Put:
		return string(c.key) + "=" + string(c.value)
	case ops.Append:
		return string(c.key) + "+=" + string(c.value)
	}
	return c.kind.String() + " " + string(c.key)
}
