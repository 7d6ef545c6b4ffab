package kit

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
)

// Draws is the values that hunts draw parameters from, by name.
type Draws map[string][]string

// Drawing lets hunts draw parameters.
func Drawing(params []engine.Param, from Draws) []engine.Param {
	known := 0
	for i := range params {
		if values, ok := from[params[i].Name]; ok {
			params[i].Draw = values
			known++
		}
	}
	if known < len(from) {
		panic(fmt.Sprintf("scenarios: hunt values are given for the parameters %v, but only %d of them exist", slices.Sorted(maps.Keys(from)), known))
	}
	return params
}

// Counts are whole numbers as texts.
func Counts(n ...int) []string {
	out := make([]string, len(n))
	for i, x := range n {
		out[i] = strconv.Itoa(x)
	}
	return out
}

// Defaults changes the defaults of some parameters.
func Defaults(params []engine.Param, to ...engine.Value) []engine.Param {
	for i := range params {
		for _, v := range to {
			if params[i].Name == v.Name {
				params[i].Default = v.Text
			}
		}
	}
	return params
}

// SnapshotsParam is how often servers compact their log.
func SnapshotsParam(every string) engine.Param {
	return engine.Param{Name: "snapshots", Default: every, Max: 1_000_000, Help: "log entries between snapshots, after which a server compacts its log; 0: no snapshots"}
}

// Progress is the property that a healed core gets something done.
const Progress = faults.ProgressProperty

// Seconds is a duration in whole seconds, for bounds.
func Seconds(n int) time.Duration { return time.Duration(n) * time.Second }
