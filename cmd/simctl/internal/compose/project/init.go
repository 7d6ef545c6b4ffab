package project

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"go.yaml.in/yaml/v4"

	"distsim/internal/files"
	"distsim/internal/guests/oci"
	"distsim/internal/text/shell"
)

// A Draft is a SimFile that Init wrote.
type Draft struct {
	File    string   // relative to the working directory
	Todo    []int    // the lines to complete
	Guessed []string // the services whose commands are guesses
	Changed []string // the services whose images are replaced by installed servers
	LeftOut []string // the services that do not run
	Others  []string // problems that the file cannot solve
	Command string   // that runs the test

	Images   bool     // the services run their images
	Skeleton bool     // there was no Compose file
	Nearby   []string // files that may have been meant
}

// Init writes a SimFile with what the request's files lack. It never replaces a file. installed returns the
// major version of the server for Postgres or Redis. sources are for x-sim.images, and may be nil.
func Init(request Request, sources []string, installed func(image string) (major int, err error)) (*Draft, error) {
	d := &drafter{Draft: &Draft{File: SimFile, Command: "simctl test"}, document: mapping(), installed: installed}
	for _, source := range sources {
		if _, err := oci.ParseSource(source); err != nil {
			return nil, fmt.Errorf("--images: %w", err)
		}
	}
	if sources != nil {
		d.add("", "x-sim:\n  images: "+list(sources...), "Where the images of the services are looked for, in this order.")
	}
	dir := request.Dir
	if len(request.Files) > 0 {
		dir = filepath.Dir(request.Files[0])
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(request.Dir, dir)
		}
		d.File = path.Join(filepath.ToSlash(filepath.Dir(request.Files[0])), SimFile)
		for _, file := range append(slices.Clone(request.Files), d.File) {
			d.Command += " -f " + shell.Word(file)
		}
	}
	for _, profile := range request.Profiles {
		d.Command += " --profile " + shell.Word(profile)
	}
	for _, file := range request.EnvFiles {
		d.Command += " --env-file " + shell.Word(file)
	}
	exists := func(name string) error {
		file := path.Join(path.Dir(d.File), name)
		return printableError{fmt.Errorf("%s exists already; run %s to see what it lacks, or remove it to start over", file, d.Command)}
	}
	for _, name := range simFiles {
		if _, err := os.Lstat(filepath.Join(dir, name)); err == nil {
			return nil, exists(name)
		}
	}
	text, err := d.write(request)
	if err != nil {
		return nil, printableError{err}
	}
	err = files.CreateIn(dir, SimFile, []byte(text))
	if errors.Is(err, fs.ErrExist) {
		return nil, exists(SimFile)
	}
	if err != nil {
		return nil, printableError{err}
	}
	return d.Draft, nil
}

// String says what was written, and what to do next.
func (d *Draft) String() string {
	lines := []string{"wrote " + d.File}
	if d.Skeleton {
		lines[0] += " as a skeleton, because this folder has no compose.yaml or docker-compose.yml"
	}
	if len(d.Nearby) > 0 {
		lines = append(lines, printable(fmt.Sprintf("Found %s. To start from such a file, remove %s and run: simctl test --init -f %s",
			strings.Join(d.Nearby, ", "), d.File, shell.Word(d.Nearby[0]))))
	}
	lines = append(lines, "")
	before := len(lines)
	step := func(format string, args ...any) {
		lines = append(lines, fmt.Sprintf("%d. %s", len(lines)-before+1, printable(fmt.Sprintf(format, args...))))
	}
	if len(d.Todo) > 0 {
		noun := "lines"
		if len(d.Todo) == 1 {
			noun = "line"
		}
		step("Replace each %s, in %s %s.", todo, noun, strings.ReplaceAll(strings.Trim(fmt.Sprint(d.Todo), "[]"), " ", ", "))
	}
	if len(d.Guessed) > 0 {
		step("Check the commands that are guessed from Dockerfiles: %s.", strings.Join(d.Guessed, ", "))
	}
	if len(d.Changed) > 0 {
		step("Check that the installed servers can stand in for the images of: %s.", strings.Join(d.Changed, ", "))
	}
	if len(d.LeftOut) > 0 {
		step("Check that the test can do without the services that are left out: %s.", strings.Join(d.LeftOut, ", "))
	}
	for _, other := range d.Others {
		step("%s", other)
	}
	if d.Images {
		step("Pull or save any image that its source still lacks. If a build copies this folder, add failures to .dockerignore.")
	} else {
		step("Install what the commands need: they use this machine's tools, .venv and node_modules. To run your images instead, start over with --images docker.")
	}
	step("Run: %s (add --no-faults at first, to check only the setup)", d.Command)
	return strings.Join(lines, "\n") + "\n"
}

// A drafter collects the YAML of a Draft.
type drafter struct {
	*Draft
	*reader
	document  *yaml.Node
	installed func(image string) (int, error)
}

func (d *drafter) write(request Request) (string, error) {
	p := &Project{}
	head := "# The services and the test for simctl test. See docs/programs/compose.md.\n"
	var err error
	d.reader, err = open(request)
	if errors.Is(err, errNoFiles) {
		d.reader, err = new(input).newReader(nil), nil
		d.Skeleton, d.Nearby = true, nearbyFiles(request.Dir)
		d.add("server", "command: "+todo, "The service under test. It runs in this folder. Add image: postgres or redis as further services.")
	} else if err == nil {
		p, err = d.draftServices()
		head = fmt.Sprintf("# What simctl test needs beyond %s. Docker does not read this file. See docs/programs/compose.md.\n", printable(strings.Join(p.Files, " and ")))
	}
	if err != nil {
		return "", err
	}
	d.draftTest(p)
	d.add("", fmt.Sprintf("x-sim:\n  version: %d", xSimVersion), "")
	d.draftDate(p)
	text := head + render(d.document)
	for i, line := range strings.Split(text, "\n") {
		if strings.Contains(line, ": "+todo) && !strings.HasPrefix(strings.TrimSpace(line), "#") {
			d.Todo = append(d.Todo, i+1)
		}
	}
	return text, nil
}

// nearbyFiles are the first few that are named like Compose files, in a folder or one level down.
func nearbyFiles(dir string) (found []string) {
	const most = 5
	for _, pattern := range []string{"*compose*.y*ml", "*/*compose*.y*ml"} {
		names, _ := fs.Glob(os.DirFS(cmp.Or(dir, ".")), pattern)
		found = append(found, names...)
	}
	found = slices.DeleteFunc(found, func(name string) bool { return strings.Contains(name, ".sim.") || strings.Contains(name, ".override.") })
	return found[:min(len(found), most)]
}

func (d *drafter) add(service, text, comment string) {
	add(d.document, service, text, wrap(printable(comment)))
}

// wrap makes comment lines of a text.
func wrap(text string) string {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		if len(lines) == 0 || len(lines[len(lines)-1])+len(word) > 110 {
			lines = append(lines, "#")
		}
		lines[len(lines)-1] += " " + word
	}
	return strings.Join(lines, "\n")
}

// draftServices adds what the refusals ask for. It replaces images first, because the other refusals depend on them.
func (d *drafter) draftServices() (*Project, error) {
	p, err := d.project()
	if err == nil && len(d.document.Content) > 0 {
		err = d.reload()
	}
	if err != nil {
		return &Project{}, err
	}
	d.Images = d.sources != nil
	if dormant := d.dormant(); len(dormant) > 0 {
		d.Others = append(d.Others, "If the test needs services that have a profile, start over with --profile: "+strings.Join(dormant, ", ")+".")
	}
	for _, s := range d.active() {
		d.draftImage(s)
	}
	if err := d.reload(); err != nil {
		return p, err
	}
	for _, s := range d.active() {
		d.draftContext(s)
	}
	if err := d.reload(); err != nil {
		return p, err
	}
	for _, s := range d.active() {
		d.draftBuild(s)
	}
	if err := d.reload(); err != nil {
		return p, err
	}
	for _, advice := range d.advice {
		d.Others = append(d.Others, "Check "+advice+".")
	}
	for _, r := range d.refusals {
		switch {
		case r.Why == noClient || strings.HasPrefix(r.Why, "replace "+todo):
		case r.Add == "":
			d.Others = append(d.Others, "Correct "+p.places.prefix(r.path())+r.Error())
		default:
			d.add(r.Service, r.Add, r.Key+": "+r.Why)
		}
	}
	return p, nil
}

// reload reads the project again, with the draft merged over it.
func (d *drafter) reload() (err error) {
	file := filepath.Join(d.dir, SimFile)
	if !slices.Contains(d.paths, file) {
		d.paths = append(d.paths, file)
	}
	d.parsed[file], err = parser{SimFile, &budget{}}.parse([]byte(render(d.document)))
	if err != nil {
		return err
	}
	d.reader = d.newReader(d.lookup)
	_, err = d.project()
	return err
}

func (d *drafter) draftImage(s *service) {
	mountsDocker := slices.ContainsFunc(d.refusals, func(r *Refusal) bool { return r.Service == s.Name && strings.Contains(r.Why, "docker.sock") })
	if s.Container != nil {
		if mountsDocker {
			d.LeftOut = append(d.LeftOut, s.Name)
			d.add(s.Name, leaveOut, "Left out: it mounts docker.sock, and the simulation has no Docker daemon. If it can do without, replace this line with its other volumes.")
		}
		return
	}
	image, built := s.config.Image, s.config.Build != nil
	if built && s.Image == "" {
		image = s.dockerfile().from
	}
	server, difference := lookAlike(image)
	if base, _ := official(image); base != "" {
		server, difference = base, "is the base of its Dockerfile, whose other steps are lost"
	}
	switch {
	case s.Image != "":
		if major := d.version(s.Image); major != 0 && s.Version != "" && major != s.Version.Major() {
			d.Changed = append(d.Changed, s.Name)
			d.add(s.Name, fmt.Sprintf("image: %s:%d", s.Image, major), fmt.Sprintf("The installed version, in place of %s.", image))
		}
	case s.Role == Workload:
	case server != "" && s.lacksCommand():
		if major := d.version(server); major != 0 {
			server = fmt.Sprintf("%s:%d", server, major)
		}
		d.Changed = append(d.Changed, s.Name)
		d.add(s.Name, "image: "+server, fmt.Sprintf("The installed server. Note that %s %s.", image, difference))
	case !built && image != "" && (s.lacksCommand() || mountsDocker):
		d.LeftOut = append(d.LeftOut, s.Name)
		d.add(s.Name, leaveOut, fmt.Sprintf("Left out: the image %s is not run. To keep it, replace this line with a command.", image))
	case !built && image != "" && s.config.Entrypoint == nil && !isToolbox(image):
		d.add(s.Name, "entrypoint: "+todo, fmt.Sprintf("The image %s is not run. Name the installed program that takes the service's command, or [] if that "+
			"begins with a program. To leave the service out, replace this line with %s.", image, leaveOut))
	}
}

// isToolbox reports whether an image is known to run its command as it is, without an entrypoint that matters.
func isToolbox(image string) bool {
	repository, _ := splitImage(image)
	return slices.Contains(strings.Fields("alpine bash busybox debian ubuntu python pypy node golang rust ruby php perl openjdk "+
		"eclipse-temurin amazoncorretto maven gradle postgres redis"), path.Base(repository))
}

// buildsAtStart reports whether a command runs a build tool.
func buildsAtStart(command string) bool {
	words := strings.FieldsFunc(command, func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.ContainsFunc(words, func(word string) bool {
		return slices.Contains([]string{"mvn", "mvnw", "gradle", "gradlew", "sbt", "cargo"}, word)
	})
}

// version is the installed major version of a server, or 0.
func (d *drafter) version(server string) int {
	major, err := d.installed(server)
	if err == nil {
		return major
	}
	if problem := fmt.Sprintf("Install %s: %v", server, err); !slices.Contains(d.Others, problem) {
		d.Others = append(d.Others, problem)
	}
	return 0
}

// draftContext mounts the folders that a built service has from outside the project's folder.
func (d *drafter) draftContext(s *service) {
	if s.context() == "" || s.Image != "" || s.Container != nil || within(s.dir, s.context()) {
		return
	}
	image, comment := s.dockerfile(), "A guess from the Dockerfile's COPY: the build context is outside this folder."
	if image.from == "" {
		image.dir = cmp.Or(s.config.WorkingDir, "/app")
		image.copies = []Bind{{Source: ".", Target: image.dir}}
		comment = "A guess: the build context is outside the working directory, where no Dockerfile is read. Use the folder of its WORKDIR."
	}
	var mounts []string
	for _, c := range image.copies {
		source := filepath.Join(s.context(), c.Source)
		info, err := os.Stat(source)
		if err == nil && info.IsDir() && !within(s.dir, source) && path.IsAbs(c.Target) && c.Target != "/" && s.sourceOf(c.Target) == "" {
			mounts = append(mounts, s.relative(source)+":"+c.Target+":ro")
			s.Binds = append(s.Binds, Bind{Source: source, Target: c.Target})
		}
	}
	if len(mounts) == 0 {
		return
	}
	d.add(s.Name, "volumes: "+list(mounts...), comment)
	if s.config.WorkingDir == "" && s.sourceOf(image.dir) != "" {
		d.add(s.Name, "working_dir: "+quote(image.dir), "")
	}
}

// draftBuild adds what the image of a built service would provide.
func (d *drafter) draftBuild(s *service) {
	if s.config.Build == nil || s.Image != "" || s.Container != nil {
		return
	}
	image := s.dockerfile()
	moved := slices.ContainsFunc(s.Command, func(word string) bool { return s.translate(image, word) != word })
	if s.Role != Workload && (s.lacksCommand() || moved || s.config.Entrypoint == nil && len(image.entrypoint) > 0) {
		guess, comment := s.guessCommand(), "A guess from the Dockerfile."
		if guess == "command: "+todo {
			comment = fmt.Sprintf("The command that starts it, in place of that of %s. To leave the service out, replace this line with %s.", cmp.Or(image.from, "its image"), leaveOut)
		} else {
			d.Guessed = append(d.Guessed, s.Name)
		}
		if buildsAtStart(guess) {
			comment += " A node can download nothing, and would compile at each boot: build first, and start the result here."
		}
		d.add(s.Name, guess, comment)
	}
	if dir := s.guessWorkingDir(); dir != cmp.Or(s.config.WorkingDir, ".") {
		d.add(s.Name, "working_dir: "+quote(dir), "")
	}
	if s.lostSignal(image) {
		d.add(s.Name, "stop_signal: "+quote(image.stopSignal), "From the Dockerfile's STOPSIGNAL.")
	}
	for _, name := range s.lostEnv(image) {
		value := s.translate(image, image.env[name])
		d.add(s.Name, fmt.Sprintf("environment:\n  %s: %s", quote(name), quote(value)), "From the Dockerfile's ENV.")
	}
}

// draftDate chooses a full hour that is one to two hours ahead, so that it also suits a certificate which is yet to be made.
func (d *drafter) draftDate(p *Project) {
	if p.Date.IsZero() {
		date := time.Now().UTC().Add(2 * time.Hour).Truncate(time.Hour)
		d.add("", "x-sim:\n  # When each run begins. Certificates must be valid then.\n  date: "+date.Format(time.RFC3339), "")
	}
}

// draftTest adds a probe, unless the files have a workload. A checker needs a client and an audit instead.
func (d *drafter) draftTest(p *Project) {
	switch {
	case d.hasLoad():
	case p.Check == "":
		d.add(d.freeName("probe"), "command: "+todo+"\nx-sim: {role: probe}",
			"A command that exits with 0 if the services work, such as a curl line or your smoke test. It must pass again after each fault. "+
				"A pipeline needs sh -c '...'. "+
				"To check data too, add a client and x-sim.check.")
	default:
		d.add(d.freeName("client"), "command: "+todo+"\nx-sim: {role: client}",
			"A program that uses the services while faults are injected, and records its operations in $SIM_HISTORY.")
		if !d.has(Audit) {
			d.add(d.freeName("audit"), "command: "+todo+"\nx-sim: {role: audit}",
				"A program that reads the final state after the faults have healed. Remove this service if you need none.")
		}
	}
}
