package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCacheShowsAndClearsItsFolder(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", home)
	t.Setenv("SIM_CHECKPOINTS", "1GiB")
	folder := filepath.Join(home, "distsim", "checkpoints")
	key := filepath.Join(folder, strings.Repeat("0", 32))
	if err := os.MkdirAll(key, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(key+"/a.tape", make([]byte, 2<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	in := fixtureIn(t, t.TempDir())
	for _, c := range []struct{ args, size string }{{"cache", "2 MiB"}, {"cache --clear", "0 MiB, after removing 2 MiB"}, {"cache", "0 MiB"}} {
		want := "folder  " + folder + "\nsize    " + c.size + "\nlimit   1024 MiB\n"
		if got := in.run(strings.Fields(c.args)...).stdout; got != want {
			t.Errorf("%s: got %q, want %q", c.args, got, want)
		}
	}
	t.Setenv("SIM_CHECKPOINTS", "no")
	for _, command := range []string{"cache", "test"} {
		if got := in.run(command).stderr; !strings.Contains(got, `SIM_CHECKPOINTS is "no"; it must be off, or`) {
			t.Errorf("%s: got %q", command, got)
		}
	}
}
