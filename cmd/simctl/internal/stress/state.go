package stress

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/internal/check/raftmirror"
)

// stateNames are what --state can name. GetState gives the role and the term.
var stateNames = []string{"vote", "commit", "log", "snapshot", "snapshotTerm"}

// stateFields are the fields or expressions of Options.State, by name.
func (o *Options) stateFields() map[string]string {
	fields := map[string]string{}
	for _, pair := range o.State {
		name, field, _ := strings.Cut(pair, "=")
		fields[name] = field
	}
	return fields
}

func (o *Options) namedState() []string { return slices.Sorted(maps.Keys(o.stateFields())) }

func (o *Options) checkState() error {
	for _, pair := range o.State {
		name, field, _ := strings.Cut(pair, "=")
		if !slices.Contains(stateNames, name) || strings.TrimSpace(field) == "" {
			return fmt.Errorf("--state %s: want NAME=FIELD, such as vote=votedFor; the names are %s", pair, strings.Join(stateNames, ", "))
		}
	}
	names := o.namedState()
	switch {
	case len(names) > 0 && o.Server != "":
		return errors.New("--state is for the Raft of a course lab, whose safety is not checked with --server; omit one of them")
	case len(names) > 0 && !slices.Contains(names, "log"):
		return errors.New("--state: a vote, commit index or snapshot is checked only with its log; name that too, as in --state log=log")
	}
	return stateError(raftmirror.Fields(names).Check())
}

func stateError(err error) error {
	if err != nil {
		return fmt.Errorf("--state: %w", err)
	}
	return nil
}
