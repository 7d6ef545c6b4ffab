//go:build !js

package cli

import (
	"slices"
	"testing"
)

func TestStressKeepsSecretsOutOfReplaysAndOutput(t *testing.T) {
	t.Setenv("FROM_SHELL", "hunter1")
	f := stressFlags{env: []string{"FROM_SHELL", "API_TOKEN=hunter2", "KIND=on-disk", "SORT_KEY=created_at"}}
	if err := f.resolveEnv(); err != nil {
		t.Fatal(err)
	}
	if want := []string{"FROM_SHELL=hunter1", "API_TOKEN=hunter2", "KIND=on-disk", "SORT_KEY=created_at"}; !slices.Equal(f.opt.Env, want) {
		t.Errorf("the tests get %q, want %q", f.opt.Env, want)
	}
	if want := []string{"FROM_SHELL", "API_TOKEN", "KIND=on-disk", "SORT_KEY=created_at"}; !slices.Equal(f.env, want) {
		t.Errorf("a replay passes %q, want %q", f.env, want)
	}
	if got, want := f.asksForSecrets, `API_TOKEN="${API_TOKEN:?set this secret first}" `; got != want {
		t.Errorf("a replay begins with %q, want %q", got, want)
	}
	if got, want := f.opt.Secrets.MaskString("hunter1 hunter2 on-disk"), "<FROM_SHELL> <API_TOKEN> on-disk"; got != want {
		t.Errorf("the output is %q, want %q", got, want)
	}
}
