package work

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
)

// recheck is the outcome of running a hunt's first seeds again at its end. It is stored because no other
// build can repeat it.
type recheck struct{ Setback *engine.Setback }

// SaveRecheck makes hunt store the outcome of its determinism check when it ends.
func (w *Watcher) SaveRecheck(hunt *engine.Hunt) {
	hunt.Every = math.MaxInt64
	hunt.Save = func(state engine.HuntState) {
		if !state.Over || w.Hunt.State != Done {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), farewell)
		defer cancel()
		var final struct{ Report engine.HuntReport }
		err := json.Unmarshal(state.Data, &final)
		if err == nil {
			_, err = broker.First(ctx, w.Broker, w.Hunt.key("recheck"), recheckOf(&final.Report))
		}
		if err != nil {
			w.Note(fmt.Sprintf("the outcome of the determinism check could not be stored: %v", err))
		}
	}
}

func recheckOf(r *engine.HuntReport) recheck {
	for _, x := range r.Failures {
		if x.Property == run.DeterministicProperty {
			return recheck{&engine.Setback{Kind: "nondeterministic", From: x.Seed, To: x.Seed,
				Detail: fmt.Sprintf("seed %d is not deterministic: %s", x.Seed, x.Detail)}}
		}
		if strings.HasPrefix(x.Cause, "frozen: two nodes share") { // which only a repeated seed shows, so no batch has it
			return recheck{&engine.Setback{Kind: x.Property, From: x.Seed, To: x.Seed, Detail: fmt.Sprintf("seed %d: %s", x.Seed, x.Detail)}}
		}
	}
	return recheck{r.Setback}
}

// Stored is the hunt as another build has stored it. Its report needs no scenario: if this program lacks
// the one that was hunted, Scenario has only a name.
func (w *Watcher) Stored(all []*scenarios.Scenario) *engine.Hunt {
	s, err := w.Hunt.scenario(all, w.Projects)
	if err != nil {
		s = &scenarios.Scenario{Name: w.Hunt.Scenario}
	}
	hunt := w.Hunt.of(*s)
	hunt.OtherBuild, hunt.Crew = true, w.readStored
	return hunt
}

// readStored is Read, and then the stored determinism check.
func (w *Watcher) readStored(ctx context.Context, enter func(*engine.Batch) (bool, error)) error {
	if err := w.Read(ctx, enter); err != nil {
		return err
	}
	check, err := broker.Get[recheck](ctx, w.Broker, w.Hunt.key("recheck"))
	if check != nil && check.Setback != nil {
		return check.Setback
	}
	if check == nil && err == nil {
		w.Note("the store does not say whether the hunt's first seeds passed the determinism check, so this report leaves that out")
	}
	return err
}
