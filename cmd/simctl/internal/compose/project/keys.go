package project

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"distsim/internal/text/spelling"
)

// A treatment is what becomes of a key.
type treatment string

const (
	honoured treatment = "honoured"
	ignored  treatment = "ignored"              // it cannot change a verdict, and is not even interpolated
	noted    treatment = "named in the verdict" // it is not simulated, and could change one
	refused  treatment = "refused"
)

// A rule treats some keys of a mapping alike. What is below a key that is not honoured shares its treatment.
type rule struct {
	under     string // the path of the mapping
	keys      string
	treatment treatment
	why       string
}

// rules has every key of the Compose schema, and those of x-sim.
var rules = []rule{
	{"", "services include name networks volumes secrets configs x-sim", honoured, ""},
	{"", "version models", ignored, ""},
	{"", "jobs", refused, "jobs are not run; make it a service that others await with service_completed_successfully"},
	{"x-sim", "check accept faults recovery crash_clients clock_skew file_system exceptions images date public", honoured, ""},
	{"x-sim", "version", ignored, ""}, // checkVersions has read it
	{"include.[]", "path env_file project_directory", honoured, ""},

	{"services.*", "build command configs container_name depends_on deploy entrypoint env_file environment extends extra_hosts healthcheck " +
		"hostname image init links networks ports profiles restart scale secrets stop_grace_period stop_signal tmpfs volumes working_dir x-sim", honoured, ""},
	{"services.*", "annotations attach develop expose label_file labels logging platform pull_policy pull_refresh_after", ignored, ""},
	{"services.*", "blkio_config cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset " +
		"mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit shm_size storage_opt ulimits",
		noted, "limits on resources are not simulated"},
	{"services.*", "cap_drop group_add security_opt umask user", noted, "all nodes have the same user and permissions"},
	{"services.*", "read_only", noted, "only the project's folder becomes read-only"},
	{"services.*", "stdin_open tty", noted, "a node has no terminal and no input"},
	{"services.*", "cap_add", noted, "a node cannot change its kernel, whatever its capabilities"},
	{"services.*", "credential_spec privileged sysctls", refused, "a node cannot get privileges or change its kernel"},
	{"services.*", "device_cgroup_rules devices gpus", refused, "a node has no real devices"},
	{"services.*", "cgroup cgroup_parent ipc isolation pid runtime userns_mode uts", refused, "a node is a machine of its own, not a container"},
	{"services.*", "mac_address network_mode", refused, "each node has its own address in one simulated network"},
	{"services.*", "dns dns_opt dns_search domainname external_links", refused,
		"a node reaches only the services, by their names and aliases"},
	{"services.*", "models provider use_api_socket", refused, "it needs Docker, which is not in the simulation"},
	{"services.*", "post_start pre_start pre_stop", refused, "hooks are not run; move the step into the command or a setup job"},
	{"services.*", "volumes_from", refused, "nodes share no disk"},

	{"services.*.x-sim", "role protect", honoured, ""},
	{"services.*.build", "additional_contexts args context dockerfile dockerfile_inline extra_hosts network secrets shm_size ssh target ulimits", honoured, ""},
	{"services.*.build.secrets.[]", "source target", honoured, ""},
	{"services.*.build.secrets.[]", "uid gid mode", ignored, ""},
	{"services.*.build", "cache_from cache_to entitlements isolation labels no_cache no_cache_filter " +
		"platforms privileged provenance pull sbom tags", ignored, ""},
	{"services.*.build.ulimits.*", "hard soft", honoured, ""},
	{"services.*.ports.[]", "host_ip protocol published target", honoured, ""},
	{"services.*.ports.[]", "app_protocol mode name", ignored, ""},
	{"services.*.configs.[]", "source target mode", honoured, ""},
	{"services.*.configs.[]", "uid gid", ignored, ""},
	{"services.*.secrets.[]", "source target mode", honoured, ""},
	{"services.*.secrets.[]", "uid gid", ignored, ""},
	{"services.*.depends_on.*", "condition required", honoured, ""},
	{"services.*.depends_on.*", "restart", ignored, ""}, // only after commands of Compose itself
	{"services.*.deploy", "replicas restart_policy", honoured, ""},
	{"services.*.deploy", "labels placement rollback_config update_config", ignored, ""},
	{"services.*.deploy", "resources", noted, "limits on resources are not simulated"},
	{"services.*.deploy", "endpoint_mode mode", noted, "a service has as many nodes as replicas, each with its own address"},
	{"services.*.deploy.restart_policy", "condition max_attempts", honoured, ""},
	{"services.*.deploy.restart_policy", "delay window", ignored, ""}, // as by Compose; only Swarm has them
	{"services.*.env_file.[]", "path format required", honoured, ""},
	{"services.*.extends", "file service", honoured, ""},
	{"services.*.healthcheck", "disable interval retries start_period test timeout", honoured, ""},
	{"services.*.healthcheck", "start_interval", ignored, ""},
	{"services.*.networks.*", "aliases ipv4_address", honoured, ""},
	{"services.*.networks.*", "driver_opts gw_priority interface_name priority", ignored, ""},
	{"services.*.networks.*", "use_service_name_alias", noted, "a service is always reached by its name"},
	{"services.*.networks.*", "ipv6_address link_local_ips mac_address", refused, "only ipv4_address can be set"},
	{"services.*.volumes.[]", "bind read_only source target type volume", honoured, ""},
	{"services.*.volumes.[]", "consistency image tmpfs", ignored, ""}, // an image is refused by its type
	{"services.*.volumes.[].bind", "create_host_path propagation recursive selinux", ignored, ""},
	{"services.*.volumes.[].volume", "nocopy subpath", honoured, ""},
	{"services.*.volumes.[].volume", "labels", ignored, ""},

	{"networks.*", "enable_ipv6", honoured, ""},
	{"networks.*", "attachable driver driver_opts enable_ipv4 external internal ipam labels name", ignored, ""},
	{"volumes.*", "driver driver_opts external name", honoured, ""},
	{"volumes.*", "labels", ignored, ""},
	{"secrets.*", "driver environment external file template_driver", honoured, ""},
	{"secrets.*", "driver_opts labels name", ignored, ""},
	{"configs.*", "content environment external file template_driver", honoured, ""},
	{"configs.*", "labels name", ignored, ""},
}

// ruleFor finds the rule for the last key of a path. If there is none, known has the keys that its mapping may
// have, or nothing if users choose them.
func ruleFor(path []string) (found rule, known []string) {
	parent, key := path[:len(path)-1], path[len(path)-1]
	for _, r := range rules {
		if r.under == "" && len(parent) == 0 || r.under != "" && matches(parent, r.under) {
			keys := strings.Fields(r.keys)
			if slices.Contains(keys, key) {
				return r, nil
			}
			known = append(known, keys...)
		}
	}
	return rule{}, known
}

// onlyForImages has the keys that are ignored without x-sim.images, so that their variables need not be set.
var onlyForImages = []string{"services.*.init", "services.*.build.additional_contexts", "services.*.build.secrets"}

// buildOptions are the keys of build that become flags. Their variables need not be set either, as the image may be built already.
var buildOptions = []string{"extra_hosts", "network", "shm_size", "ssh", "ulimits"}

// keepsBuildOption leaves out one that cannot be resolved, with a note.
func (s source) keepsBuildOption(path []string, value *yaml.Node) bool {
	_, err := s.resolve(value, path)
	if err != nil {
		s.notes = append(s.notes, fmt.Sprintf("builds do not get %s: %v", strings.Join(path, "."), err))
	}
	return err == nil
}

// keeps reports whether compose-go gets a key. It refuses an unknown one, which no later file can take back.
func (s source) keeps(path []string, value *yaml.Node) bool {
	key := path[len(path)-1]
	found, known := ruleFor(path)
	switch {
	case len(path) == 1 && isNull(value):
		return false
	case key == "x-sim" && len(path) == 1 && s.depth > 0 && hasOnlyVersion(value):
		return false
	case key == "x-sim" && len(path) == 1 && s.depth > 0:
		s.refuseOnce(path, "only the project's own files can set it, and "+s.file+" is included")
		return false
	case !s.hasImages && slices.ContainsFunc(onlyForImages, func(pattern string) bool { return matches(path, pattern) }):
		return false
	case matches(path, "services.*.build.*") && slices.Contains(buildOptions, key):
		return s.hasImages && s.keepsBuildOption(path, value)
	case s.hasImages && found.treatment == ignored && matches(path, "services.*.build.*"):
		const why = "builds do not get them"
		s.ignored[why] = append(s.ignored[why], strings.Join(path, "."))
		return false
	case known == nil:
		return found.treatment != ignored
	case len(s.refusals) >= maxEntries:
	case key == "x-sim":
		s.refuseOnce(path, "it belongs at the top level, or directly in a service")
	case slices.Contains(path, "x-sim"):
		s.refuseOnce(path, "unknown key; "+suggestInXSim(key, known))
	case !strings.HasPrefix(key, "x-") || resemblesXSim(path, value):
		s.refuseOnce(path, "unknown key; "+suggestKey(path, value, known))
	}
	return false
}

// resemblesXSim reports whether an extension has nearly the name of x-sim, and one of its keys.
func resemblesXSim(path []string, value *yaml.Node) bool {
	parent, name := path[:len(path)-1], path[len(path)-1]
	if len(name) > 8 || spelling.Distance(strings.ToLower(name), "x-sim") > 1 {
		return false
	}
	for key := range pairs(value) {
		if found, _ := ruleFor(append(slices.Clone(parent), "x-sim", key.Value)); found.treatment == honoured {
			return true
		}
	}
	return false
}

func suggestKey(path []string, value *yaml.Node, known []string) string {
	key := path[len(path)-1]
	own, _ := ruleFor(append(slices.Clone(path[:len(path)-1]), "x-sim", key))
	switch {
	case own.treatment == honoured:
		return "it belongs under x-sim"
	case len(path) == 1 && (child(value, "image") != nil || child(value, "build") != nil || child(value, "command") != nil):
		return "a service belongs under services"
	default:
		return suggest(key, known)
	}
}

func (r *reader) refuseOnce(path []string, why string) {
	refusal := Refusal{Key: strings.Join(path, "."), Why: why}
	if len(path) > 2 && path[0] == "services" {
		refusal.Service, refusal.Key = path[1], strings.Join(path[2:], ".")
	}
	if !slices.ContainsFunc(r.refusals, func(other *Refusal) bool { return *other == refusal }) {
		r.refusals = append(r.refusals, &refusal)
	}
}

// suggest names the known word that is nearest to another, or else all of them, if they are few.
func suggest(word string, known []string) string {
	switch near := didYouMean(word, known); {
	case near != "":
		return near
	case len(known) > 40:
		return "remove it, or begin it with x-"
	default:
		return "want one of " + strings.Join(known, ", ")
	}
}

// didYouMean names the known word that is nearest to another. It is "" if none is near.
func didYouMean(word string, known []string) string {
	word = strings.ToLower(word[:min(len(word), 40)])
	best, least := "", min(len(word), 12)/3+2
	for _, candidate := range known {
		if distance := spelling.Distance(word, candidate); distance < least {
			best, least = candidate, distance
		}
	}
	if best == "" {
		return ""
	}
	return fmt.Sprintf("did you mean %s?", best)
}

// checkKeys refuses or notes the keys of the merged files that are not honoured.
func (s *service) checkKeys(values model, path []string) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		below := append(slices.Clone(path), key)
		name := strings.Join(below[2:], ".")
		found, _ := ruleFor(below)
		if s.Container != nil {
			found = imageTreatment(name, found)
		}
		switch {
		case isEmpty(values[key]):
		case found.treatment == refused:
			s.refuse(name, found.why, reset(below[2:]))
		case found.treatment == noted:
			s.ignore(name, found.why)
		default:
			if inner, ok := values[key].(model); ok {
				s.checkKeys(inner, below)
			}
		}
	}
}

// reset is the YAML that takes a key back.
func reset(path []string) string {
	if len(path) == 1 {
		return quote(path[0]) + ": !reset null"
	}
	return quote(path[0]) + ": {" + reset(path[1:]) + "}"
}

// isEmpty reports whether a value is the same as leaving its key out.
func isEmpty(value any) bool {
	switch value := value.(type) {
	case []any:
		return len(value) == 0
	case model:
		return len(value) == 0
	default:
		return value == nil || value == false || value == ""
	}
}
