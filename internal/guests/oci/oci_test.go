//go:build linux

package oci

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"

	"distsim/testdata/generators/ocitest"
)

type (
	images = ocitest.Images
	layer  = ocitest.Layer
)

var file = ocitest.File

// withText is an image whose /text has some.
func withText(text string) v1.Image {
	return ocitest.Image(ocitest.Config{Cmd: []string{"serve"}}, layer{file("base", "shared")}, layer{file("text", text)})
}

// emptyCache also hides the user's credentials.
func emptyCache(t *testing.T) store {
	for _, name := range []string{"XDG_CACHE_HOME", "DOCKER_CONFIG", "HOME", "XDG_RUNTIME_DIR"} {
		t.Setenv(name, t.TempDir())
	}
	t.Setenv(Env, "")
	s, err := openStore()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func find(t *testing.T, reference string, build *Build, sources ...string) (*Image, error) {
	t.Helper()
	var f Finder
	for _, text := range sources {
		source, err := ParseSource(text)
		if err != nil {
			return nil, err
		}
		f.Sources = append(f.Sources, source)
	}
	return f.Find(t.Context(), reference, build)
}

// textOf is that of a found image, or else the error.
func textOf(image *Image, err error) string {
	if err != nil {
		return err.Error()
	}
	text, err := image.tree.ReadFile("/text")
	if err != nil {
		return err.Error()
	}
	return string(text)
}

func wantText(t *testing.T, what, got, want string) {
	t.Helper()
	if !strings.Contains(got, want) {
		t.Errorf("%s: got %q, want %q in it", what, got, want)
	}
}

// withTool puts a stand-in first in PATH, and returns its folder.
func withTool(t *testing.T, name string, image v1.Image) string {
	dir := t.TempDir()
	ocitest.Tool(dir, name, image)
	t.Setenv("PATH", dir)
	return dir
}

func calls(dir string) string {
	text, _ := os.ReadFile(filepath.Join(dir, "calls"))
	return string(text)
}

func TestEachSourceGivesTheSameImage(t *testing.T) {
	all := images{"team/app:1": withText("one"), "team/app:2": withText("two")}
	id, _ := all["team/app:1"].ConfigName()
	mirror := all.Registry(t, nil)
	sources := []string{all.Layout(t.TempDir()), all.Archive(t.TempDir() + "/a.tar"), "registry=" + mirror, "registry", "docker", "podman", "buildah"}
	for _, source := range sources {
		emptyCache(t)
		withTool(t, filepath.Base(source), all["team/app:1"])
		name := "docker.io/team/app:1"
		if source == "registry" {
			name = mirror + "/team/app:1"
		}
		image, err := find(t, name, nil, "./missing", source)
		if got := textOf(image, err); got != "one" || image.ID != id.String() {
			t.Fatalf("%s: got %q, %v, want the image %s", source, got, image, id)
		}
		var exported bytes.Buffer
		if err := Export(&exported, []*Image{image}); err != nil {
			t.Fatal(err)
		}
		emptyCache(t)
		t.Setenv(Env, t.TempDir()+"/exported.tar")
		_ = os.WriteFile(os.Getenv(Env), exported.Bytes(), 0o600)
		if image, err = find(t, name, &Build{}); textOf(image, err) != "one" || image.ID != id.String() {
			t.Errorf("%s: its export has %v, %v", source, image, err)
		}
	}
}

func TestNamesAreComparedAsByDocker(t *testing.T) {
	emptyCache(t)
	all := images{"docker.io/library/redis:latest": withText("redis"), "localhost/own:1": withText("own")}
	digest, _ := all["localhost/own:1"].Digest()
	dir := all.Layout(t.TempDir())
	for name, want := range map[string]string{
		"redis": "redis", "own:1": "own", "other:3@" + digest.String(): "own", "redis:7": "no source has redis:7 (" + dir + ": it has only [", "Redis": "invalid",
	} {
		wantText(t, name, textOf(find(t, name, nil, dir)), want)
	}
}

func TestAnIndexGivesTheImageOfOurPlatform(t *testing.T) {
	emptyCache(t)
	index := v1.ImageIndex(empty.Index)
	for _, architecture := range []string{"arm64", "amd64"} {
		on := v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: architecture}}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: withText(architecture), Descriptor: on})
		written, _ := layout.Write(t.TempDir(), empty.Index)
		_ = written.AppendIndex(index, layout.WithAnnotations(map[string]string{"io.containerd.image.name": "app"}))
		want := map[string]string{"arm64": "it has no image for linux/amd64; pull or build it with --platform", "amd64": "amd64"}[architecture]
		wantText(t, architecture, textOf(find(t, "app", nil, string(written))), want)
	}
}

func TestAToolSavesAnImageOnce(t *testing.T) {
	emptyCache(t)
	dir := withTool(t, "docker", withText("one"))
	for range 2 {
		wantText(t, "the image", textOf(find(t, "app", nil, "podman", "docker")), "one")
	}
	if got := calls(dir); strings.Count(got, "save") != 1 || strings.Contains(got, "pull") {
		t.Errorf("docker was called with\n%s", got)
	}
	wantText(t, "a missing one", textOf(find(t, "missing", nil, "podman", "docker")), "(podman: it is not installed; docker: Error: no such image)")
}

func TestBuilds(t *testing.T) {
	emptyCache(t)
	dir := withTool(t, "podman", withText("built"))
	stale := images{"built/web": withText("stale")}
	host := stale.Registry(t, func(_ http.ResponseWriter, r *http.Request) bool {
		t.Errorf("a registry was asked for %s", r.URL)
		return false
	})
	b := &Build{Context: "/src", Dockerfile: "/src/Web", Target: "last", Args: map[string]string{"TOKEN": "hunter2-hunter2"}, Secrets: map[string]string{"npm": "last"}}
	saved := stale.Layout(t.TempDir())
	wantText(t, "with a tool", textOf(find(t, BuiltName("Web"), b, saved, "docker", "podman")), "built")
	wantText(t, "its call", calls(dir), " --layers --format docker -f /src/Web --target last --build-arg TOKEN=hunter2-hunter2 --secret id=npm,src=/")
	wantText(t, "without one", textOf(find(t, BuiltName("Web"), b, "docker", saved)), "stale")
	wantText(t, "without either", textOf(find(t, BuiltName("Web"), b, "registry="+host)), "no source can build built/web")
	_ = os.WriteFile(filepath.Join(dir, "broken"), nil, 0o600)
	wantText(t, "a broken build", textOf(find(t, BuiltName("Web"), b, "podman", saved)), "--target *** --build-arg TOKEN=*** ")
}

func TestCredentialsAreUsedAndNeverShown(t *testing.T) {
	host := images{"app": withText("private")}.Registry(t, func(w http.ResponseWriter, r *http.Request) bool {
		_, password, _ := r.BasicAuth()
		refused := password != "right-password" && (password != "half-password" || strings.Contains(r.URL.Path, "/blobs/"))
		if refused {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			http.Error(w, "wrong: "+password+" "+r.Header.Get("Authorization"), http.StatusUnauthorized)
		}
		return refused
	})
	for password, want := range map[string]string{
		"wrong-password": "answers 401 Unauthorized, so check the name, or run docker login",
		"half-password":  "401 Unauthorized",
		"right-password": "private",
	} {
		emptyCache(t)
		encoded := base64.StdEncoding.EncodeToString([]byte("user:" + password))
		_ = os.WriteFile(os.Getenv("DOCKER_CONFIG")+"/config.json", fmt.Appendf(nil, `{"auths": {%q: {"auth": %q}}}`, host, encoded), 0o600)
		got := textOf(find(t, "app", nil, "registry="+host))
		if wantText(t, password, got, want); strings.Contains(got, password) || strings.Contains(got, encoded) {
			t.Errorf("%q has the password", got)
		}
	}
	for _, source := range []string{"registry=user:hunter2@example.com", "https://user:hunter2@example.com", "registry=hunter2"} {
		if _, err := ParseSource(source); err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: got the error %v", source, err)
		}
	}
}

func TestALoginWithoutATokenIsNotQuoted(t *testing.T) {
	emptyCache(t)
	host := images{}.Registry(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/token" {
			fmt.Fprint(w, `{"error": "bad login user:hunter2"}`)
			return true
		}
		w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
		w.WriteHeader(http.StatusUnauthorized)
		return true
	})
	got := textOf(find(t, "app", nil, "registry="+host))
	if wantText(t, "the error", got, "answers a login without a token"); strings.Contains(got, "hunter2") {
		t.Errorf("%q has the password", got)
	}
}

func TestPartsOfASecretAreMasked(t *testing.T) {
	b := &Build{Secrets: map[string]string{"env": "A=1\nTOKEN='hunter2-hunter2'\n", "key": "first-line\r\nsecond-line\r\n"}}
	wantText(t, "the output", b.masked("+ TOKEN=hunter2-hunter2\n#1 first-line\n#1 second-line"), "+ TOKEN=***\n#1 ***\n#1 ***")
}

func TestOverridesReplaceTheSettingsOfAnImage(t *testing.T) {
	emptyCache(t)
	config := ocitest.Config{
		Entrypoint: []string{"init"}, Cmd: []string{"serve"}, Env: []string{"A=1", "broken", "A=2"}, WorkingDir: "link", StopSignal: "SIGRTMIN+3",
		Volumes: map[string]struct{}{"/link/data": {}, "/proc/x": {}},
	}
	found, err := find(t, "app", nil, images{"app": ocitest.Image(config, layer{ocitest.Symlink("link", "srv")})}.Layout(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	for want, o := range map[string]Overrides{
		"[init] [serve] /srv": {}, "[init] [other] /srv": {Command: []string{"other"}}, "[init] [] /": {Command: []string{}, Dir: "/"},
		"[sh] [] /srv": {Entrypoint: []string{"sh"}}, "[] [ls] /srv": {Entrypoint: []string{""}, Command: []string{"ls"}},
	} {
		i, err := found.With(o)
		if err != nil {
			t.Fatal(err)
		}
		wantText(t, fmt.Sprint(o), fmt.Sprint(i.Entrypoint, i.Command, " ", i.Dir, " ", i.Env, i.Volumes, i.StopSignal), want+" [A=2] [/srv/data] 37")
	}
}
