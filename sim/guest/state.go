package guest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/internal/guests/host"
)

// A State shows values in a program's memory to invariants, fault targets and reports, as the fields of its view.
// It has either Type or Prefix. The source of a Go program needs no edit; docs/reference/own-protocol.md has an example.
//
// The fields are read when the server is at rest: all goroutines wait, none of them for a sync or in a stall, and none
// holds a mutex of the struct. So no half-made change is seen, and some brief states are not seen at all.
type State struct {
	// Type is a struct of a program from Build or Package, of which a process has one value. Name that of a library
	// with its package, as in raft.Raft or github.com/hashicorp/raft.Raft.
	Type string

	// Prefix is for a program in any language that prints its state. On each such line, a JSON object follows this text.
	Prefix string

	// Fields says where each value is. With Prefix, that is a key of the object, or nested keys between dots. With
	// Type, it is one of these:
	//   - A path of fields, which may be unexported, such as "log.entries.Term". It leads through pointers,
	//     interfaces and atomic types, and through each element of a slice or map.
	//   - An expression of the struct's fields and methods, such as "state == Leader".
	//   - A function, such as "func(r *Raft) int { return r.me + 1 }".
	//
	// The last two are compiled in the file that declares the struct, and must only read.
	//
	// The names "applied" and "applied_value" are for [sim.ReplicasAgree], as in a [Pattern].
	Fields map[string]string
}

// observed compiles a program again, so that it reports the state. After an error it returns the program as it is.
func (s State) observed(plain *host.GoProgram) (*host.GoProgram, error) {
	if s.Type == "" {
		return plain, nil
	}
	text, _ := json.Marshal(s) // it has only strings
	target := plain.Target
	target.State = string(text)
	target.Report = nil // Go's cover tool ignores overlays
	exe, err := host.Compile(target)
	if err != nil {
		return plain, err
	}
	return &host.GoProgram{Target: target, Built: exe}, nil
}

func (p Program) checkState() error {
	switch s := p.State; {
	case s.Type == "" && s.Prefix == "" && len(s.Fields) == 0:
		return nil
	case (s.Type == "") == (s.Prefix == ""):
		return errors.New("Program.State needs either Type, for a struct of a Go program, or Prefix, for printed lines of JSON")
	case s.Type != "" && (p.native || p.fn != ""):
		return errors.New("Program.State.Type is only for programs from Build or Package; print lines of JSON, and set Prefix instead")
	case len(s.Fields) == 0:
		return errors.New(`Program.State has no Fields; name some, as in {"term": "currentTerm"}`)
	}
	for _, name := range slices.Sorted(maps.Keys(p.State.Fields)) {
		if name == "" || strings.TrimSpace(p.State.Fields[name]) == "" {
			return fmt.Errorf(`Program.State.Fields has %q: %q; give both a name and a field, as in "term": "currentTerm"`, name, p.State.Fields[name])
		}
	}
	return nil
}
