package work

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/cmd/simfleet/broker"
	"distsim/scenarios"
)

// Hunt is the record of one. Any build may list it, but only its own reads its results.
type Hunt struct {
	ID    string    `json:"id"`
	Build string    `json:"build"`
	Begun time.Time `json:"begun"`

	Scenario string            `json:"scenario"`
	Params   []scenarios.Value `json:"params"`
	From     uint64            `json:"from"`
	To       uint64            `json:"to"`
	For      time.Duration     `json:"for_ns"`
	Keep     bool              `json:"keep_going"`
	Declared int               `json:"declared"`
	Drawn    bool              `json:"drawn"`
	Budget   checker.Budget    `json:"budget"`

	Round    int           `json:"round"` // from 1
	State    State         `json:"state"`
	Ran      uint64        `json:"ran"` // seeds, from the first on without gaps
	Failures int           `json:"failures"`
	Spent    time.Duration `json:"spent_ns"`
	Watched  time.Time     `json:"watched"` // when all this was written
}

// State is that of a hunt's latest round.
type State string

// The states of a hunt.
const (
	Running   State = "running"
	Abandoned State = "abandoned" // its watcher is gone, so no more work is offered
	Stopped   State = "stopped"
	Done      State = "done"
)

const (
	huntKeys = "hunts."
	silence  = 30 * time.Second // of a watcher, after which its hunt counts as abandoned
)

// NewHunt is the record of a hunt that has not begun.
func NewHunt(h *scenarios.Hunt, build string) *Hunt {
	return &Hunt{ID: strings.ToLower(rand.Text()[:10]), Build: build, Begun: time.Now(), Scenario: h.Scenario.Name, Params: h.Params,
		From: h.From, To: h.To, For: h.For, Keep: h.Keep, Declared: h.Declared, Drawn: h.Drawn, Budget: h.Scenario.Budget}
}

// Open is the hunt that the record describes.
func (h *Hunt) Open(all []*scenarios.Scenario) (*scenarios.Hunt, error) {
	found, ok := scenarios.Find(all, h.Scenario)
	if !ok {
		return nil, fmt.Errorf("this program has no scenario %q", h.Scenario)
	}
	s := *found
	s.Budget = h.Budget
	return &scenarios.Hunt{Scenario: &s, Params: h.Params, From: h.From, To: h.To, Keep: h.Keep, Declared: h.Declared, Drawn: h.Drawn, For: h.For}, nil
}

// timeLeft is how long new ranges may be begun, while the hunt is watched.
func (h *Hunt) timeLeft() time.Duration {
	return cmp.Or(h.For, math.MaxInt64) - h.Spent - time.Since(h.Watched)
}

// key is one of the hunt's in the ledger: see the package comment.
func (h *Hunt) key(words ...any) string {
	key := "hunt." + h.ID
	for _, w := range words {
		key += fmt.Sprint(".", w)
	}
	return key
}

// Find reads the record of a hunt whose ID a person has typed.
func Find(ctx context.Context, b *broker.Broker, typed string) (*Hunt, error) {
	all, err := List(ctx, b)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(h *Hunt) bool { return strings.EqualFold(h.ID, strings.TrimSpace(typed)) })
	if i < 0 {
		return nil, fmt.Errorf("there is no hunt %q; 'simfleet status' with the same --nats or --store lists them", typed)
	}
	return all[i], nil
}

// List reads all records, the oldest first.
func List(ctx context.Context, b *broker.Broker) ([]*Hunt, error) {
	ids, err := b.Keys(ctx, huntKeys)
	all := []*Hunt{}
	for i := 0; i < len(ids) && err == nil; i++ {
		var h *Hunt
		if h, err = broker.Get[Hunt](ctx, b, huntKeys+ids[i]); h != nil {
			all = append(all, h)
			if h.State, err = h.state(ctx, b); h.State == Running && time.Since(h.Watched) > silence {
				h.State = Abandoned
			}
		}
	}
	slices.SortFunc(all, func(a, b *Hunt) int { return a.Begun.Compare(b.Begun) })
	return all, err
}

// state is Running until the round has been ended.
func (h *Hunt) state(ctx context.Context, b *broker.Broker) (State, error) {
	over, err := broker.Get[State](ctx, b, h.key("over", h.Round))
	if over == nil {
		return Running, err
	}
	return *over, nil
}

// End ends the round, unless it has ended. Its watcher and its workers notice within a second.
func (h *Hunt) End(ctx context.Context, b *broker.Broker, as State) error {
	state, err := broker.First(ctx, b, h.key("over", h.Round), as)
	if err == nil {
		h.State = *state
	}
	return err
}

// Forget deletes the record, results and plans. That its rounds are over stays known, for the items
// that are still queued.
func (h *Hunt) Forget(ctx context.Context, b *broker.Broker) error {
	if h.State == Abandoned && h.End(ctx, b, Stopped) == nil { // with full storage nothing is written anyway
		broker.Sleep(ctx, broker.MinLease) // until its workers have noticed
	}
	for _, keys := range []string{"result.>", "range.>", "tries.>", "trouble.>", "differs"} {
		if err := b.Purge(ctx, h.key(keys)); err != nil {
			return err
		}
	}
	if err := b.DeleteObjects(ctx, h.ID+"/"); err != nil {
		return err
	}
	if err := h.End(ctx, b, Stopped); err != nil {
		return err
	}
	return b.Purge(ctx, huntKeys+h.ID)
}
