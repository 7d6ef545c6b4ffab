package failure

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"distsim/internal/text/limited"
)

func TestAHugeShardIsRefused(t *testing.T) {
	path := filepath.Join(t.TempDir(), "1.json")
	if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Truncate(path, maxShard+1)); err != nil {
		t.Fatal(err)
	}
	if _, err := readShard(path); !errors.As(err, new(limited.TooLarge)) {
		t.Errorf("got %v, want an error about the size", err)
	}
}
