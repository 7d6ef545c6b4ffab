// Package overlay generates the files with which go build -overlay turns a program into a guest. It patches
// copies of the local standard library, and adds the packages of [system.Sources] to it.
//
// # Design
//
// The ordinary build of a Go guest keeps its inlining from release to release. Plans name lines by their functions, and a
// closure's name depends on what was inlined. So each feature that would change the inlining has a build of its own: stalls
// at atomic operations, the race detector, and the exact reachability that `stress` needs to find leaks.
package overlay

import (
	"crypto/sha256"
	"embed"
	"encoding/json"
	"fmt"
	"go/version"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/atomicfile"
	"distsim/internal/guests/system"
	"distsim/internal/self"
	"distsim/internal/semantics"
)

//go:embed add
var add embed.FS

const (
	systemPath   = self.Prefix + "internal/guests/system/"
	internalPath = self.Prefix + "internal/"

	// GuestPath replaces systemPath in a guest. Go initializes packages in the order of their paths, as far
	// as imports allow, so the digit lets the system layer start right after package syscall.
	GuestPath = "0distsim/"

	// AssemblyFlags rename the two functions in which golang.org/x/sys/unix makes system calls past package syscall,
	// so that the overlay's take their place. An overlay cannot replace files of the module cache.
	AssemblyFlags = "-asmflags=golang.org/x/sys/unix=-D=·SyscallNoError=·simUnused -D=·RawSyscallNoError=·simUnusedRaw"
)

// Supported returns an error unless the patches are made for a version of Go, such as go1.27.5.
func Supported(goVersion string) error {
	if slices.Contains(Versions, version.Lang(goVersion)) {
		return nil
	}
	return fmt.Errorf("guests need %s, but the go command is %s; select another toolchain, for example with GOTOOLCHAIN=%s.0",
		strings.Join(Versions, " or "), goVersion, Versions[len(Versions)-1])
}

// ID is a hash of the patches and the added files.
func ID() string {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %q", patches(), removed, newFiles())
	return fmt.Sprintf("%x", h.Sum(nil)[:12])
}

// Write writes the file for -overlay, and beside it the files that it refers to. It appears last, and whole.
func Write(goroot, file string) error {
	dir := filepath.Dir(file)
	src := filepath.Join(goroot, "src")
	files, err := patchAll(os.DirFS(src), patches())
	if err != nil {
		return fmt.Errorf("the standard library in %s is not as distsim expects it; use an unmodified release of Go:\n%w", src, err)
	}
	maps.Copy(files, newFiles())
	replace := map[string]string{}
	for _, name := range removed {
		replace[filepath.Join(src, name)] = ""
	}
	for name, text := range files {
		flat := strings.ReplaceAll(name, "/", "_") + ".txt"
		if err := os.WriteFile(filepath.Join(dir, flat), []byte(text), 0o666); err != nil {
			return err
		}
		replace[filepath.Join(src, name)] = filepath.Join(dir, flat)
	}
	text, err := json.MarshalIndent(struct{ Replace map[string]string }{replace}, "", "\t")
	if err != nil {
		return err
	}
	return atomicfile.Write(file, text, 0o666)
}

// newFiles are those that the standard library does not have, by name.
func newFiles() map[string]string {
	files := map[string]string{"sync/atomic/distsim.go": atomicWrappers()}
	waits := "waitReason" + strings.Join(programWaits, ", waitReason")
	for name, source := range added {
		files[name] = strings.Replace(embedded(add, "add/"+source+".go.txt"), "/* program waits */", waits, 1)
	}
	names, _ := fs.Glob(semantics.Sources, "*.go") // the pattern is valid
	for _, name := range names {
		files[path.Join(GuestPath, "semantics", name)] = embedded(semantics.Sources, name)
	}
	files[path.Join(GuestPath, "self", "self.go")] = fmt.Sprintf("package self\n\nconst Prefix = %q\n", self.Prefix)
	imports := strings.NewReplacer(`"`+systemPath, `"`+GuestPath, `"`+internalPath, `"`+GuestPath)
	names, _ = fs.Glob(system.Sources, "*/*.go")
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "linux/native") { // those serve only the tracer
			files[path.Join(GuestPath, name)] = imports.Replace(embedded(system.Sources, name))
		}
	}
	return files
}

func embedded(files embed.FS, name string) string {
	b, err := files.ReadFile(name)
	if err != nil {
		panic(err)
	}
	return string(b)
}
