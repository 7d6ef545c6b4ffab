// Package docker runs a container image as a guest, without Docker, root or namespaces.
//
// [Image.Program] returns a guest.Program, whose method Node makes a server; see docs/programs/images.md.
//
// The programs of an image run with the user's rights, and in no sandbox.
package docker

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/oci"
	"distsim/internal/guests/process"
	"distsim/sim/guest"
)

// An Image names a container image for linux/amd64, and says how to run it.
type Image struct {
	Name string // such as postgres:17

	// Sources are searched in this order. Each is the path of an OCI layout or of the output of docker save; docker,
	// podman or buildah, which pull nothing; registry; or registry=HOST for a mirror.
	Sources []string

	Entrypoint []string // in place of the image's, and of its command; nil: the image's
	User       string   // as USER or USER:GROUP; "": the image's
	Volumes    []string // absolute paths that the fault recreate keeps, beside the image's own
	Init       bool     // the program does not get the process id 1, as with docker run --init
}

// startDir is the folder of the test's package, in which relative paths begin.
var startDir, _ = os.Getwd()

// Program finds the image, and unpacks it into the user's cache. It fails the test if it cannot, and skips it where
// [guest.Native] does.
//
// Arguments of [guest.Program.Node] replace the image's command, and Env adds to its variables. The image's working
// directory, health check and stop signal apply.
func (i Image) Program(t testing.TB) guest.Program {
	t.Helper()
	if err := process.CanTrace(); guests.SkipsTest(err) {
		t.Skip(err)
	}
	p, err := i.Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Open is [Image.Program] for code that has no test, such as a scenario.
func (i Image) Open(ctx context.Context) (guest.Program, error) {
	guests.Compiling.Add(1)
	defer guests.Compiling.Add(-1)
	image, err := i.find(ctx)
	if err != nil {
		return guest.Program{}, fmt.Errorf("docker: %w", err)
	}
	name, _, _ := strings.Cut(strings.Replace(path.Base(i.Name), "@", ":", 1), ":")
	return guest.Installed(name).Internals().InImage(image), nil
}

func (i Image) find(ctx context.Context) (*container.Image, error) {
	if len(i.Sources) == 0 {
		return nil, errors.New(`Image.Sources is empty; say where to look, as with "docker" or "registry"`)
	}
	if err := process.CanTrace(); err != nil {
		return nil, err
	}
	var finder oci.Finder
	for _, text := range i.Sources {
		source, err := oci.ParseSource(text)
		if err != nil {
			return nil, fmt.Errorf("Image.Sources: %w", err)
		}
		if source.Path != "" && !filepath.IsAbs(source.Path) {
			source.Path = filepath.Join(startDir, source.Path)
		}
		finder.Sources = append(finder.Sources, source)
	}
	found, err := finder.Find(ctx, i.Name, nil)
	if err != nil {
		return nil, err
	}
	image, err := found.With(oci.Overrides{Entrypoint: i.Entrypoint, User: i.User, Init: i.Init})
	if err != nil {
		return nil, err
	}
	for _, target := range i.Volumes {
		located := image.Locate(path.Join("/", target))
		if !path.IsAbs(target) || !container.MayMount(located) {
			return nil, fmt.Errorf("Image.Volumes has %q; want an absolute path outside /dev, /proc and /sys", target)
		}
		if !slices.Contains(image.Volumes, located) {
			image.Volumes = append(image.Volumes, located)
		}
	}
	return image, nil
}
