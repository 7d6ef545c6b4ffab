package simtest

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/faults"
)

// lackingFields is a warning if the input of a plan lacks fields that the test's input has, and otherwise "".
// It is no error, because zero is often the right value for a new field.
func (c resolved) lackingFields(plan faults.Plan) string {
	if c.input == nil {
		return ""
	}
	text, _ := plan.Param(c.input.param)
	names := c.input.lacks(text)
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("the plan's parameter %s lacks %s, so the run uses zero, which the test may never draw; add a value to the plan, or delete the plan",
		c.input.param, strings.Join(names, ", "))
}

// missingFields lists the fields of V that a stored value does not have, such as Disk.Size.
func missingFields[V any](text string) []string {
	value, err := decode[V](text)
	if err != nil { // the run reports that
		return nil
	}
	complete, err := json.Marshal(value)
	if err != nil || string(complete) == text {
		return nil
	}
	want, _ := decode[any](string(complete))
	got, _ := decode[any](text)
	return slices.Compact(slices.Sorted(slices.Values(missingKeys(want, got, ""))))
}

// missingKeys compares two JSON values. As in decoding, the case of a key does not matter.
func missingKeys(want, got any, prefix string) (names []string) {
	switch want := want.(type) {
	case []any:
		list, _ := got.([]any)
		for i := range min(len(want), len(list)) {
			names = append(names, missingKeys(want[i], list[i], prefix)...)
		}
	case map[string]any:
		object, _ := got.(map[string]any)
		keys := slices.Sorted(maps.Keys(object))
		for _, key := range slices.Sorted(maps.Keys(want)) {
			i, found := slices.BinarySearch(keys, key)
			if !found {
				i = slices.IndexFunc(keys, func(stored string) bool { return strings.EqualFold(stored, key) })
			}
			if i < 0 {
				names = append(names, prefix+key)
			} else {
				names = append(names, missingKeys(want[key], object[keys[i]], prefix+key+".")...)
			}
		}
	}
	return names
}
