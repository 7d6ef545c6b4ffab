package compose

import (
	"slices"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/startup"
)

// orderOf is the setup phase of a project, with an entry for each service; nil if none waits for another.
func orderOf(p *project.Project, nodes []node) []startup.Service {
	order := make([]startup.Service, len(p.Services))
	waits := false
	for i := range p.Services {
		s := &p.Services[i]
		order[i] = startup.Service{Name: s.Name, Needs: needsOf(p, s), Repeats: s.Restart}
		waits = waits || len(order[i].Needs) > 0 || s.Role == project.SetupJob
		for _, n := range nodes {
			switch {
			case n.service != s:
			case n.id.IsServer():
				order[i].Servers = append(order[i].Servers, uint32(n.id))
			case s.Role == project.SetupJob:
				order[i].Job = n.build
			}
		}
	}
	if !waits {
		return nil
	}
	return order
}

// needsOf are the dependencies of a service. An installed server is awaited until it is ready, whatever the condition:
// on a real machine it starts faster than an interpreter.
func needsOf(p *project.Project, s *project.Service) (needs []startup.Need) {
	for _, d := range s.DependsOn {
		i := slices.IndexFunc(p.Services, func(other project.Service) bool { return other.Name == d.Service })
		needs = append(needs, startup.Need{Service: i, Healthy: d.Condition == project.Healthy || p.Services[i].Image != ""})
	}
	return needs
}

// healthIsAwaited reports whether any service waits for the health check of one.
func healthIsAwaited(p *project.Project, name string) bool {
	return slices.ContainsFunc(p.Services, func(s project.Service) bool {
		return slices.Contains(s.DependsOn, project.Dependency{Service: name, Condition: project.Healthy})
	})
}
