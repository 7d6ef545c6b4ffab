package remote

import (
	"bytes"
	"encoding/gob"
	"testing"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/run/reenact"
)

func TestTheOtherProcessSuppliesItsOwnSearch(t *testing.T) {
	ask := &run.Minimize{Property: "kept", Restrictions: reenact.Restrictions{NoQuotas: true}}
	sent, err := requestOf(faults.Plan{Version: faults.Version, Scenario: "store", Seed: 1}, run.Options{Shortcuts: run.Shortcuts{Minimize: ask}})
	if err != nil {
		t.Fatal(err)
	}
	var wire bytes.Buffer
	if err := gob.NewEncoder(&wire).Encode(sent); err != nil {
		t.Fatal(err)
	}
	var received request
	if err := gob.NewDecoder(&wire).Decode(&received); err != nil {
		t.Fatal(err)
	}
	if got := received.options().Shortcuts.Minimize; got.Search == nil || got.Property != "kept" || !got.NoQuotas {
		t.Errorf("got %+v, want %+v with a search", got, ask)
	}
}
