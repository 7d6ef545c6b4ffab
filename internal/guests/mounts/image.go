package mounts

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"

	"distsim/internal/guests/container"
)

// fromImage fills the tree of a node that has no program of the machine.
func (t *Tree) fromImage(r Request) error {
	image := r.Extra.Image
	t.Image, t.Command, t.WorkDir = image, image.Entrypoint, image.Dir
	var binds []container.Bind
	if c := r.Container; c != nil {
		binds, t.Layer = slices.Clone(c.Binds), c.Settings.Layer
	} else {
		binds = t.ofGoTest(r.Mounts)
	}
	for _, v := range t.Volumes {
		binds = append(binds, container.Bind{Target: v.Target})
	}
	slices.SortStableFunc(binds, func(a, b container.Bind) int { return cmp.Compare(a.Target, b.Target) })
	for _, b := range binds {
		if b.Source == "" {
			if err := t.hide(b.Target); err != nil {
				return fmt.Errorf("cannot mount a volume at %s: %w", b.Target, err)
			}
		} else if err := t.bindAll([]container.Bind{b}); err != nil {
			return err
		}
	}
	t.sortMounts()
	return nil
}

// ofGoTest enters the volumes of the image, and returns the read-only binds for guest.Program.Mounts.
func (t *Tree) ofGoTest(names []string) (binds []container.Bind) {
	t.Layer = map[string]bool{}
	for _, name := range names {
		target := OwnPath(name)
		if path.IsAbs(name) {
			target = name
		}
		target = t.Image.Locate(target)
		binds = append(binds, container.Bind{Source: t.absolute(name), Target: target})
		t.Layer[target] = false
	}
	for _, target := range t.Image.Volumes {
		if _, isBound := t.Layer[target]; !isBound {
			t.Volumes = append(t.Volumes, t.Image.VolumeAt(target))
		}
	}
	return binds
}

// MountPoints lists the binds and the volumes of a node with an image. They hide what that has there.
func (t *Tree) MountPoints() []string {
	points := slices.Sorted(maps.Keys(t.Layer))
	for _, v := range t.Volumes {
		points = append(points, v.Target)
	}
	return points
}

// Folders lists what the disk of a node with an image needs at each boot. Docker makes a missing working directory.
func (t *Tree) Folders() []string {
	if _, e, _ := t.Image.Tree.Resolve(t.WorkDir); e.Mode != 0 || exists(t.Real(t.WorkDir)) || slices.Contains(t.readOnly, t.WorkDir) {
		return nil
	}
	return []string{t.WorkDir}
}
