package project

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"distsim/internal/lazyregexp"
)

// relate reads and checks what involves several services.
func (r *reader) relate() {
	active := r.active()
	for _, s := range active {
		s.findSetupJobs()
	}
	for _, s := range active {
		if s.Role == SetupJob && s.Replicas > 1 {
			s.refuse(s.replicasKey(), "a setup job runs on one node", s.oneReplica())
		}
		s.readDependencies()
		s.readRestart()
		s.noteLocalhost()
	}
	r.checkCycles(active)
	checkNames(active)
	r.readAliases(active)
	readAddresses(active)
	r.nameContainers(active)
	r.checkRoles(active)
	r.readShares(active)
	noteSharedBinds(active)
	r.noteNetworks(active)
	switch dormant := r.dormant(); {
	case r.has(Server):
	case len(dormant) > 0:
		r.notes = append(r.notes, "no server runs; these services need a profile: "+strings.Join(dormant, ", "))
	default:
		r.notes = append(r.notes, "no server runs, so the test has only its clients")
	}
}

// has reports whether an active service has a role.
func (r *reader) has(role Role) bool {
	return slices.ContainsFunc(r.active(), func(s *service) bool { return s.Role == role })
}

func (r *reader) checkSize() {
	nodes := 0
	var largest *service
	for _, s := range r.active() {
		nodes += min(s.Replicas, maxValues)
		if largest == nil || s.Replicas > largest.Replicas {
			largest = s
		}
	}
	why := fmt.Sprintf("the services need more than the %d nodes that a test can have", maxNodes)
	switch {
	case nodes <= maxNodes:
	case largest.Replicas > 1:
		largest.refuse(largest.replicasKey(), why, largest.oneReplica())
	default:
		r.refusals = append(r.refusals, &Refusal{Key: "services", Why: why + "; leave some out with " + leaveOut})
	}
}

// dependencies returns depends_on, with what links imply.
func (s *service) dependencies() types.DependsOnConfig {
	all := types.DependsOnConfig{}
	for _, link := range s.config.Links {
		name, _, _ := strings.Cut(link, ":")
		all[name] = types.ServiceDependency{Condition: string(Started), Required: true}
	}
	maps.Copy(all, s.config.DependsOn)
	return all
}

// dependencyKey returns the key that causes a dependency, and the YAML that drops it.
func (s *service) dependencyKey(name string) (key, drop string) {
	if _, ok := s.config.DependsOn[name]; !ok {
		return "links", "links: !reset []"
	}
	return "depends_on." + name, reset([]string{"depends_on", name})
}

func (s *service) findSetupJobs() {
	for name, dependency := range s.config.DependsOn {
		other := s.named(name)
		if other != nil && other.Role == Server && other.Image == "" && Condition(dependency.Condition) == Completed {
			other.Role = SetupJob
		}
	}
}

func (s *service) readDependencies() {
	all := s.dependencies()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		key, drop := s.dependencyKey(name)
		other, condition := s.named(name), Condition(all[name].Condition)
		switch {
		case (other == nil || other.Replicas == 0) && !all[name].Required:
		case other == nil:
			s.refuse(key, "there is no service "+name, drop)
		case !other.enabled:
			s.refuse(key, fmt.Sprintf("%s runs only with the profile %s; activate that, or do without it", name, other.config.Profiles[0]), drop)
		case other.Replicas == 0:
			s.note(key, "%s is left out, so %s starts without it", name, s.Name)
		case other.Role == Server || other.Role == SetupJob:
			s.await(other, condition, key)
		case s.Role == Audit && other.Role != Audit && condition != Healthy: // the audit runs last anyway
		case other.Role != Audit && s.Role != Server && s.Role != SetupJob && condition == Started && other != s: // they start together
		case other.Role == Audit:
			s.refuse(key, name+" is the audit, which runs after everything else", drop)
		default:
			s.refuse(key, fmt.Sprintf("%s is a %s, which starts when the setup is over; to run it before, remove its role and await %s", name, other.Role, Completed), drop)
		}
	}
}

func (s *service) await(other *service, condition Condition, key string) {
	instead := func(condition Condition) string {
		return fmt.Sprintf("depends_on: {%s: {condition: %s}}", quote(other.Name), condition)
	}
	switch {
	case condition == Completed && other.Image != "":
		s.refuse(key, other.Name+" is a server, which never completes", instead(Healthy))
	case condition == Healthy && other.Role == SetupJob:
		s.refuse(key, other.Name+" is a setup job, which completes and is never healthy", instead(Completed))
	case condition == Healthy && other.Health == nil && other.Image == "" && other.Container == nil && !other.mayBecomeServer():
		s.refuse(key, fmt.Sprintf("%s has no healthcheck, and that of an image is not run; give it one, or wait only for its start", other.Name), instead(Started))
	default:
		s.DependsOn = append(s.DependsOn, Dependency{other.Name, condition})
	}
}

// mayBecomeServer reports that the service's image is refused, which is the thing to change.
func (s *service) mayBecomeServer() bool {
	return slices.ContainsFunc(s.refusals, func(r *Refusal) bool { return r.Service == s.Name && r.Key == "image" })
}

func (r *reader) checkCycles(active []*service) {
	done := map[string]bool{}
	var visit func(s *service, trail []string)
	visit = func(s *service, trail []string) {
		if done[s.Name] {
			return
		}
		trail = append(trail, s.Name)
		for _, d := range s.DependsOn {
			if i := slices.Index(trail, d.Service); i >= 0 {
				cycle := strings.Join(trail[i:], " → ") + " → " + d.Service
				key, drop := s.dependencyKey(d.Service)
				s.refuse(key, "the services wait for each other: "+cycle, drop)
			} else {
				visit(r.named(d.Service), trail)
			}
		}
		done[s.Name] = true
	}
	for _, s := range active {
		visit(s, nil)
	}
}

var hostName = lazyregexp.New(`^[\w.-]{1,253}$`)

// checkNames refuses services and replicas that reports could not tell apart. Names of hosts ignore case.
func checkNames(active []*service) {
	owners := map[string]*service{}
	for _, s := range active {
		if other := owners[strings.ToLower(s.Name)]; other != nil {
			s.refuse("", "its name differs only in case from that of "+other.Name+"; rename one", "")
		}
		owners[strings.ToLower(s.Name)] = s
	}
	for _, s := range active {
		for _, name := range s.replicaNames() {
			if other := owners[strings.ToLower(name)]; other != nil {
				s.refuse(s.replicasKey(), fmt.Sprintf("its replica %s would have the name of the service %s; rename one of them", name, other.Name), "")
			}
			owners[strings.ToLower(name)] = s
		}
	}
}

// hasName reports whether the others reach a service, or one of its replicas, by a name.
func (s *service) hasName(name string) bool {
	names := slices.Concat([]string{s.Name}, s.replicaNames(), s.claimed)
	return slices.ContainsFunc(names, func(own string) bool { return strings.EqualFold(own, name) })
}

// readAliases gives the services their further names. As under Docker, those in one network can share a name. Others
// cannot, and neither can a link, since here all callers get the same addresses.
func (r *reader) readAliases(active []*service) {
	claim := func(owner *service, name string, by *service, key ...string) (isNew bool) {
		rival := slices.IndexFunc(active, func(other *service) bool {
			isContainer := key[0] == "container_name" && other.config.ContainerName == name
			return other.hasName(name) && (key[0] == "links" || isContainer || !other.sharesNetwork(owner))
		})
		switch {
		case name == "" || owner.hasName(name):
		case !hostName.MatchString(name):
			by.refuse(strings.Join(key, "."), fmt.Sprintf("%q is no host name", name), reset(key))
		case rival >= 0:
			by.refuse(strings.Join(key, "."), fmt.Sprintf("%s is already a name of the service %s, and all services are in one network", name, active[rival].Name), reset(key))
		default:
			owner.claimed = append(owner.claimed, name)
			return true
		}
		return false
	}
	alias := func(owner *service, name string, by *service, key ...string) {
		if claim(owner, name, by, key...) {
			owner.Aliases = append(owner.Aliases, name)
			slices.Sort(owner.Aliases)
		}
	}
	for _, s := range active {
		claim(s, s.Hostname, s, "hostname")
		alias(s, s.config.ContainerName, s, "container_name")
		for _, network := range slices.Sorted(maps.Keys(s.config.Networks)) {
			if settings := s.config.Networks[network]; settings != nil {
				for _, name := range settings.Aliases {
					alias(s, name, s, "networks", network, "aliases")
				}
			}
		}
		for _, link := range s.config.Links {
			name, as, _ := strings.Cut(link, ":")
			if other := r.named(name); other != nil && other.Replicas > 0 {
				alias(other, as, s, "links")
			}
		}
	}
}

// nameContainers gives the services the names that Compose makes of the project's.
func (r *reader) nameContainers(active []*service) {
	project := r.projectName(active)
	for _, s := range active {
		if project != "" && s.config.ContainerName == "" {
			s.Since3.Container = project + "-" + s.Name + "-"
		}
	}
}

// projectName is "" if it is only that of the folder, and no service uses it. A run then does not depend on the folder.
func (r *reader) projectName(active []*service) string {
	_, isSet := r.lookup(projectVariable)
	_, isRead := r.used[projectVariable] // so a plan sets it
	if r.isNamed && !isSet {
		return r.name
	}
	var settings strings.Builder
	for _, s := range active {
		fmt.Fprintln(&settings, s.Command, s.Env, s.Health, s.Files)
	}
	isUsed := func(s *service) bool { return strings.Contains(settings.String(), r.name+"-"+s.Name+"-") }
	if !isSet && !isRead && !slices.ContainsFunc(active, isUsed) {
		return ""
	}
	name, _ := r.variable(projectVariable)
	return name
}

// replicaNames are the host names of the nodes of a service that has several.
func (s *service) replicaNames() (names []string) {
	for i := 1; s.Replicas > 1 && i <= min(s.Replicas, maxNodes); i++ {
		names = append(names, fmt.Sprint(s.Name, "-", i))
	}
	return names
}

const noClient = "no service is a probe or a client, so nothing would be tested; add one, or give one x-sim: {role: probe}"

func (r *reader) checkRoles(active []*service) {
	first := map[Role]*service{}
	for _, s := range active {
		if other := first[s.Role]; other == nil {
			first[s.Role] = s
		} else if s.Role == Audit || s.Role == Probe {
			s.refuse("x-sim.role", fmt.Sprintf("%s is the %s already; let one command do the work of both", other.Name, s.Role), leaveOut)
		}
	}
	mistaken := slices.ContainsFunc(r.refusals, func(r *Refusal) bool { return r.Service != "" && strings.HasPrefix(r.Key, "x-sim") })
	if !mistaken && !r.hasLoad() {
		add := fmt.Sprintf("services:\n  %s:\n    command: %s\n    x-sim: {role: probe}", r.freeName("probe"), todo)
		r.refusals = append(r.refusals, &Refusal{Key: "services", Why: noClient, Add: add})
	}
}

func (r *reader) hasLoad() bool { return r.has(Client) || r.has(Probe) || r.has(Workload) }

// freeName is a name for a new service.
func (r *reader) freeName(name string) string {
	for r.named(name) != nil {
		name = "sim-" + name
	}
	return name
}

func (s *service) networks() []string {
	if len(s.config.Networks) == 0 {
		return []string{"default"}
	}
	return slices.Collect(maps.Keys(s.config.Networks))
}

func (s *service) sharesNetwork(other *service) bool {
	return slices.ContainsFunc(s.networks(), func(name string) bool { return slices.Contains(other.networks(), name) })
}

func (r *reader) noteNetworks(active []*service) {
	servers := slices.DeleteFunc(slices.Clone(active), func(s *service) bool { return s.Role != Server })
	for _, group := range [][]*service{servers, active} { // two servers are the better example
		for i, a := range group {
			for _, b := range group[i+1:] {
				if !a.sharesNetwork(b) {
					r.notes = append(r.notes, fmt.Sprintf("networks are ignored: all services reach each other, also %s and %s", a.Name, b.Name))
					r.unsimulated = append(r.unsimulated, "networks")
					return
				}
			}
		}
	}
}
