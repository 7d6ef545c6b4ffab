package simtest

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"distsim/internal/text/exactjson"
)

// missingFields lists the fields of V that a stored value does not have, such as Disk.Size.
func missingFields[V any](text string) []string {
	value, err := exactjson.Decode[V](text)
	if err != nil { // the run reports that
		return nil
	}
	complete, err := json.Marshal(value)
	if err != nil || string(complete) == text {
		return nil
	}
	want, _ := exactjson.Decode[any](string(complete))
	got, _ := exactjson.Decode[any](text)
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
