package project

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
)

// A stage is what a stage of a Dockerfile says about running its image, without what its base image says.
type stage struct {
	from       string // the image at the root of its stages
	entrypoint []string
	command    []string
	dir        string
	stopSignal string
	env        map[string]string
	copies     []Bind // folders of the build context, and where the image has them
}

// maxDockerfile is the size up to which a Dockerfile is worth guessing from.
const maxDockerfile = 32 << 10

// context is the folder that the service's image is built from, or "".
func (s *service) context() string {
	if s.config.Build == nil || strings.Contains(s.config.Build.Context, "://") {
		return ""
	}
	return s.onHost(s.dir, s.config.Build.Context)
}

// dockerfile returns the stage that would be built. It is empty if the working directory has no such Dockerfile.
func (s *service) dockerfile() stage {
	if s.context() == "" {
		return stage{}
	}
	build := s.config.Build
	text := []byte(build.DockerfileInline)
	if len(text) == 0 {
		text, _ = s.text(s.onHost(s.context(), cmp.Or(build.Dockerfile, "Dockerfile")))
	}
	if len(text) > maxDockerfile {
		return stage{}
	}
	args := map[string]string{}
	for name, value := range build.Args {
		if value != nil {
			args[name] = *value
		}
	}
	return parseDockerfile(string(text), build.Target, args)
}

var (
	commentLine  = lazyregexp.New(`(?m)^[ \t]*(#.*)?\n`)
	continuation = lazyregexp.New(`\\[ \t]*\n`)
	hereDocument = lazyregexp.New(`<<-?["']?([A-Za-z_]\w*)`)
	assignment   = lazyregexp.New(`([^\s=]+)(?:=((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\])*))?`)
)

// instructions returns the keyword and the rest of each instruction.
func instructions(text string) (all [][2]string) {
	text = continuation.ReplaceAllString(commentLine.ReplaceAllString(text, ""), "")
	until := ""
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if until != "" {
			if line == until {
				until = ""
			}
			continue
		}
		if match := hereDocument.FindStringSubmatch(line); match != nil {
			until = match[1]
		}
		keyword, rest, _ := strings.Cut(strings.Replace(line, "\t", " ", 1), " ")
		all = append(all, [2]string{strings.ToUpper(keyword), strings.TrimSpace(rest)})
	}
	return all[:min(len(all), maxEntries)]
}

func parseDockerfile(text, target string, buildArgs map[string]string) stage {
	stages := map[string]stage{}
	current, name := stage{env: map[string]string{}}, ""
	variables := map[string]string{} // of ARG and ENV
	ownCommand := false
	for _, instruction := range instructions(text) {
		rest := instruction[1]
		expanded, _ := expandShell(rest, variables)
		switch instruction[0] {
		case "FROM":
			if target != "" && strings.EqualFold(name, target) {
				return current
			}
			stages[name] = current
			current, name = beginStage(expanded, stages)
			maps.Copy(variables, current.env)
			ownCommand = false
		case "ARG":
			for arg, value := range assignments(rest, variables) {
				variables[arg] = cmp.Or(buildArgs[arg], value, variables[arg])
			}
		case "ENV":
			maps.Copy(current.env, assignments(rest, variables))
			maps.Copy(variables, current.env)
		case "WORKDIR":
			current.dir = current.absolute(strings.Trim(expanded, `"'`))
		case "STOPSIGNAL":
			current.stopSignal = strings.Trim(expanded, `"'`)
		case "COPY", "ADD":
			current.copy(strings.Fields(expanded), stages)
		case "CMD":
			current.command, ownCommand = execForm(rest), true
		case "ENTRYPOINT":
			current.entrypoint = execForm(rest)
			if !ownCommand {
				current.command = nil
			}
		}
	}
	return current
}

// beginStage reads the words after FROM.
func beginStage(text string, stages map[string]stage) (begun stage, name string) {
	words := slices.DeleteFunc(strings.Fields(strings.ToLower(text)), func(word string) bool { return strings.HasPrefix(word, "--") })
	begun.env = map[string]string{}
	if len(words) == 0 {
		return begun, ""
	}
	begun.from = words[0]
	if base, ok := stages[words[0]]; ok {
		begun = base
		begun.env = maps.Clone(base.env)
		begun.copies = slices.Clone(base.copies)
	}
	if len(words) == 3 {
		name = words[2]
	}
	return begun, name
}

func (s *stage) absolute(file string) string {
	if path.IsAbs(file) {
		return path.Clean(file)
	}
	return path.Join("/", s.dir, file)
}

func (s *stage) copy(words []string, stages map[string]stage) {
	from := ""
	for _, word := range words {
		if name, ok := strings.CutPrefix(word, "--from="); ok {
			from = strings.ToLower(name)
		}
	}
	words = slices.DeleteFunc(words, func(word string) bool { return strings.HasPrefix(word, "--") })
	if len(words) != 2 {
		return
	}
	target := s.absolute(words[1])
	if from == "" {
		s.copies = append(s.copies, Bind{Source: words[0], Target: target})
		return
	}
	source := path.Join("/", words[0])
	for _, c := range stages[from].copies {
		if within(source, c.Target) && len(s.copies) < maxEntries {
			s.copies = append(s.copies, Bind{Source: c.Source, Target: path.Join(target, strings.TrimPrefix(c.Target, source))})
		}
	}
}

// assignments reads NAME=VALUE…, or the older NAME VALUE.
func assignments(text string, variables map[string]string) map[string]string {
	values := map[string]string{}
	if name, value, ok := strings.Cut(text, " "); ok && !strings.Contains(name, "=") {
		values[name], _ = expandShell(strings.Trim(value, ` "'`), variables)
		return values
	}
	for _, match := range assignment.FindAllStringSubmatch(text, maxEntries) {
		value := match[2]
		if !strings.HasPrefix(value, "'") {
			value, _ = expandShell(value, variables)
		}
		values[match[1]] = strings.NewReplacer(`\"`, `"`, `\ `, " ", `"`, "").Replace(strings.Trim(value, "'"))
	}
	return values
}

func execForm(text string) []string {
	var words []string
	if json.Unmarshal([]byte(text), &words) == nil {
		return words
	}
	return []string{"/bin/sh", "-c", text}
}

// lostEnv returns the variables that only the Dockerfile sets, without those for the image's own tools.
func (s *service) lostEnv(image stage) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(image.env)), func(name string) bool {
		_, set := s.env[name]
		_, unset := s.config.Environment[name]
		return set || unset || forTools.MatchString(name)
	})
}

var forTools = lazyregexp.New(`^(PATH|HOME|VIRTUAL_ENV|JAVA_HOME|USER|GOPATH|GOCACHE|GOMODCACHE|GOOS|GOARCH|CGO_ENABLED|DEBIAN_FRONTEND|PYTHONUNBUFFERED|PYTHONDONTWRITEBYTECODE|` +
	`(PIP|POETRY|UV|NPM|PNPM|YARN|CARGO|RUSTUP)_\w+|\w+_(VERSION|SHA256))$`)

// lostSignal reports whether only the Dockerfile names another signal than the default.
func (s *service) lostSignal(image stage) bool {
	signal := guests.ParseSignal(image.stopSignal)
	return s.config.StopSignal == "" && signal != 0 && signal != guests.SIGTERM
}

// noteDockerfile says what the image would add to the service's command.
func (s *service) noteDockerfile() {
	image := s.dockerfile()
	if len(image.entrypoint) > 0 && s.config.Entrypoint == nil {
		s.note("build", "the Dockerfile's ENTRYPOINT is not run; set entrypoint, to [] if it is not needed")
	}
	if s.lostSignal(image) {
		s.note("build", "the Dockerfile's STOPSIGNAL is not read; set stop_signal: %s", image.stopSignal)
	}
	if lost := s.lostEnv(image); len(lost) > 0 {
		s.note("build", "the Dockerfile's ENV is not read; set %s in environment", strings.Join(lost, ", "))
	}
}

// inNode is where the node has a path of the image: there if it is mounted, else in the project's folder.
// It is "" if the image does not have it from the project.
func (s *service) inNode(image stage, file string) string {
	if s.sourceOf(file) != "" {
		return file
	}
	for _, c := range slices.Backward(image.copies) {
		source := origin(Bind{filepath.Join(s.context(), c.Source), c.Target}, file)
		if _, err := os.Stat(source); err == nil && within(s.dir, source) {
			return path.Join(Folder, s.relative(source))
		}
	}
	return ""
}

// origin is the real file that a COPY suggests for a path of the image, or "".
func origin(c Bind, file string) string {
	info, err := os.Stat(c.Source)
	switch {
	case err != nil:
		return ""
	case !info.IsDir() && (file == c.Target && path.Ext(file) != "" || file == path.Join(c.Target, info.Name())):
		return c.Source
	case info.IsDir() && within(c.Target, file):
		return filepath.Join(c.Source, strings.TrimPrefix(file, c.Target))
	case info.IsDir() && within(file, c.Target) && strings.HasSuffix(c.Source, strings.TrimPrefix(c.Target, file)):
		return filepath.Clean(strings.TrimSuffix(c.Source, strings.TrimPrefix(c.Target, file)))
	default:
		return ""
	}
}

// translate replaces a path of the image by that in the node, if there is one.
func (s *service) translate(image stage, word string) string {
	if !path.IsAbs(word) || word == "/" {
		return word
	}
	return cmp.Or(s.inNode(image, word), word)
}

// guessWorkingDir is a value of working_dir for the folder in which the image would run.
func (s *service) guessWorkingDir() string {
	image := s.dockerfile()
	dir := s.inNode(image, cmp.Or(s.config.WorkingDir, image.dir, "/"))
	if info, err := os.Stat(s.sourceOf(dir)); err != nil || !info.IsDir() {
		dir = Folder
		if info, err := os.Stat(s.context()); err == nil && info.IsDir() && within(s.dir, s.context()) {
			dir = path.Join(Folder, s.relative(s.context()))
		}
	}
	if within(Folder, dir) {
		return s.relative(s.onHost(s.dir, dir))
	}
	return dir
}

// guessCommand is the YAML for the command that the image would run.
func (s *service) guessCommand() string {
	image := s.dockerfile()
	entrypoint, command := s.config.Entrypoint, s.config.Command
	if entrypoint == nil {
		entrypoint = image.entrypoint
	}
	if command == nil && s.config.Entrypoint == nil {
		command = image.command
	}
	if _, isScript := shellScript(entrypoint); isScript {
		command = nil // the script does not get it
	}
	words := slices.Concat(entrypoint, command)
	if len(words) == 0 || strings.HasPrefix(words[0], "-") {
		return "command: " + todo
	}
	for i, word := range words {
		words[i] = s.translate(image, word)
	}
	switch {
	case len(entrypoint) == 0:
		return "command: " + list(words...)
	case len(command) == 0 && s.config.Command == nil:
		return "entrypoint: " + list(words...)
	default:
		return "entrypoint: " + list(words[:len(entrypoint)]...) + "\ncommand: " + list(words[len(entrypoint):]...)
	}
}
