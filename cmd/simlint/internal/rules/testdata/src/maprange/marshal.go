package maprange

import (
	"encoding/json/v2"
	"io"
)

type entry struct {
	Next  *entry
	Names []string
	cache map[int]int
}

type snapshot struct{ Shards []map[string]int }

func marshal(w io.Writer, m map[string]int, anything any) {
	json.Marshal(m)                            // want `maprange: encoding/json/v2.Marshal writes maps in random order; pass it json.Deterministic\(true\)`
	json.Marshal(anything)                     // want `maprange: encoding/json/v2.Marshal `
	json.Marshal(m, json.Deterministic(false)) // want `maprange: encoding/json/v2.Marshal `
	json.MarshalWrite(w, &snapshot{})          // want `maprange: encoding/json/v2.MarshalWrite`
	json.Marshal(m, json.Deterministic(true))
	json.MarshalWrite(w, entry{})
}
