package cli_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/testdata/generators/ocitest"
)

// withImages is a project whose folder "images" has the image app, with a shell and further layers, and the image plain without those.
func withImages(t *testing.T, composeFile string, config ocitest.Config, layers ...ocitest.Layer) (*invocation, ocitest.Images) {
	testlevel.Costly(t)
	in := inProject(t, lockingStore)
	in.write("compose.yaml", composeFile)
	base := ocitest.Base(t, "mkdir", "sync", "flock", "mv")
	all := ocitest.Images{"app": ocitest.Image(config, append([]ocitest.Layer{base}, layers...)...), "plain": ocitest.Image(ocitest.Config{}, base)}
	all.Layout(filepath.Join(in.dir, "images"))
	in.env = append(in.env, "XDG_CACHE_HOME="+t.TempDir())
	return in, all
}

// says runs simctl, and requires an exit status and some texts in its output.
func (i *invocation) says(code int, command string, texts ...string) string {
	i.t.Helper()
	r := i.run(strings.Fields(command)...)
	out := r.stdout + r.stderr
	for _, text := range texts {
		if !strings.Contains(out, text) {
			i.t.Errorf("%s: %q is missing in\n%s", command, text, out)
		}
	}
	if r.code != code {
		i.t.Fatalf("%s: exit %d, want %d\n%s", command, r.code, code, out)
	}
	return out
}

// with is the same invocation with further variables.
func (i *invocation) with(env ...string) *invocation {
	other := *i
	other.env = append(append([]string{}, i.env...), env...)
	return &other
}

const lockingImages = `x-sim: {images: ["${SOURCE:-./images}"], faults: [crash]}
services:
  store: {image: app}
  client: {image: app, command: sleep 3, x-sim: {role: client}}
`

var lockingConfig = ocitest.Config{Cmd: []string{"sh", "-c", strings.ReplaceAll(lockingStore, "/var", "")}}

func TestAPlanHasOneRunFromEachSourceAndForEachUser(t *testing.T) {
	in, all := withImages(t, lockingImages, lockingConfig)
	_, plan := in.failingPlan()
	id, _ := all["app"].ConfigName()
	if text := in.read(plan); !strings.Contains(text, `"the container image app": "`+id.String()+` linux/amd64"`) || strings.Contains(text, "SOURCE") {
		t.Errorf("the plan is\n%s", text)
	}
	tools := t.TempDir()
	ocitest.Tool(tools, "docker", all["app"])
	ocitest.Tool(tools, "podman", all["app"])
	for _, source := range []string{all.Archive(t.TempDir() + "/a.tar"), "registry=" + all.Registry(t, nil), "docker", "podman"} {
		in.with("SOURCE="+source, "PATH="+tools, "XDG_CACHE_HOME="+t.TempDir(), "DOCKER_CONFIG="+tools).says(0, "replay "+plan, exactReplay)
	}
	in.says(0, "cache", "\nimages  ")
	if out := in.says(0, "cache --clear"); strings.Contains(out, "\nimages  ") {
		t.Errorf("images are left:\n%s", out)
	}
	if os.Geteuid() == 0 { // otherwise all of the above had no privileges
		replayAsNobody(t, in, plan)
	}
}

const exactReplay = "Exact replay"

func replayAsNobody(t *testing.T, in *invocation, plan string) {
	const nobody = 65534
	dir, err := os.MkdirTemp("", "nobody")
	in.do(err)
	defer os.RemoveAll(dir)
	in.do(os.CopyFS(dir, os.DirFS(in.dir)))
	in.do(os.Chmod(dir, 0o777))
	cmd := in.with("XDG_CACHE_HOME="+dir+"/cache", "TMPDIR="+dir).command("replay", plan)
	program, err := os.ReadFile(cmd.Path)
	in.do(err)
	cmd.Dir, cmd.Path = dir, dir+"/simctl"
	in.do(os.WriteFile(cmd.Path, program, 0o755))
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	if out, err := cmd.CombinedOutput(); !strings.Contains(string(out), exactReplay) {
		t.Errorf("as nobody: %v\n%s", err, out)
	}
}

func TestAFailureIsExportedWithItsImages(t *testing.T) {
	const file = `x-sim: {images: [docker], faults: [crash]}
services:
  store: {build: {context: ., args: [TOKEN, "KEY=${KEY:?}"]}, image: team/app}
  client: {image: team/app, command: sleep 3, x-sim: {role: client}}
`
	in, all := withImages(t, file, lockingConfig)
	tools := t.TempDir()
	ocitest.Tool(tools, "docker", all["app"])
	in = in.with("PATH="+tools, "TOKEN=first-credential", "KEY=second-credential")
	out, plan := in.failingPlan("--html", "pages")
	pages, _ := fs.Glob(os.DirFS(in.dir), "pages/*.html")
	calls := fixtureIn(t, tools).read("calls")
	if strings.Count(calls, "build ") != 1 || !strings.Contains(calls, "KEY=second-credential --build-arg TOKEN=first-credential -- "+in.dir) {
		t.Errorf("docker was called with\n%s", calls)
	}
	if text := out + in.read(plan) + in.read(pages[0]); strings.Contains(text, "-credential") {
		t.Errorf("a build argument is in the output, the plan or the report:\n%.3000s", text)
	}
	in.says(0, "export "+plan+" --images saved.tar", "set SIM_IMAGES")
	ocitest.Tool(tools, "docker", ocitest.Image(lockingConfig, ocitest.Base(t, "mkdir", "sync"), ocitest.Layer{ocitest.File("edited", "")}))
	if out := in.says(0, "replay "+plan); !regexp.MustCompile(`the container image team/app \(it was sha256:\w{12}, and is sha256:\w{12}\)`).MatchString(out) {
		t.Errorf("after an edit, replay prints\n%s", out)
	}
	in.says(2, "export "+plan+" --images other.tar", "export it on the machine where it has failed")
	in.with("SIM_IMAGES=saved.tar", "XDG_CACHE_HOME="+t.TempDir()).says(0, "replay "+plan, exactReplay)
}

func TestAPlanDoesNotChooseARepository(t *testing.T) {
	in, all := withImages(t, strings.ReplaceAll(lockingImages, "image: app", `image: "${IMAGE:-app}"`), lockingConfig)
	in.write("compose.sim.yaml", "x-sim: {public: [IMAGE]}")
	all["app:2"], all["other"] = all["app"], all["app"]
	in = in.with("SOURCE=registry="+all.Registry(t, nil), "DOCKER_CONFIG="+t.TempDir())
	_, plan := in.with("IMAGE=app:2").failingPlan()
	in.says(0, "replay "+plan, exactReplay)
	_, plan = in.with("IMAGE=other").failingPlan("--out", "others")
	in.says(2, "replay "+plan, "service store runs the image other; if you trust them")
}

func TestTheKeysOfAServiceWithAnImage(t *testing.T) {
	const file = `x-sim: {images: [./images], faults: []}
volumes: {modules: {}}
services:
  server: {image: app, healthcheck: {timeout: 1s}}
  client:
    image: app
    user: "1001:app"
    cap_add: [NET_ADMIN]
    environment: [NOT_SET_ANYWHERE]
    extra_hosts: ["api.example.com=127.0.0.1"]
    tmpfs: ["/var/run:size=1m"]
    configs: [{source: note, target: /var/run/note}]
    volumes: [".:/srv", "modules:/srv/modules", "./missing:/data", {type: volume, target: /hidden, volume: {nocopy: true}}]
    command: [sh, -c, 'echo $$PWD $$FROM$$NOT_SET_ANYWHERE $$(cat /run/note store.sh/x 2>/dev/null) m*/* st* /data/* /hidden/*; : >>store.sh; : >/run/x; cat /etc/hosts']
    depends_on: {server: {condition: service_healthy}}
    x-sim: {role: client}
configs: {note: {content: planted}}
`
	config := ocitest.Config{Cmd: []string{"sleep", "1000000"}, Env: []string{"FROM=image", "NOT_SET_ANYWHERE=x"}, WorkingDir: "/srv", Healthcheck: &ocitest.Health{Test: []string{"CMD", "cat"}}}
	in, _ := withImages(t, file, config, ocitest.Layer{ocitest.File("srv/modules/library", ""), ocitest.File("srv/stale", ""), ocitest.File("data/seed", ""), ocitest.File("hidden/seed", "")})
	in.says(0, "test --seed 1", "keys that are not simulated: services.client.cap_add\n")
	in.says(0, "export compose --seed 1 --format jsonl", "/srv image planted modules/library store.sh /data/* /hidden/*", "127.0.0.1 api.example.com")
	for edit, want := range map[[2]string]string{
		{"{timeout: 1s}", "{disable: true}"}: "compose.yaml:4: services.server.healthcheck: another service waits until it is healthy",
		{"1001:app", "nobody"}:               `compose.yaml:7: services.client.user: the image has no user "nobody"`,
		{"{image: app", "{image: gone"}:      "compose.yaml:4: services.server.image: no source has gone (",
		{"{image: app, healthcheck: {timeout: 1s}", "{image: plain, healthcheck: {test: x}"}: "services.server.command: it is missing",
		{"[./images]", "./images"}:    "x-sim.images: got a text; want a list of sources",
		{"/var/run:size=1m", "/data"}: "/data is in memory, so the writable mount /data cannot lie within it",
	} {
		in.write("compose.yaml", strings.Replace(file, edit[0], edit[1], 1))
		in.says(2, "test", want)
	}
}

func TestAFolderInMemoryIsEmptyAfterARestart(t *testing.T) {
	in := inProject(t, strings.Replace(lockingStore, "/var/tmp", "/var/tmp/locks", 1))
	in.write("compose.yaml", strings.Replace(lockingProject, "    environment:", "    tmpfs: /var/tmp/locks\n    environment:", 1))
	in.says(0, "test --seeds 1-2", " crash")
	in.write("compose.yaml", strings.Replace(lockingProject, "    environment:", "    volumes: [/var/tmp/locks]\n    environment:", 1))
	in.says(1, "test --seeds 1-2", "exited with status 3")
}

func TestANewContainerKeepsAMountedFile(t *testing.T) {
	const file = `x-sim: {images: [./images], faults: [recreate]}
volumes: {data: {}}
services:
  store:
    image: plain
    volumes: ["./state:/state.txt", "data:/data"]
    command: [sh, -c, '[ ! -e /data/booted ] || [ $$(cat /state.txt) = $EXPECT ] || exit 3; echo new >/state.txt; : >/data/booted; exec sleep 1000000']
    init: true
  client: {image: plain, command: sleep 20, x-sim: {role: client}}
`
	in, _ := withImages(t, file, ocitest.Config{})
	in.write("state", "old")
	in.with("EXPECT=new").says(0, "test --seeds 1-2")
	in.with("EXPECT=old").says(1, "test --seeds 1-2", "store is stopped for a new container")
}

// sharing has two setup jobs, a server and a client, each with another path for one volume.
const sharing = `x-sim: {images: [./images], faults: []}
volumes: {shared: {}}
services:
  first: {image: app, volumes: ["shared:/assets"], command: [sh, -c, 'echo 1 >/assets/first; : >/in-layer']}
  second:
    image: plain
    volumes: ["shared:/b"]
    command: [sh, -c, '[ ! -e /in-layer ] && cat /b/first >/b/second']
    depends_on: {first: {condition: service_completed_successfully}}
  server:
    image: plain
    volumes: ["shared:/c"]
    command: [sh, -c, 'mkdir -p /c/uploads /c/spool/job /c/ready /c/new; flock /c/first cat; echo x >>/c/log; sleep 2; : >/c/new/f; mv -T /c/new /c/out; : >/c/uploads/file; exec sleep 1000000']
    depends_on: {second: {condition: service_completed_successfully}}
  client:
    volumes: ["shared:/d"]
    command: [sh, -c, 'mkdir /d/out; sleep 3; mkdir -p /d/uploads; [ -d /d/spool ] || mkdir /d/spool; echo y >>/d/log; [ "$$(cat /d/of-image /d/second)" = 01 ] || exit 7; $LOOK']
    x-sim: {role: client}
`

func TestEachServiceHasACopyOfASharedVolume(t *testing.T) {
	in, _ := withImages(t, sharing, ocitest.Config{}, ocitest.Layer{ocitest.File("assets/of-image", "0")})
	in.says(0, "test --seed 1", "each node of client, first, second, server has its own copy of the volume shared")
	for look, want := range map[string]string{
		"cat /d/uploads/file": `client looks for "uploads/file" in the volume shared, where server has written it`,
		"ls /d/uploads":       `client looks for "uploads" in the volume shared, where server has written "uploads/file"`,
		"test -d /d/ready":    `client looks for "ready"`,
		"ls /d/spool":         `client looks for "spool/job"`,
		"cat /d/out/f":        `client looks for "out/f"`,
		"/d/uploads/file":     `client looks for "uploads/file"`,
		"flock /d/first cat":  `client locks "first" in the volume shared, as server has`,
		"cat /d/log":          `client looks for "log"`,
	} {
		if out := in.with("LOOK="+look).says(3, "test --seeds 1-2", want); strings.Contains(out, "FAIL") {
			t.Errorf("%s: the output is\n%s", look, out)
		}
	}
}

func TestInitKeepsTheImagesOfAProject(t *testing.T) {
	in := inProject(t, fixedStore)
	in.write("compose.yaml", "services:\n  db: {image: mysql}\n  web: {build: .}\n  proxy: {image: traefik, volumes: [/var/run/docker.sock:/var/run/docker.sock]}\n")
	in.says(2, "test --images docker", "--images goes with --init")
	in.says(0, "test --init --images docker --images registry", "left out: proxy.")
	if text := in.read("compose.sim.yaml"); !strings.Contains(text, "images: [docker, registry]") || strings.Contains(text, "db:") || strings.Contains(text, "web:") {
		t.Errorf("it has written\n%s", text)
	}
}
