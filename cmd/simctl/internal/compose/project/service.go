package project

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/mattn/go-shellwords"
)

// leaveOut is the YAML that drops a service, and the dependencies on it.
const leaveOut = "deploy: {replicas: 0}"

// A service is a Service while it is read.
type service struct {
	Service
	*reader
	values model
	config types.ServiceConfig

	enabled bool // by the profiles
	env     map[string]string
	shares  []share
	claimed []string            // its hostname and its aliases
	dropped map[string]*Refusal // mounts, by target
}

func (s *service) refuse(key, why, add string) {
	s.refusals = append(s.refusals, &Refusal{Service: s.Name, Key: key, Why: why, Add: add})
}

func (s *service) note(key, format string, args ...any) {
	s.notes = append(s.notes, fmt.Sprintf("services.%s.%s: %s", s.Name, key, fmt.Sprintf(format, args...)))
}

// ignore notes a key, and has each verdict name it. All that have the same reason share a note.
func (s *service) ignore(key, why string) {
	key = "services." + s.Name + "." + key
	s.ignored[why] = append(s.ignored[why], key)
	s.unsimulated = append(s.unsimulated, key)
}

func (r *reader) active() []*service {
	return slices.DeleteFunc(slices.Clone(r.all), func(s *service) bool { return s.Replicas == 0 })
}

// dormant returns the names of the services whose profiles are not active.
func (r *reader) dormant() (names []string) {
	for _, s := range r.all {
		if !s.enabled {
			names = append(names, s.Name)
		}
	}
	return names
}

func (r *reader) named(name string) *service {
	if i := slices.IndexFunc(r.all, func(s *service) bool { return s.Name == name }); i >= 0 {
		return r.all[i]
	}
	return nil
}

// activate sets the number of replicas, which is 0 for a service that does not run.
func (s *service) activate(profiles []string) {
	s.enabled = s.config.HasProfile(profiles)
	if !s.enabled {
		return
	}
	var counts []int
	if s.config.Scale != nil {
		counts = append(counts, *s.config.Scale)
	}
	if s.config.Deploy != nil && s.config.Deploy.Replicas != nil {
		counts = append(counts, *s.config.Deploy.Replicas)
	}
	if len(counts) == 0 {
		counts = []int{1}
	}
	s.Replicas = max(0, slices.Min(counts))
	switch {
	case slices.Min(counts) < 0:
		s.refuse(s.replicasKey(), "it cannot be negative", "")
	case s.Replicas > 0 && s.Replicas != slices.Max(counts):
		s.refuse("scale", "it differs from deploy.replicas", "scale: !reset null")
	}
}

func (s *service) replicasKey() string {
	if s.config.Scale != nil {
		return "scale"
	}
	return "deploy.replicas"
}

// oneReplica is the YAML for a single replica.
func (s *service) oneReplica() string {
	if s.config.Scale != nil {
		return "scale: 1"
	}
	return "deploy: {replicas: 1}"
}

// readKeys reads all that does not depend on other services.
func (s *service) readKeys() {
	settings := s.settings(s.Name, s.values)
	s.Role = settings.role()
	s.Since3.StaysUp = settings.values["role"] == string(Server)
	s.Protect = settings.flag("protect")
	s.Hostname = s.config.Hostname
	s.readEnv()
	if !s.readContainer() {
		s.readCommand()
	}
	s.readVolumes()
	s.readMemory()
	s.readFiles()
	if s.Container == nil {
		s.readWorkingDir()
	}
	s.readHosts()
	s.readPorts()
	s.readHealth()
	s.readStop()
	s.checkRole()
	s.checkCommand()
	s.checkKeys(s.values, []string{"services", s.Name})
}

func (s *service) checkRole() {
	mountsTemplate := slices.ContainsFunc(s.Binds, func(b Bind) bool { return within(TemplateFolder, b.Target) || holdsTemplates(b) })
	switch {
	case mountsTemplate && (s.Role == Audit || s.Role == Probe || s.Image != ""):
		s.refuse("volumes", "a probe, an audit or a database cannot also run a test template; mount it in a service of its own", "")
	case mountsTemplate:
		s.Role = Workload
	case s.Image != "" && s.Role != Server:
		s.refuse("x-sim.role", fmt.Sprintf("it runs the %s server, so it cannot be a client, a probe or an audit; give it a command, or remove the role", s.Image), "")
	}
	if s.Replicas > 1 && (s.Role == Audit || s.Role == Probe || s.Role == Workload) {
		s.refuse(s.replicasKey(), fmt.Sprintf("the %s runs on one node", s.Role), s.oneReplica())
	}
}

// holdsTemplates reports whether a bind mount above TemplateFolder has that folder.
func holdsTemplates(b Bind) bool {
	rest, above := strings.CutPrefix(TemplateFolder, b.Target+"/")
	_, err := os.Stat(filepath.Join(b.Source, rest))
	return above && err == nil
}

func (s *service) checkCommand() {
	switch {
	case s.Image != "" || s.Role == Workload:
	case slices.Equal(s.config.Entrypoint, []string{todo}):
		s.refuse("entrypoint", "replace "+todo+" with the program that takes the command, or with []", "")
	case slices.Equal(s.config.Command, []string{todo}):
		s.refuse("command", "replace "+todo+" with the command that starts it", "")
	case s.Container != nil:
	case !s.lacksCommand():
		s.noteDockerfile()
	case s.config.Build != nil:
		s.refuse("command", "without x-sim.images nothing is built, so it needs a command that runs with the project's own files and tools", s.guessCommand())
	case s.config.Image == "":
		s.refuse("command", "it has neither a command nor an image", "command: "+todo)
	default:
		s.refuseImage()
	}
	for _, key := range []string{"entrypoint", "command"} {
		text, _ := s.values[key].(string)
		if strings.Contains(text, noBreakSpace) {
			s.note(key, "it has a no-break space (U+00A0), which does not separate arguments")
		}
		parser := shellwords.NewParser()
		if _, err := parser.Parse(text); err == nil && parser.Position >= 0 {
			s.note(key, "as in Compose, no shell runs it, so it ends before the first of ; & | < >. Write sh -c '…' for a script")
			if s.isTest() { // the rest may be its only check
				s.unsimulated = append(s.unsimulated, fmt.Sprintf("services.%s.%s after the first of ; & | < >", s.Name, key))
			}
		}
	}
}

// lacksCommand reports that the files name no program, or only the server of an image that is not run.
func (s *service) lacksCommand() bool {
	if len(s.Command) == 0 || s.Command[0] == "" || strings.HasPrefix(s.Command[0], "-") {
		return true
	}
	server, _ := lookAlike(s.config.Image)
	return s.config.Build == nil && server != "" && startsServer(server, s.Command)
}

func (s *service) readWorkingDir() {
	s.Dir = Folder
	if path.IsAbs(s.config.WorkingDir) {
		s.Dir = "/"
	}
	s.Dir = path.Join(s.Dir, s.config.WorkingDir)
	if s.config.WorkingDir == "" || slices.ContainsFunc(s.Volumes, func(volume string) bool { return within(volume, s.Dir) }) {
		return
	}
	add := "working_dir: " + quote(s.guessWorkingDir())
	source := s.sourceOf(s.Dir)
	if source == "" {
		s.refuse("working_dir", fmt.Sprintf("%s is a folder of the image, which is not run; name a folder of the project, or mount one there", s.Dir), add)
	} else if info, err := os.Stat(source); err != nil || !info.IsDir() {
		s.refuse("working_dir", fmt.Sprintf("there is no folder %s", s.show(source)), add)
	}
}

// sourceOf is the real file that a path of the node shows, or "".
func (s *service) sourceOf(target string) string {
	best := Bind{}
	for _, b := range append([]Bind{{s.dir, Folder}}, s.Binds...) {
		if within(b.Target, target) && len(b.Target) >= len(best.Target) {
			best = b
		}
	}
	if best.Source == "" {
		return ""
	}
	return filepath.Join(best.Source, strings.TrimPrefix(target, best.Target))
}
