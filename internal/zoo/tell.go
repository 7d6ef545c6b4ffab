package zoo

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"distsim/internal/describe/story"
)

// tell repeats the run that a hunt found, and returns its stories.
func (s *search) tell(ctx context.Context, h *Hunt) ([]*story.Story, error) {
	plan := filepath.Join(s.dir, "found.yaml")
	if err := os.WriteFile(plan, h.plan, 0o666); err != nil {
		return nil, err
	}
	cmd := s.command(ctx, "replay", plan, "--json")
	var out, problems bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &problems
	err := cmd.Run() // exits with 1 after a violation
	var doc struct {
		Stories []*story.Story `json:"stories"`
	}
	if unreadable := json.Unmarshal(out.Bytes(), &doc); unreadable != nil && ctx.Err() == nil {
		return nil, fmt.Errorf("%s: the replay of seed %d died: %s", s.patch.Name, h.Failure.Seed, lastLine(problems.String(), err))
	}
	return doc.Stories, nil
}
