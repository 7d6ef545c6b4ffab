package compose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/files"
	"distsim/internal/guests/container"
	"distsim/internal/guests/oci"
)

// images are those of a project.
type images struct {
	found     []*oci.Image
	ofService map[string]*container.Image
	volumes   map[string][]container.Volume // by service
}

// withImages returns a copy of a project in which each service has the settings of its image.
func withImages(ctx context.Context, p *project.Project, progress func(string, ...any)) (*project.Project, *images, error) {
	complete := *p
	complete.Services = slices.Clone(p.Services)
	all := &images{ofService: map[string]*container.Image{}, volumes: map[string][]container.Volume{}}
	files.MarkInput(os.Getenv(oci.Env))
	for _, source := range p.Images {
		files.MarkInput(source.Path)
	}
	finder := &oci.Finder{Sources: p.Images, Project: p.Name, Progress: progress}
	var refusals []error
	failed := map[string]bool{}
	for i := range complete.Services {
		s := &complete.Services[i]
		if s.Container == nil || failed[s.Container.Image] {
			continue
		}
		found, err := finder.Find(ctx, s.Container.Image, s.Container.Build)
		switch {
		case ctx.Err() != nil:
			return nil, nil, ctx.Err()
		case err != nil:
			failed[s.Container.Image] = true
			refusals = append(refusals, &project.Refusal{Service: s.Name, Key: keyOfImage(s), Why: err.Error()})
		default:
			refusals = append(refusals, all.apply(found, s, healthIsAwaited(p, s.Name)))
		}
	}
	if err := errors.Join(refusals...); err != nil {
		return nil, nil, err
	}
	all.fillVolumes(&complete)
	return &complete, all, nil
}

func keyOfImage(s *project.Service) string {
	if s.Container.Build != nil {
		return "build"
	}
	return "image"
}

// apply completes a service.
func (all *images) apply(found *oci.Image, s *project.Service, isAwaited bool) error {
	c := s.Container
	image, err := found.With(c.Overrides)
	if bad, ok := errors.AsType[oci.SettingError](err); ok {
		return &project.Refusal{Service: s.Name, Key: bad.Key, Why: bad.Why}
	}
	if !slices.Contains(all.found, found) {
		all.found = append(all.found, found)
	}
	all.ofService[s.Name] = image
	s.Command, s.Dir = slices.Concat(image.Entrypoint, image.Command), image.Dir
	image.Env = slices.DeleteFunc(slices.Clone(image.Env), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return slices.Contains(c.Unset, name)
	})
	s.Env = image.Environment(s.Env)
	s.Since3.StopSignal = cmp.Or(s.Since3.StopSignal, image.StopSignal)
	image.Health = c.Health.Over(image.Health)
	if !c.NoHealth {
		s.SetHealth(image.Health)
	}
	locateMounts(s, image)
	switch {
	case isAwaited && s.Health == nil:
		return &project.Refusal{Service: s.Name, Key: "healthcheck", Why: "another service waits until it is healthy, but neither it nor its image has a health check; give it one"}
	case s.Role == project.Workload:
		return checkShell(s, image)
	}
	return nil
}

// locateMounts resolves their targets through the links of the image, and adds its own volumes.
func locateMounts(s *project.Service, image *container.Image) {
	locateAll := func(targets []string) (located []string) {
		for _, target := range targets {
			located = append(located, image.Locate(target))
		}
		return located
	}
	c := *s.Container
	s.Container, c.Empty = &c, locateAll(c.Empty)
	s.Volumes, s.Memory, s.Since3.ReadOnly = locateAll(s.Volumes), locateAll(s.Memory), locateAll(s.Since3.ReadOnly)
	s.Since4.ReadOnly = locateAll(s.Since4.ReadOnly)
	s.Unowned = locateAll(s.Unowned)
	taken := slices.Clone(s.Volumes)
	s.Binds = slices.Clone(s.Binds)
	for i := range s.Binds {
		s.Binds[i].Target = image.Locate(s.Binds[i].Target)
		taken = append(taken, s.Binds[i].Target)
	}
	shared := map[string]string{}
	for _, target := range slices.Sorted(maps.Keys(s.Shared)) {
		shared[image.Locate(target)] = s.Shared[target]
	}
	s.Shared = shared
	for _, target := range image.Volumes {
		inMemory := slices.ContainsFunc(s.Memory, func(folder string) bool { return below(folder, target) })
		if !slices.Contains(taken, target) && !inMemory {
			s.Volumes = append(s.Volumes, target)
		}
	}
}

// checkShell refuses an image that cannot run shell.sh.
func checkShell(s *project.Service, image *container.Image) error {
	for _, name := range []string{"sh", "setsid", "tee"} {
		has := func(folder string) bool {
			_, e, _ := image.Tree.Resolve(folder + name)
			return e.Mode != 0
		}
		if !has("/bin/") && !has("/usr/bin/") {
			return &project.Refusal{Service: s.Name, Key: keyOfImage(s), Why: fmt.Sprintf("it has no %s, which starts the commands of a test template; add BusyBox to it", name)}
		}
	}
	return nil
}

// fillVolumes gives each volume its first content. As in Docker, a shared one gets that of the first image that has any there.
func (all *images) fillVolumes(p *project.Project) {
	first := map[string]container.Volume{}
	for _, s := range inStartOrder(p) {
		image := all.ofService[s.Name]
		for _, target := range s.Volumes {
			v := image.VolumeAt(target)
			if image != nil && slices.Contains(s.Container.Empty, target) {
				v = container.Volume{Target: target}
			}
			v.Name = s.Shared[target]
			if _, known := first[v.Name]; !known && v.Name != "" && v.Source.Size > 0 {
				first[v.Name] = v
			}
			if image != nil || v.Name != "" {
				all.volumes[s.Name] = append(all.volumes[s.Name], v)
			}
		}
	}
	for _, volumes := range all.volumes {
		for i := range volumes {
			if filled, ok := first[volumes[i].Name]; ok {
				volumes[i].From, volumes[i].Source = filled.From, filled.Source
			}
		}
	}
}

// inStartOrder lists each service after those that it depends on.
func inStartOrder(p *project.Project) (ordered []*project.Service) {
	var visit func(name string)
	visit = func(name string) {
		s := &p.Services[slices.IndexFunc(p.Services, func(s project.Service) bool { return s.Name == name })]
		if slices.Contains(ordered, s) {
			return
		}
		for _, d := range s.DependsOn {
			visit(d.Service)
		}
		ordered = append(ordered, s)
	}
	for _, s := range p.Services {
		visit(s.Name)
	}
	return ordered
}

// separatesJobs reports whether each setup job needs a disk of its own. Otherwise they have one, as saved plans expect.
func (all *images) separatesJobs() bool { return len(all.ofService)+len(all.volumes) > 0 }
