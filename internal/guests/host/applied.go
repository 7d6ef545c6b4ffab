package host

import (
	"fmt"
	"slices"
)

// A guest cannot call sim.Env.Applied, so it shows the arguments in two fields of its view.
const (
	positionField = "applied"
	valueField    = "applied_value"
)

// reportApplied follows a line or a state that has set the value.
func (n *node) reportApplied() {
	position := n.logs.field(positionField)
	value := n.logs.field(valueField)
	if !position.numeric || position.number < 0 {
		n.reject("Views or State", fmt.Sprintf("the field %s needs its position in the field %s, as a whole number, but that has %q", valueField, positionField, position.text))
		return
	}
	n.proc.Applied(uint64(position.number), value.text)
}

// field is zero if it has not been set.
func (l *logs) field(name string) field {
	if i := slices.IndexFunc(l.fields, func(f field) bool { return f.name == name }); i >= 0 {
		return l.fields[i]
	}
	return field{}
}

// endFields follows the fields that one line or state has set.
func (l *logs) endFields() {
	if l.hasNewValue {
		l.hasNewValue = false
		l.applied()
	}
}
