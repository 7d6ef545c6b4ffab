package timescale

import (
	"fmt"
	"strings"

	"distsim/sim"
)

// The name of Scale.Awaited in plans, and its value for no server.
const awaitedParam, noneAwaited = "awaited", "none"

// Awaited are the servers and jobs for which test commands wait. Those begin before a plan's start, so that does not
// tell when they did.
type Awaited []sim.NodeID

// String is the value of the parameter, such as "n1 n3".
func (a Awaited) String() string {
	if len(a) == 0 {
		return noneAwaited
	}
	return strings.Trim(fmt.Sprint([]sim.NodeID(a)), "[]")
}

func parseAwaited(text string) (Awaited, error) {
	a := Awaited{}
	if text == noneAwaited {
		return a, nil
	}
	for word := range strings.FieldsSeq(text) {
		id, err := sim.ParseNodeID(word)
		if err != nil || !id.IsServer() {
			return nil, fmt.Errorf(`the plan's parameter %s is %q; it must list servers, such as "n1 n3", or be %s`, awaitedParam, text, noneAwaited)
		}
		a = append(a, id)
	}
	return a, nil
}
