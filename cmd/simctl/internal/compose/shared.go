package compose

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests"
)

// A sharing finds the writes of a service that other nodes would see under Docker, through their bind mounts.
type sharing struct {
	service *project.Service
	sources map[string]string // the real file at each of its mount points; "": the node's own
	binds   []string          // the sources of its bind mounts
	others  []mounter
}

// A mounter is a service with a bind mount of a real file or folder.
type mounter struct{ service, source string }

// sharedOf implements container.Settings.Shared. separatesJobs says that each setup job has a disk of its own.
func sharedOf(p *project.Project, s *project.Service, separatesJobs bool) func(string) string {
	sh := &sharing{service: s, sources: map[string]string{project.Folder: p.Dir}, binds: bindSources(p, s)}
	if s.Container != nil {
		clear(sh.sources)
	}
	for _, target := range slices.Concat(s.Volumes, s.Memory, slices.Sorted(maps.Keys(s.Files))) {
		sh.sources[target] = ""
	}
	for _, b := range s.Binds {
		sh.sources[b.Target] = b.Source
	}
	for i := range p.Services {
		other := &p.Services[i]
		oneDisk := other == s && s.Replicas == 1 || other.Role == project.SetupJob && s.Role == project.SetupJob && !separatesJobs
		for _, source := range bindSources(p, other) {
			if !oneDisk {
				sh.others = append(sh.others, mounter{other.Name, source})
			}
		}
	}
	if len(sh.binds) == 0 || len(sh.others) == 0 {
		return nil
	}
	return sh.caveat
}

// bindSources lists what a service mounts. Without a mount, project.Folder stands for a copy in its image.
func bindSources(p *project.Project, s *project.Service) (sources []string) {
	if s.MountsProject {
		sources = append(sources, p.Dir)
	}
	for _, b := range s.Binds {
		sources = append(sources, b.Source)
	}
	return sources
}

// caveat describes a change of a path in the node; "" if it concerns no other node.
func (sh *sharing) caveat(name string) string {
	real := sh.realFile(name)
	if real == "" || !slices.ContainsFunc(sh.binds, func(source string) bool { return below(source, real) }) {
		return ""
	}
	var readers []string
	for _, m := range sh.others {
		if below(m.source, real) {
			readers = append(readers, m.service)
		}
	}
	if readers == nil {
		return ""
	}
	return fmt.Sprintf("%s wrote to a bind mount that Docker would share with %s, but here no other node sees that%s%s",
		sh.service.Name, sh.list(readers), guests.FirstWrite, name)
}

// realFile is what a path of the node stands for, or "". A new directory at or above a mount point only leads to that.
func (sh *sharing) realFile(name string) string {
	for target := range sh.sources {
		if strings.HasSuffix(name, "/") && strings.HasPrefix(target+"/", name) {
			return ""
		}
	}
	for at := path.Clean(name); len(at) > 1; at = path.Dir(at) {
		switch source, isPoint := sh.sources[at]; {
		case source != "":
			return path.Join(source, name[len(at):])
		case isPoint:
			return ""
		}
	}
	return ""
}

func (sh *sharing) list(services []string) string {
	services = slices.Compact(services)
	if i := slices.Index(services, sh.service.Name); i >= 0 {
		services[i] = "its other replicas"
	}
	return strings.Join(services, ", ")
}
