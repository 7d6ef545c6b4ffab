package work

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"time"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
)

// item is a range of seeds with all that a worker needs for it.
type item struct {
	Hunt     Hunt
	From, To uint64
}

const maxItem = 1 << 20 // bytes

// parseItem refuses what no watcher would offer.
func parseItem(data []byte) (*item, error) {
	if len(data) > maxItem {
		return nil, fmt.Errorf("it has %d bytes, more than the limit of %d MiB", len(data), maxItem>>20)
	}
	var it item
	switch err := json.Unmarshal(data, &it); {
	case err != nil:
		return nil, err
	case !validID.MatchString(it.Hunt.ID):
		return nil, fmt.Errorf("%.70q is not a hunt ID", it.Hunt.ID)
	case it.From > it.To || it.To-it.From >= mostSeeds:
		return nil, fmt.Errorf("seeds %d-%d are not a range of 1 to %d seeds", it.From, it.To, mostSeeds)
	}
	return &it, nil
}

// result is what a range came to. Of Data, Object, Fatal and Error one is set.
type result struct {
	Worker string
	Took   time.Duration

	Data   json.RawMessage `json:",omitempty"` // a packed batch
	Object string          `json:",omitempty"` // has one that is too large for a message
	Fatal  *engine.Setback `json:",omitempty"`
	Error  string          `json:",omitempty"` // why the scenario cannot run a seed
}

// packed is a batch whose plans are objects.
type packed struct {
	*engine.Batch
	PlanObjects map[uint64]string
}

// pack puts a batch into the result, and what does not fit into the object store.
func (r *result) pack(ctx context.Context, b *broker.Broker, h *Hunt, batch *engine.Batch) (err error) {
	// Objects are named by their content: a second delivery cannot change what the first has written.
	put := func(kind string, seed uint64, extension string, data []byte) (string, error) {
		sum := sha256.Sum256(data)
		name := fmt.Sprintf("%s/%s-%d-%x.%s", h.ID, kind, seed, sum[:6], extension)
		return name, b.PutObject(ctx, name, data)
	}
	p := packed{batch, map[uint64]string{}}
	for seed, plan := range batch.Plans {
		text, err := planfile.Encode(plan)
		if err != nil {
			r.Error = fmt.Sprintf("seed %d fails, and its plan cannot be written: %v", seed, err)
			return nil
		}
		if p.PlanObjects[seed], err = put("plan", seed, "yaml", text); err != nil {
			return err
		}
	}
	if r.Data, err = json.Marshal(p); len(r.Data) > b.LargestValue() {
		r.Object, err = put("batch", batch.From, "json", r.Data)
		r.Data = nil
	}
	return err
}

// unpack is the batch with its plans. The error of a fatal range is a *engine.Setback.
func (r *result) unpack(ctx context.Context, b *broker.Broker) (batch *engine.Batch, err error) {
	data := r.Data
	switch {
	case r.Fatal != nil:
		return nil, r.Fatal
	case r.Error != "":
		return nil, fmt.Errorf("worker %s: %s", r.Worker, r.Error)
	case r.Object != "":
		if data, err = b.Object(ctx, r.Object); err != nil {
			return nil, err
		}
	}
	p := packed{Batch: &engine.Batch{Plans: map[uint64]faults.Plan{}}}
	if err := json.Unmarshal(data, &p); err != nil || len(p.Hashes) == 0 || len(p.Hashes) > mostSeeds || len(p.PlanObjects) > len(p.Hashes) {
		return nil, fmt.Errorf("a result of worker %s is damaged", r.Worker)
	}
	for seed, name := range p.PlanObjects {
		text, err := b.Object(ctx, name)
		if err != nil {
			return nil, err
		}
		if p.Plans[seed], err = planfile.Decode(name, text); err != nil {
			return nil, err
		}
	}
	return p.Batch, nil
}
