//go:build unix

package modules

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestTreeShowsFilesLinksAndInnerModules(t *testing.T) {
	top := t.TempDir()
	in := func(name string) string { return filepath.Join(top, name) }
	err := errors.Join(
		os.Mkdir(in("app"), 0o700), os.Mkdir(in("lib"), 0o700),
		os.WriteFile(in("app/plain"), []byte("abc"), 0o400), os.WriteFile(in("app/script"), nil, 0o700), os.WriteFile(in("lib/far"), []byte("a"), 0o600),
		os.Symlink("plain", in("app/inner")), os.Symlink("../lib/far", in("app/outer")), os.Symlink(in("lib"), in("app/absolute")),
		os.Symlink("..", in("app/loop")), os.Symlink("../none", in("app/dangling")), syscall.Mkfifo(in("app/pipe"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	tree := Tree{Folders: map[string]string{"x.org/app": in("app"), "x.org/app/v2/lib@v1": in("lib")}}
	for dir, want := range map[string]string{
		"":                    "x.org 40755 0",
		"x.org/app":           "absolute 40755 0, inner 120777 0 plain, outer 100644 1, plain 100644 3, script 100755 0, v2 40755 0",
		"x.org/app/v2":        "lib@v1 40755 0",
		"x.org/app/v2/lib@v1": "far 100644 1",
		"x.org/app/absolute":  "far 100644 1",
		"x.org/app/../lib":    "",
	} {
		files, err := tree.List(dir)
		var got []string
		for _, f := range files {
			got = append(got, strings.TrimSpace(fmt.Sprintf("%s %o %d %s", f.Name, f.Mode, f.Size, f.Target)))
		}
		if strings.Join(got, ", ") != want || err != nil {
			t.Errorf("%q has %q, %v; want %s", dir, got, err, want)
		}
	}
}
