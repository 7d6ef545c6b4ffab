package zoo

import (
	"context"
	"time"

	"distsim/internal/describe/story"
)

// Search hunts as a visit does, through so many seeds from the first, for at most a minute of processor time.
func (p *Patch) Search(ctx context.Context, simctl, dir string, first, seeds uint64) (Hunt, error) {
	s := &search{simctl: simctl, patch: p, base: first, most: seeds, limit: time.Minute, dir: dir, patience: patience * time.Minute}
	return s.run(ctx)
}

// Tell returns the stories of the run that a hunt has found.
func (p *Patch) Tell(ctx context.Context, simctl, dir string, h *Hunt) ([]*story.Story, error) {
	s := &search{simctl: simctl, patch: p, dir: dir}
	return s.tell(ctx, h)
}

// Plan is the file of the run that a hunt has found.
func (h *Hunt) Plan() []byte { return h.plan }

// Prebuilt makes a visit take its executables from a function, which gets nil for the one without a bug.
func (v *Visit) Prebuilt(simctl func(*Patch) string) { v.prebuilt = simctl }

// Scratch is a folder that lasts until all tests have run.
func Scratch() string { return scratch }

var scratch string
