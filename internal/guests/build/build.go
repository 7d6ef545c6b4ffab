// Package build compiles programs into guests, with the local go command and the overlay.
package build

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/internal/child"
	"distsim/internal/golist"
	"distsim/internal/guests"
	"distsim/internal/guests/cover"
	"distsim/internal/guests/hostfile"
)

// A Target is what to build.
type Target struct {
	Dir     string // where the go command runs
	Package string // as go build takes it; with @version it is fetched into a module of its own, with @module@version it uses that dependency
	Test    bool   // build the package's test binary
	Tags    string
	DWARF   bool // for a debugger
	Race    bool // with the race detector
	Atomics bool // stalls can fall before the atomic operations of all packages but the standard ones
	Leaks   bool // see hooks.Leaks

	Overlay   string // see suite.Target; not with Report
	State     string // a rewrite.State as JSON, which the program reports; not with Overlay or Report
	LinkFlags string // as -ldflags takes them

	Unoptimized bool          // with DWARF: the program's own packages keep their variables, and are still inlined
	Report      *cover.Report // adds coverage counters to its packages; may be nil
}

// An Executable is a guest. It stays open until this process ends.
type Executable struct {
	File     *os.File
	Digest   string   // of its content: 32 hex digits, which plans store
	Emulator []string // see process.Command

	OldSDK bool // it has an Antithesis SDK that needs cgo, which is therefore disabled

	Coverage *cover.Program   // with Report
	Packages []guests.Package // with Report or DWARF
}

var built sync.Map // Target → func() (*Executable, error)

// Build compiles a target once for each process. An error that is errors.ErrUnsupported means that it
// cannot be a guest here, although nothing is wrong with it.
func Build(t Target) (*Executable, error) {
	once, _ := built.LoadOrStore(t, sync.OnceValues(t.build))
	return once.(func() (*Executable, error))()
}

func (t Target) build() (*Executable, error) {
	arch := cmp.Or(os.Getenv(ArchEnv), runtime.GOARCH)
	if err := checkPlatform(runtime.GOOS, arch); err != nil {
		return nil, err
	}
	temp, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	defer child.Remove(temp)
	stop := showProgress(os.Stderr, time.Tick(progressEvery), t.Package, temp)
	defer stop()
	tools, err := findToolchain(t.Dir, arch)
	if err != nil {
		return nil, err
	}
	name, version, versioned := strings.Cut(t.Package, "@")
	ofDependency := strings.Contains(version, "@")
	key := t
	key.Report = nil
	key.Overlay = "" // or each edit would leave a folder
	if versioned && !ofDependency {
		key.Dir = ""
	}
	// A build with counters needs a folder of its own, because it makes the plain one while it holds the lock.
	folder, unlock, err := lockFolder("program", fmt.Sprint(key, t.Report != nil), arch, tools.goroot)
	if err != nil {
		return nil, err
	}
	defer unlock()
	job := job{Target: t, tools: tools, output: filepath.Join(folder, "guest")}
	if ofDependency {
		job.Package = name
		err = job.require(version, folder)
	} else if versioned {
		job.Dir, job.Package, job.env = folder, name, []string{"GOWORK=off", "GOFLAGS=-mod=mod"}
		err = job.fetch(t.Package)
	}
	job.env = append(job.env, "TMPDIR="+temp, "GOTMPDIR="+temp)
	if err == nil && t.State != "" {
		err = job.observeState()
	}
	if err == nil && t.Race {
		err = job.enableCgo()
	}
	if err == nil {
		err = job.compile()
	}
	if err == nil && t.Report != nil {
		plain := t
		plain.Report = nil
		err = job.keepInlining(plain)
	}
	if err != nil {
		return nil, err
	}
	return job.open()
}

// A job is a target, ready for the go command.
type job struct {
	Target
	tools  *toolchain
	env    []string
	output string
	oldSDK bool

	modFile string // in place of the module's go.mod; "": none

	packages  []guests.Package
	uncovered []string // see keepInlining
}

func (j *job) run(args ...string) ([]byte, error) { return j.tools.run(j.Dir, j.env, args...) }

// dependencies lists some fields of the target and of all packages that it uses. The target is last.
func (j *job) dependencies(env []string, fields string, flags ...string) ([]golist.Package, error) {
	run := golist.Go(func(args ...string) (string, error) {
		out, err := j.tools.run(j.Dir, env, args...)
		return string(out), err
	})
	return run.List(fields, append(flags, "-deps", "-buildvcs=false", "-tags", j.tags(), j.Package)...)
}

// fetch makes the job's folder a module that requires a package. Unlike go install, this accepts modules
// with replace directives.
func (j *job) fetch(packageAtVersion string) error {
	done := filepath.Join(j.Dir, "fetched")
	if _, err := os.Stat(done); err == nil {
		return nil
	}
	_ = os.Remove(filepath.Join(j.Dir, "go.mod")) // of an attempt that was interrupted
	if _, err := j.run("mod", "init", "guest"); err != nil {
		return err
	}
	if _, err := j.run("get", packageAtVersion); err != nil {
		return err
	}
	return os.WriteFile(done, nil, 0o666)
}

func (j *job) compile() error {
	args := []string{"build"}
	if j.Test {
		args = []string{"test", "-c", "-vet=off"}
	}
	variant, err := j.variantFlags()
	if err != nil {
		return cmp.Or(j.needsCgo(), err)
	}
	args = append(append(args, variant...), "-trimpath", "-buildvcs=false", fmt.Sprint("-race=", j.Race), "-o", j.output)
	if !j.DWARF { // stacks and stalls need none, and it doubles the time to link
		args = append(args, "-ldflags=-s -w "+j.LinkFlags)
	} else if j.LinkFlags != "" {
		args = append(args, "-ldflags="+j.LinkFlags)
	}
	args = append(args, "-tags", j.tags())
	var inspection error
	var wait sync.WaitGroup
	wait.Go(func() { inspection = j.inspect() })
	_, err = j.run(append(args, j.Package)...)
	wait.Wait()
	switch {
	case err == nil:
		return inspection
	case strings.Contains(err.Error(), "# "+antithesisSDK+"/") && strings.HasSuffix(j.tags(), enableSDK):
		j.Tags, j.oldSDK = strings.ReplaceAll(j.tags(), enableSDK, disableSDK), true
		return j.compile()
	}
	return cmp.Or(j.needsCgo(), err)
}

// The Antithesis SDK and its build tags. Some of its versions are enabled by default, and others are not.
const (
	antithesisSDK = "github.com/antithesishq/antithesis-sdk-go"
	enableSDK     = "enable_antithesis_sdk"
	disableSDK    = "no_antithesis_sdk"
)

// guestTag leaves the tracer out of a guest. Its libraries make maps as they start, which would shift the guest's random stream.
const guestTag = "distsim_guest"

// tags are the target's build tags, or else those of GOFLAGS. It adds guestTag, and the one that enables the Antithesis SDK.
func (j *job) tags() string {
	tags := strings.FieldsFunc(cmp.Or(j.Tags, j.tools.tags), func(r rune) bool { return r == ',' || r == ' ' })
	tags = append(tags, guestTag)
	if j.Leaks {
		tags = append(tags, "distsim_leaks")
	}
	if j.Leaks || j.Race { // existing tests expect the time zones of a real machine; all builds with the detector share one standard library
		tags = append(tags, "timetzdata")
	}
	if j.Race {
		tags = append(tags, raceTags...)
	}
	if !slices.Contains(tags, disableSDK) {
		tags = append(tags, enableSDK)
	}
	return strings.Join(tags, ",")
}

func (j *job) open() (*Executable, error) {
	f, err := os.Open(j.output)
	if err != nil {
		return nil, err
	}
	sum := hostfile.Digest(j.output) // the folder is still locked
	info, err := f.Stat()
	if err != nil || sum == 0 {
		f.Close()
		return nil, cmp.Or(err, fmt.Errorf("cannot read the guest %s", j.output))
	}
	digest := fmt.Sprintf("%016x%016x", sum, info.Size())
	exe := &Executable{File: f, Digest: digest, Emulator: j.tools.emulator(), OldSDK: j.oldSDK, Packages: j.packages}
	if j.Report != nil {
		exe.Coverage = &cover.Program{Report: j.Report}
	}
	return exe, nil
}
