package host

import (
	"maps"
	"slices"

	"distsim/internal/guests/container"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/process"
	"distsim/internal/guests/tracer"
)

// image is the container image of the program, or nil.
func (s *Spec) image() *container.Image {
	if s.Tree == nil {
		return nil
	}
	return s.Tree.Image
}

// inImage completes the Spec of a program with an image.
func (s Spec) inImage() Spec {
	s.Disk.Dirs = s.Tree.Folders()
	s.RepeatPIDs = true
	if s.Container == nil && s.image().Health.Command != nil {
		s.Patterns = append(slices.Clip(s.Patterns), healthPatterns("ready")...)
	}
	return s
}

// healthOfImage is the check that an incarnation runs from its boot; nil: none. That of a service runs only if another awaits it.
func (s *Spec) healthOfImage(in Incarnation) []string {
	switch {
	case s.image() == nil || !in.SettingUp:
		return nil
	case s.Container != nil:
		return s.Container.Health
	case in.ID.IsServer():
		return s.image().Health.Command
	}
	return nil
}

// startImage adapts an incarnation. The variables of the image have no placeholders.
func (s *Spec) startImage(native *process.Native) {
	image := s.image()
	native.Env = s.withDefaults(image.Environment(native.Env))
	native.Layer, native.Beside = s.Tree.Layer, nil
	native.Image = &tracer.Image{Tree: image.Tree, Covered: s.Tree.MountPoints(), User: image.User, Init: image.Init}
}

// mountImage enters the image in the run, and gives the disk the files that Docker adds to one.
func (n *node) mountImage(opt *disk.Options, in Incarnation) {
	image := n.spec.image()
	n.noteImage(image)
	files := map[string]string{
		"/etc/hostname":    in.Host + "\n",
		"/etc/resolv.conf": "nameserver 127.0.0.1\n", // where nothing answers, so a name that is not in /etc/hosts fails at once
	}
	if _, isOwn := n.spec.Disk.Files[nameServices]; !isOwn {
		delete(opt.Files, nameServices)
	}
	for _, name := range slices.Sorted(maps.Keys(opt.Files)) {
		files[image.Locate(name)] = opt.Files[name]
	}
	opt.Files, opt.Layered = files, true
	if n.spec.healthOfImage(in) != nil {
		n.logs.set("ready", "0")
	}
	if n.machine.Recreated {
		n.machine.Recreated = false
		opt.Renew, opt.Keep = true, n.spec.Tree.MountPoints()
		n.proc.Logf("distsim: the container is new, and has only the volumes of the old one")
	}
}

const nameServices = "/etc/nsswitch.conf"

// noteImage lets a plan name an image. Its id is no part of the trace hash, as tools change that when they convert one.
func (n *node) noteImage(image *container.Image) {
	if n.machine.Images == nil {
		n.machine.Images = map[string]string{}
	}
	n.machine.Images[image.Name] = image.ID + " " + container.Platform
}
