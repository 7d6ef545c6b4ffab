package work

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/cmd/internal/guestbuild"
	"distsim/cmd/internal/projects"
	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// Hunt is the record of one. Any build may list it and read its results, but only its own resumes it.
type Hunt struct {
	ID    string    `json:"id"`
	Build string    `json:"build"`
	Begun time.Time `json:"begun"`

	// Guests identifies their executables. Each process compiles its own, so Build does not cover them.
	Guests string `json:"guests,omitempty"`

	// Baseline names the object with the baseline of a test that has a fault matrix, which its workers then need not make.
	Baseline string `json:"baseline,omitempty"`
	baseline []byte // the content of that object; nil: this process does not have it

	Scenario string            `json:"scenario"`
	Params   []scenarios.Value `json:"params"`
	From     uint64            `json:"from"`
	To       uint64            `json:"to"`
	For      time.Duration     `json:"for_ns"`
	Keep     bool              `json:"keep_going"`
	Declared int               `json:"declared"`
	Drawn    bool              `json:"drawn"`
	BlackBox bool              `json:"black_box,omitempty"`
	Budget   checker.Budget    `json:"budget"`
	Accept   []string          `json:"accept,omitempty"`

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
func NewHunt(h *engine.Hunt, build string) *Hunt {
	guests, _ := guestbuild.Of(h) // the workers report an error
	record := &Hunt{ID: strings.ToLower(rand.Text()[:10]), Build: build, Guests: guests, Begun: time.Now(), Scenario: h.Scenario.Name, Params: h.Params,
		From: h.From, To: h.To, For: h.For, Keep: h.Keep, Declared: h.Declared, Drawn: h.Drawn, BlackBox: h.BlackBox, Budget: h.Scenario.Budget,
		Accept: h.Scenario.Accepted()}
	if h.Scenario.Test != nil {
		record.baseline = h.Scenario.Test.Baseline()
	}
	if record.baseline != nil {
		record.Baseline = record.ID + "/baseline-1.json"
	}
	return record
}

// ErrOtherGuests is what Open returns where a hunt's guests compile to other executables, or not at all.
var ErrOtherGuests = errors.New("this process cannot build the guests that the hunt began with")

// Open is the hunt that the record describes. Only a hunt of a Compose project needs an Opener.
func (h *Hunt) Open(all []*scenarios.Scenario, open projects.Opener) (*engine.Hunt, error) {
	found, err := h.scenario(all, open)
	if err != nil {
		return nil, err
	}
	hunt := h.of(*found)
	if h.baseline != nil && found.Test != nil {
		test := found.Test.WithBaseline(h.baseline)
		hunt.Scenario.Test, hunt.Scenario.Elsewhere = test, test.Run
	}
	if h.Guests == "" {
		return hunt, nil
	}
	switch guests, err := guestbuild.Of(hunt); {
	case err != nil:
		return nil, fmt.Errorf("%w: %w", ErrOtherGuests, err)
	case guests != h.Guests && found.Test != nil:
		return nil, fmt.Errorf("%w; run every simfleet of a hunt in an equal copy of the project, with the same programs installed", ErrOtherGuests)
	case guests != h.Guests:
		return nil, fmt.Errorf("%w; run every simfleet of a hunt on the same sources, Go version and architecture", ErrOtherGuests)
	}
	return hunt, nil
}

// scenario is one of the program's own, or else a Compose project in the working directory.
func (h *Hunt) scenario(all []*scenarios.Scenario, open projects.Opener) (*scenarios.Scenario, error) {
	if found, ok := scenarios.Find(all, h.Scenario); ok {
		return found, nil
	}
	if h.Scenario != projects.Scenario || open == nil {
		return nil, fmt.Errorf("this program has no scenario %q", h.Scenario)
	}
	found, err := open(h.Params)
	if err != nil {
		return nil, fmt.Errorf("%w; start simfleet in a copy of the project: %w", ErrOtherGuests, err)
	}
	return found, nil
}

func (h *Hunt) of(s scenarios.Scenario) *engine.Hunt {
	s.Budget = h.Budget
	return &engine.Hunt{Scenario: s.Accepting(h.Accept), Params: h.Params, From: h.From, To: h.To, Keep: h.Keep, Declared: h.Declared, Drawn: h.Drawn,
		BlackBox: h.BlackBox, For: h.For, Spent: h.Spent}
}

// validID matches one word of a key. nats.go refuses most other characters, and a purge takes some as wildcards.
var validID = regexp.MustCompile(`^[\w-]{1,64}$`)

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
	ids, err := b.Keys(ctx, huntKeys)
	var h *Hunt
	if i := slices.IndexFunc(ids, func(id string) bool { return strings.EqualFold(id, strings.TrimSpace(typed)) }); i >= 0 {
		h, err = load(ctx, b, ids[i])
	}
	if h == nil && err == nil {
		err = fmt.Errorf("there is no hunt %q; 'simfleet status' with the same --nats or --store lists them", typed)
	}
	return h, err
}

// List reads all records, the oldest first.
func List(ctx context.Context, b *broker.Broker) ([]*Hunt, error) {
	ids, err := b.Keys(ctx, huntKeys)
	all := []*Hunt{}
	for i := 0; i < len(ids) && err == nil; i++ {
		var h *Hunt
		if h, err = load(ctx, b, ids[i]); h != nil {
			all = append(all, h)
		}
	}
	slices.SortFunc(all, func(a, b *Hunt) int { return a.Begun.Compare(b.Begun) })
	return all, err
}

// load reads a record, with its present state; nil if there is none.
func load(ctx context.Context, b *broker.Broker, id string) (*Hunt, error) {
	if !validID.MatchString(id) { // not written by simfleet
		return nil, nil
	}
	h, err := broker.Get[Hunt](ctx, b, huntKeys+id)
	if h == nil {
		return nil, err
	}
	if h.ID != id || h.From > h.To || !filepath.IsLocal(strings.ReplaceAll(h.Scenario, "/", "-")+"-") { // plans are named after it
		return nil, fmt.Errorf("the record of hunt %s is damaged; delete it with 'nats kv purge SIMFLEET %s%[1]s'", id, huntKeys)
	}
	if h.State, err = h.state(ctx, b); h.State == Running && time.Since(h.Watched) > silence {
		h.State = Abandoned
	}
	return h, err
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

// Stuck reports whether the storage is too full to end the round. Its watcher cannot write either, so the
// hunt has stopped, whatever its record says.
func (h *Hunt) Stuck(ctx context.Context, b *broker.Broker) (bool, error) {
	probe := h.key("trouble.probe", h.Round) // no smaller than what End writes
	if _, err := broker.First(ctx, b, probe, Stopped); errors.Is(err, broker.ErrFull) {
		return true, nil
	} else if err != nil {
		return false, err
	}
	return false, b.Purge(ctx, probe)
}

// Forget deletes the record, results and plans. That its rounds are over stays known, for the items
// that are still queued.
func (h *Hunt) Forget(ctx context.Context, b *broker.Broker) error {
	if h.State == Abandoned && h.End(ctx, b, Stopped) == nil { // with full storage nothing is written anyway
		broker.Sleep(ctx, broker.MinLease) // until its workers have noticed
	}
	for _, keys := range []string{"result.>", "range.>", "tries.>", "trouble.>", "differs", "recheck"} {
		if err := b.Purge(ctx, h.key(keys)); err != nil {
			return err
		}
	}
	if err := b.DeleteObjects(ctx, h.ID+"/"); err != nil {
		return err
	}
	if err := h.End(ctx, b, Stopped); err != nil && !errors.Is(err, broker.ErrFull) { // other hunts may still fill it
		return err
	}
	return b.Purge(ctx, huntKeys+h.ID)
}
