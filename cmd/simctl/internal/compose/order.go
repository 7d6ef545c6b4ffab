package compose

import (
	"slices"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
)

// orderOf is the setup phase of a project, with an entry for each service; nil if none waits for another.
func orderOf(p *project.Project, nodes []node, rules semantics.Rules) []settings.Service {
	order := make([]settings.Service, len(p.Services))
	waits := false
	for i := range p.Services {
		s := &p.Services[i]
		order[i] = turnOf(p, s, rules)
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

// healthPause is the longest between two tries of a health check.
const healthPause = 10 * time.Second

// turnOf is the entry of a service, without its nodes.
func turnOf(p *project.Project, s *project.Service, rules semantics.Rules) settings.Service {
	turn := settings.Service{Name: s.Name, Needs: needsOf(p, s, rules)}
	if !s.Restart {
		turn.Attempts = 1
	}
	if s.Since3.Attempts > 0 && rules.Has(semantics.RestartPolicies) {
		turn.Attempts = 1 + s.Since3.Attempts
	}
	if rules.Has(semantics.HealthTimes) {
		turn.Patience = s.Since3.HealthPatience + healthPause
	}
	return turn
}

// needsOf are the dependencies of a service. An installed server is awaited until it is ready, whatever the condition:
// on a real machine it starts faster than an interpreter.
func needsOf(p *project.Project, s *project.Service, rules semantics.Rules) (needs []settings.Need) {
	for _, d := range s.DependsOn {
		i := slices.IndexFunc(p.Services, func(other project.Service) bool { return other.Name == d.Service })
		healthy, installed := d.Condition == project.Healthy, p.Services[i].Image != ""
		checked := healthy && installed && p.Services[i].Health != nil && rules.Has(semantics.InstalledHealthChecks)
		needs = append(needs, settings.Need{Service: i, Healthy: healthy || installed, Checked: checked})
	}
	return needs
}

// healthIsAwaited reports whether any service waits for the health check of one.
func healthIsAwaited(p *project.Project, name string) bool {
	return slices.ContainsFunc(p.Services, func(s project.Service) bool {
		return slices.Contains(s.DependsOn, project.Dependency{Service: name, Condition: project.Healthy})
	})
}
