//go:build linux && amd64

package compose

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/bootcache"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
)

const storedName, storedData = "baseline", "\x00some\x00data"

func openStore(t *testing.T, p *project.Project) hunt.Store {
	t.Helper()
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	return test.Store
}

// awaitStableFiles returns once the file system's clock has moved past all changes so far.
func awaitStableFiles(t *testing.T) {
	t.Helper()
	var newest syscall.Stat_t
	if err := syscall.Stat(t.TempDir(), &newest); err != nil {
		t.Fatal(err)
	}
	for bootcache.OfContent(&newest) == bootcache.Unstable {
		runtime.Gosched()
	}
}

// settledWorld runs a project once its files are old enough to be stable.
func settledWorld(t *testing.T, p *project.Project) *sim.World {
	awaitStableFiles(t)
	return runOf(t, p).Result.World
}

func requireStored(t *testing.T, p *project.Project, want bool) {
	t.Helper()
	if data, hit := openStore(t, p).Load(storedName); hit != want || hit && string(data) != storedData {
		t.Fatalf("Load returns %q, %v; want %v", data, hit, want)
	}
}

func saveRun(t *testing.T, p *project.Project) {
	t.Helper()
	openStore(t, p).Save(storedName, []byte(storedData), settledWorld(t, p))
	requireStored(t, p, true)
}

// edit runs a shell command in the project's folder, and waits until its changes are stable.
func edit(t *testing.T, p *project.Project, command string) {
	t.Helper()
	cmd := exec.Command("sh", "-ec", command)
	cmd.Dir = p.Dir
	cmd.Env = append(os.Environ(), "CACHE="+bootcache.Override.Dir)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", command, err, out)
	}
	awaitStableFiles(t)
}

func TestStoreDependsOnWhatTheGuestsLookedAt(t *testing.T) {
	for name, c := range map[string]struct {
		change string
		hit    bool
	}{
		"unread files":        {"echo more | tee -a README sub/unread listed/a", true},
		"unlisted folder":     {"touch sub/new; rm sub/unread", true},
		"failures":            {"mkdir failures; touch failures/1.yaml", true},
		"same size and mtime": {"touch -r read README; printf 2 >read; touch -r README read", false},
		"size only seen":      {"echo more >>sub/sized", false},
		"mode":                {"chmod -x sub/sized", false},
		"removed":             {"rm sub/sized", false},
		"absent":              {"touch sub/absent", false},
		"absent at the top":   {"touch absent", false},
		"listing":             {"touch listed/b", false},
		"type in a listing":   {"rm listed/a; mkdir listed/a", false},
		"link":                {"ln -sf unread sub/link", false},
		"setup job":           {"echo more >>sub/job", false},
		"audit":               {"echo more >>sub/audit", false},
		"damaged entry":       {`sed -i s/some/same/ "$CACHE"/*/result`, false},
	} {
		t.Run(name, func(t *testing.T) {
			useCache(t).Eager = false
			files := map[string]string{"README": "1", "read": "1", "sub/unread": "1", "sub/sized": "1", "sub/job": "1", "sub/audit": "1", "listed/a": "1"}
			const looks = "read x <read; test -s sub/link; test -e sub/absent; test -e absent; echo * listed/*"
			p := projectOf(folder(t, files),
				script("audit", project.Audit, "test -s sub/audit"),
				script("job", project.SetupJob, "test -s sub/job"),
				script("user", project.Client, looks, after("job", project.Completed)))
			edit(t, p, "ln -s sized sub/link")
			saveRun(t, p)
			edit(t, p, c.change)
			requireStored(t, p, c.hit)
		})
	}
}

func TestStoreDependsOnTheTest(t *testing.T) {
	buildID := run.BuildID
	defer func() { run.BuildID = buildID }()
	for name, change := range map[string]func(*testing.T, *project.Project){
		"variable": func(_ *testing.T, p *project.Project) { p.Services[0].Env = []string{"A=b"} },
		"secret":   func(_ *testing.T, p *project.Project) { p.Services[0].Files["/secret"] = "\xfe" },
		"x-sim":    func(_ *testing.T, p *project.Project) { p.Recovery = time.Hour },
		"build":    func(*testing.T, *project.Project) { run.BuildID = func() string { return "another" } },
		"program": func(t *testing.T, _ *project.Project) {
			t.Setenv("PATH", folder(t, map[string]string{"bin/true": shebang})+"/bin:"+os.Getenv("PATH"))
		},
		"cleared cache": func(*testing.T, *project.Project) { _ = bootcache.Override.Clear() },
	} {
		t.Run(name, func(t *testing.T) {
			useCache(t)
			p := projectOf(folder(t, nil), script("user", project.Client, "env true"))
			p.Services[0].Files = map[string]string{"/secret": "\xff"}
			saveRun(t, p)
			change(t, p)
			requireStored(t, p, false)
		})
	}
}

func TestStoreDependsOnImages(t *testing.T) {
	useCache(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	p := withImage(t, "true")
	p.Services[0].Container.NoHealth = true
	saveRun(t, p)
	p.Images = withImage(t, "false").Images
	requireStored(t, p, false)
}

func TestStoreKeepsNoResultWithUnknownInputs(t *testing.T) {
	useCache(t)
	p := projectOf(folder(t, map[string]string{"read": "1"}), script("user", project.Client, "cat read"))
	settledWorld(t, p)
	cached := settledWorld(t, p)
	edit(t, p, "echo 2 >read")
	for name, worlds := range map[string][]*sim.World{
		"no world":             nil,
		"earlier semantics":    {runUnder(t, 3, p).Result.World},
		"changed before Save":  {cached},
		"changed between runs": {cached, settledWorld(t, p)},
	} {
		saveRun(t, p)
		s := openStore(t, p)
		s.Save(name, nil, worlds...)
		if _, hit := s.Load(name); hit {
			t.Errorf("%s: got a hit, want a miss", name)
		}
	}
}

func TestStoreIsNilWithoutTheCache(t *testing.T) {
	t.Setenv(bootcache.Env, "off")
	if s := openStore(t, projectOf(folder(t, nil), script("user", project.Client, "true"))); s != nil {
		t.Errorf("got %v, want nil", s)
	}
}
