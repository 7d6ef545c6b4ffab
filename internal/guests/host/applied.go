package host

import (
	"fmt"
	"slices"
	"strconv"

	"distsim/internal/guests/observed"
)

// A guest cannot call sim.Env.Applied, so it shows the arguments in two fields of its view.
const (
	positionField = "applied"
	valueField    = "applied_value"
)

// reportApplied takes the texts of those fields. It ignores what a server shows before it has applied anything: no value,
// or no position, or a negative one.
func (n *node) reportApplied(position, value string) {
	null := observed.Text(nil)
	number, err := strconv.ParseInt(position, 10, 64)
	switch {
	case value == "" || value == null || position == null || number < 0:
	case err != nil:
		n.reject("Views or State", fmt.Sprintf("the field %s needs its position in the field %s, as a whole number, but that has %q", valueField, positionField, position))
	default:
		n.proc.Applied(uint64(number), value)
	}
}

// textOf is "" for a field that has not been set.
func (l *logs) textOf(name string) string {
	if i := slices.IndexFunc(l.fields, func(f field) bool { return f.name == name }); i >= 0 {
		return l.fields[i].text
	}
	return ""
}
