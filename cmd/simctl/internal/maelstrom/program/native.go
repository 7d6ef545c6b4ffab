package program

import (
	"bytes"
	"cmp"
	"context"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"

	"distsim/internal/child"
)

// openNative runs an executable behind a preloaded library, which the user's C compiler builds once.
func (s Spec) openNative(r io.ReaderAt) (*Program, error) {
	if runtime.GOOS != "linux" {
		return nil, errors.New("a native program runs only on Linux; build it and run simctl in a Linux container or virtual machine")
	}
	if err := checkPreloadable(r); err != nil {
		return nil, err
	}
	library, err := cached("lockstep.c", "lockstep.so", compileLibrary)
	if err != nil {
		return nil, needsTracer{err}
	}
	if strings.ContainsAny(library, " :") {
		return nil, fmt.Errorf("cannot preload %q, as the path has a space or a colon; set XDG_CACHE_HOME to another folder", library)
	}
	return s.adopt("native", []string{s.Path}, command{args: []string{absolute(s.Path)}, env: []string{"LD_PRELOAD=" + library}})
}

// checkPreloadable refuses an executable that would run without the library, or fail to load it.
func checkPreloadable(r io.ReaderAt) error {
	f, err := elf.NewFile(r)
	if err != nil {
		return fmt.Errorf("it is not an executable for Linux: %w", err)
	}
	machine, ok := map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}[runtime.GOARCH]
	if !ok {
		return errors.New("a native program runs only on amd64 or arm64")
	}
	if f.Machine != machine {
		return fmt.Errorf("it is built for another processor (%s); build it for %s", strings.TrimPrefix(f.Machine.String(), "EM_"), runtime.GOARCH)
	}
	if libraries, _ := f.ImportedLibraries(); !slices.Contains(libraries, "libc.so.6") { // an unreadable list is empty
		return needsTracer{errors.New("it is linked statically or without glibc, so its clocks and threads cannot be replaced; " +
			"link it dynamically, as cargo does for the targets *-linux-gnu")}
	}
	return nil
}

func compileLibrary(source []byte, to string) error {
	cc := child.Command(context.Background(), "", cmp.Or(os.Getenv("CC"), "cc"), "-O2", "-shared", "-fPIC", "-fexceptions", "-Wl,-z,initfirst",
		"-o", to, "-x", "c", "-", "-ldl", "-pthread")
	cc.Stdin, cc.OwnTemp = bytes.NewReader(source), true
	if out, err := cc.CombinedOutput(); err != nil {
		return fmt.Errorf("a native program needs a small library, which %s cannot compile (%w); install a C compiler, or name one in CC\n%s", cc.Path, err, out)
	}
	return nil
}
