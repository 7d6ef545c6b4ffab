package guest

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/host"
	"distsim/internal/guests/hostfile"
	"distsim/internal/guests/images"
	"distsim/sim"
)

// An Image is the content of a disk, for [Program.Image]. [Program.Prepare] and [Program.Prepared] return one.
type Image struct {
	program Program
	args    []string
}

// Prepare runs the program to its end, as n1 in a world of its own without faults, and returns the disk that it leaves.
// It is for work that every run would repeat, such as initdb, and starts from the program's own Image. It fails the
// test unless the program exits with status 0 within ten virtual minutes.
//
// The result is cached between test runs, until the program, its options or a file that it has read changes.
func (p Program) Prepare(t testing.TB, args ...string) *Image {
	t.Helper()
	image := p.Prepared(args...)
	_, err := image.get()
	require(t, err)
	return image
}

// Prepared is [Program.Prepare] for code that has no test, such as a scenario. The image is made by the first call of
// [Program.Node] that needs it.
func (p Program) Prepared(args ...string) *Image {
	p.Env, p.Mounts, p.Files = slices.Clone(p.Env), slices.Clone(p.Mounts), maps.Clone(p.Files)
	p.Restart, p.RestartOnPanic, p.MaxOpenFiles = 0, false, 0
	return &Image{p, slices.Clone(args)}
}

func (i *Image) get() (*images.Image, error) {
	recipe, err := i.recipe()
	if err != nil {
		return nil, err
	}
	guests.Compiling.Add(1)
	defer guests.Compiling.Add(-1)
	image, err := images.Get(recipe, i.place())
	if err != nil {
		return nil, guests.ImageError{Err: err}
	}
	return image, nil
}

// file returns the real path of a cached copy of one file in the root folder.
func (i *Image) file(name string) (string, error) {
	recipe, err := i.recipe()
	if err != nil {
		return "", err
	}
	guests.Compiling.Add(1)
	defer guests.Compiling.Add(-1)
	place := i.place()
	if slices.ContainsFunc(i.program.Mounts, func(m string) bool { return !filepath.IsAbs(m) }) {
		place += startDir // or a test in another checkout would replace the file while nodes use it
	}
	return images.File(recipe, place, name)
}

func (i *Image) recipe() (images.Recipe, error) {
	p := i.program
	if p.name == "" {
		return images.Recipe{}, errors.New("guest: Program.Image is empty; get one from Program.Prepare")
	}
	spec, err := p.spec(i.args)
	key := fmt.Sprintf("%s %q %q %q %q %q", spec.Digest, p.name, p.fn, i.args, p.Env, p.files())
	if image := p.extra.Image; image != nil {
		key += fmt.Sprint(image.ID, image.User, image.Dir, image.Init)
	}
	return images.Recipe{
		Key:    key,
		Run:    func() ([]byte, map[string]uint64, error) { return prepare(spec) },
		Digest: func(path string) uint64 { return hostfile.Digest(spec.Tree.Real(path)) },
	}, err
}

func (i *Image) place() string {
	p := i.program
	return fmt.Sprintf("%q %q %v %v", p.command, p.Mounts, p.Hang, p.MaxDisk) + p.boundSources()
}

const prepareLimit = 10 * time.Minute

// prepare is images.Recipe.Run.
func prepare(spec host.Spec) (snapshot []byte, used map[string]uint64, err error) {
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	spec.MayReturn = true
	spec.FirstSemantics = spec.Tree == nil || spec.Tree.Image == nil
	spec.Returned = func(disk func() []byte) {
		snapshot = disk()
		w.Stop()
	}
	id := w.AddServer(host.New(spec))
	w.RunUntil(sim.Time(prepareLimit))
	if v := w.Violations(); len(v) > 0 {
		return nil, nil, errors.New(strings.TrimSpace(v[0].Detail+"\n"+v[0].Stack) + lastLines(w))
	}
	if snapshot == nil {
		return nil, nil, fmt.Errorf("%s has not exited after %v of virtual time; use a command that ends%s", spec.Name, prepareLimit, lastLines(w))
	}
	used = w.Internals().Guest(uint32(id)).Files
	delete(used, guests.ImageFile+spec.Name) // the key has it
	return snapshot, used, nil
}

// lastLines completes an error with the end of a world's log.
func lastLines(w *sim.World) string {
	const most = 10
	var lines []string
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindLog {
			lines = append(lines, "\n  "+r.Text)
		}
	}
	if len(lines) == 0 {
		return ""
	}
	return "\nIts log ends with:" + strings.Join(lines[max(len(lines)-most, 0):], "")
}
