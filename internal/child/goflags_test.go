package child_test

import (
	"os"
	"path/filepath"
	"testing"

	"distsim/internal/child"
)

func TestGoIgnoresJSONInGOFLAGS(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env")
	if err := os.WriteFile(file, []byte("GOFLAGS=--json=true -tags=file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOENV", file)
	for flags, want := range map[string]string{"-json -tags=set": "[set]", "-json": "[]", "": "[file]"} {
		t.Setenv("GOFLAGS", flags)
		if got, err := child.Go(t.Context(), "", nil, "list", "-find", "-f", "{{context.BuildTags}}", "errors"); err != nil || got != want {
			t.Errorf("GOFLAGS=%s: got the tags %s, %v, want %s", flags, got, err, want)
		}
	}
}
