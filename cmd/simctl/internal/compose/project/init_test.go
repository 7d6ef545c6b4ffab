package project

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

func installed(image string) (int, error) {
	return map[string]int{Postgres: 15, Redis: 7}[image], nil
}

func initialize(t *testing.T, request Request) (*Draft, string) {
	t.Helper()
	draft, err := Init(request, nil, installed)
	must(t, err)
	text, err := os.ReadFile(filepath.Join(request.Dir, draft.File))
	must(t, err)
	return draft, string(text)
}

func TestInitWritesWhatIsMissing(t *testing.T) {
	dir := tree{"api/start.sh": "", "api/Dockerfile": `
FROM python:3 AS base
ARG HOME_DIR=/srv
WORKDIR ${HOME_DIR}/app
COPY . .
ENV PYTHONUNBUFFERED=1 MODE="a b" \
    # a comment
    PORT=80
ENV SCRIPT /srv/app/start.sh
RUN <<END
CMD wrong
END
FROM base AS run
ENTRYPOINT ["/srv/app/start.sh"]
CMD ["serve", "$PORT"]
FROM base
CMD wrong
`, "compose.yaml": `services:
  api:
    build: {context: api, target: run}
    environment: [PORT=81]
    sysctls: [net.core.somaxconn=1]
    depends_on: [db, cache, search]
  db: {image: "postgres:17"}
  cache: {image: valkey/valkey}
  queue: {image: "redis:7"}
  search: {image: elasticsearch, privileged: true}
`}.write(t)
	draft, text := initialize(t, Request{Dir: dir})
	equal(t, "file", regexp.MustCompile(`date: \S+`).ReplaceAllString(text, "date: SOON"), `# What simctl test needs beyond compose.yaml. Docker does not read this file. See docs/programs/compose.md.
services:
  cache:
    # The installed server. Note that valkey/valkey is another server than Redis, and may fail in other ways.
    image: redis:7
  db:
    # The installed version, in place of postgres:17.
    image: postgres:15
  search:
    # Left out: the image elasticsearch is not run. To keep it, replace this line with a command.
    deploy: {replicas: 0}
  api:
    # A guess from the Dockerfile.
    entrypoint: [/opt/guest/api/start.sh]
    command: [serve, $$PORT]
    working_dir: ./api
    # From the Dockerfile's ENV.
    environment:
      MODE: a b
      SCRIPT: /opt/guest/api/start.sh
    # sysctls: a node cannot get privileges or change its kernel
    sysctls: !reset null
  probe:
    # A command that exits with 0 if the services work, such as a curl line or your smoke test. It must pass again
    # after each fault. A pipeline needs sh -c '...'. To check data too, add a client and x-sim.check.
    command: TODO
    x-sim: {role: probe}
x-sim:
  version: 1
  # When each run begins. Certificates must be valid then.
  date: SOON
`)
	equal(t, "message", draft.String(), `wrote compose.sim.yaml

1. Replace each TODO, in line 26.
2. Check the commands that are guessed from Dockerfiles: api.
3. Check that the installed servers can stand in for the images of: cache, db.
4. Check that the test can do without the services that are left out: search.
5. Install what the commands need: they use this machine's tools, .venv and node_modules. To run your images instead, start over with --images docker.
6. Run: simctl test (add --no-faults at first, to check only the setup)
`)

	_, err := Load(Request{Dir: dir})
	wantError(t, err, "compose.sim.yaml:26: services.probe.command: replace TODO")

	completed := strings.ReplaceAll(text, todo, "./run")
	must(t, os.WriteFile(filepath.Join(dir, SimFile), []byte(completed), 0o644))
	p, err := Load(Request{Dir: dir})
	must(t, err)
	equal(t, "services", p.names(), strings.Fields("api cache db probe queue"))
	equal(t, "command", p.service(t, "api").Command, []string{Folder + "/api/start.sh", "serve", "$PORT"})

	_, err = Init(Request{Dir: dir}, nil, installed)
	wantError(t, err, "exists already")
	after, _ := os.ReadFile(filepath.Join(dir, SimFile))
	equal(t, "file after a second time", string(after), completed)
}

func TestInitWithoutFiles(t *testing.T) {
	dir := tree{}.write(t)
	initialize(t, Request{Dir: dir})
	_, err := Load(Request{Dir: dir})
	wantError(t, err, "2 problems", "services.server.command: replace TODO")
}

func TestInitGivesACheckerAClientAndAnAudit(t *testing.T) {
	dir := tree{"compose.yaml": "x-sim: {check: kv}\nservices: {store: {command: a}}"}.write(t)
	initialize(t, Request{Dir: dir})
	_, err := Load(Request{Dir: dir})
	wantError(t, err, "2 problems", "services.client.command: replace TODO", "services.audit.command: replace TODO")
}

func TestInitWritesBesideNamedFiles(t *testing.T) {
	dir := tree{"my app/a.yaml": "services:\n" + client}.write(t)
	draft, _ := initialize(t, Request{Dir: dir, Files: []string{"my app/a.yaml"}})
	command := "simctl test -f 'my app/a.yaml' -f 'my app/compose.sim.yaml'"
	if runtime.GOOS == "windows" {
		command = strings.ReplaceAll(command, "'", `"`)
	}
	equal(t, "draft", draft, &Draft{File: "my app/" + SimFile, Command: command})
	_, err := Load(Request{Dir: dir, Files: []string{"my app/a.yaml", draft.File}})
	must(t, err)
}

func TestInitSaysWhatItCannotSolve(t *testing.T) {
	dir := services("  db: {image: redis, x-sim: {protect: 1}}\n  tool: {profiles: [x]}").write(t)
	draft, err := Init(Request{Dir: dir}, nil, func(string) (int, error) { return 0, errors.New("not found") })
	must(t, err)
	equal(t, "other problems", draft.Others, []string{
		"If the test needs services that have a profile, start over with --profile: tool.",
		"Install redis: not found",
		"Correct compose.yaml:3: services.db.x-sim.protect: got 1; want true or false",
	})
}

func TestInitWritesNothingForInvalidFiles(t *testing.T) {
	dir := services("  s: [").write(t)
	_, err := Init(Request{Dir: dir}, nil, installed)
	wantError(t, err, "invalid YAML")
	entries, _ := os.ReadDir(dir)
	equal(t, "files", len(entries), 1)
}

func TestInitDoesNotHideTheOtherSpelling(t *testing.T) {
	_, err := Init(Request{Dir: services("").with("compose.sim.yml", "x-sim: {check: kv}").write(t)}, nil, nil)
	wantError(t, err, "compose.sim.yml exists already")
}

func TestInitNamesTheFilesThatMayBeMeant(t *testing.T) {
	draft, _ := initialize(t, Request{Dir: tree{"docker/docker-compose.yml": "", "a/b/compose.yaml": ""}.write(t)})
	for _, want := range []string{"as a skeleton, because", "Found docker/docker-compose.yml. ", "--init -f docker/docker-compose.yml\n\n1. "} {
		if !strings.Contains(draft.String(), want) {
			t.Errorf("the message lacks %q:\n%s", want, draft)
		}
	}
}

func TestInitMountsAContextOutsideTheProject(t *testing.T) {
	const run = "WORKDIR /opt/x\nCMD [\"sh\", \"/opt/x/run.sh\"]\n"
	for _, c := range []struct{ file, text, dir string }{
		{"docker/Dockerfile", "FROM x\nCOPY . /opt/x\n" + run, "/opt/x"},
		{"docker/Dockerfile", "FROM x AS builder\nCOPY . /src/\nFROM x\nCOPY --from=builder /src/ /opt/x/\n" + run, "/opt/x"},
		{"Dockerfile", "FROM x\nCOPY . /opt/x\n" + run, "/opt/x"},
		{"../Dockerfile", "FROM x\nCOPY . /opt/x\n" + run, "/app"}, // it is not read
	} {
		compose := "services:\n  web: {build: {context: .., dockerfile: " + c.file + "}}\n" + client
		request := Request{Dir: tree{"run.sh": "", c.file: c.text, "docker/compose.yaml": compose}.write(t), Files: []string{"docker/compose.yaml"}}
		draft, text := initialize(t, request)
		must(t, os.WriteFile(filepath.Join(request.Dir, draft.File), []byte(strings.ReplaceAll(text, todo, "sh /opt/x/run.sh")), 0o644))
		request.Files = append(request.Files, draft.File)
		p, err := Load(request)
		must(t, err)
		web := p.service(t, "web")
		equal(t, "mounts", web.Binds, []Bind{{filepath.Dir(p.Dir), c.dir}})
		equal(t, "folder", web.Dir, c.dir)
		equal(t, "command", web.Command, []string{"sh", "/opt/x/run.sh"})
	}
}

func TestBuildToolsAreRecognized(t *testing.T) {
	for command, want := range map[string]bool{"command: [./mvnw, 'spring-boot:run']": true, "command: cargo run": true, "command: [java, -jar, app.jar]": false} {
		if buildsAtStart(command) != want {
			t.Errorf("%s: want %t", command, want)
		}
	}
}
