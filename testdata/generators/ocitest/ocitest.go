// Package ocitest writes small container images for tests, from the programs of the machine. It needs no root, daemon or network.
package ocitest

import (
	"archive/tar"
	"bytes"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"distsim/internal/child"
)

// Config and Health are the settings of an image.
type (
	Config = v1.Config
	Health = v1.HealthConfig
)

// An Entry is a member of a layer.
type Entry struct {
	tar.Header
	Content string
}

// A Layer is its members, in order.
type Layer []Entry

// Time is when all entries were modified.
var Time = time.Unix(1_700_000_000, 0)

func entry(kind byte, name string, mode int64) Entry {
	return Entry{Header: tar.Header{Typeflag: kind, Name: name, Mode: mode, ModTime: Time}}
}

// File is a regular one. It is executable if it is a script.
func File(name, content string) Entry {
	e := entry(tar.TypeReg, name, 0o644)
	e.Content, e.Size = content, int64(len(content))
	if strings.HasPrefix(content, "#!") || strings.HasPrefix(content, "\x7fELF") {
		e.Mode = 0o755
	}
	return e
}

// Folder is a directory.
func Folder(name string) Entry { return entry(tar.TypeDir, name, 0o755) }

// Symlink is a symbolic link.
func Symlink(name, target string) Entry {
	e := entry(tar.TypeSymlink, name, 0o777)
	e.Linkname = target
	return e
}

// HardLink is a further name of a file.
func HardLink(name, target string) Entry {
	e := entry(tar.TypeLink, name, 0)
	e.Linkname = target
	return e
}

// With gives an entry a mode, and a user and a group with one id.
func (e Entry) With(mode int64, owner int) Entry {
	e.Mode, e.Uid, e.Gid = mode, owner, owner
	return e
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// check panics, since only a full disk or a mistake in a test can make anything here fail.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

// Tar is the uncompressed archive of a layer.
func (l Layer) Tar() []byte {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, e := range l {
		check(w.WriteHeader(&e.Header))
		must(io.WriteString(w, e.Content))
	}
	check(w.Close())
	return b.Bytes()
}

// Programs has some of the machine's in /usr/bin, with their loader and libraries. It skips the test if one is missing.
func Programs(t testing.TB, names ...string) (l Layer) {
	t.Helper()
	var files []string
	for _, name := range names {
		file := filepath.Join("/usr/bin", name)
		content, err := os.ReadFile(file)
		if err != nil {
			t.Skipf("the image needs %s: %v", name, err)
		}
		files = append(files, file)
		l = append(l, File(path.Join("usr/bin", name), string(content)))
	}
	list, _ := child.Command(t.Context(), "", "ldd", files...).Output() // it fails for a static program
	libraries := slices.DeleteFunc(strings.Fields(string(list)), func(word string) bool { return word[0] != '/' || strings.HasSuffix(word, ":") })
	for _, library := range slices.Compact(slices.Sorted(slices.Values(libraries))) {
		content := string(must(os.ReadFile(library)))
		l = append(l, File(library[1:], content))
		if !strings.HasPrefix(library, "/lib") && !strings.HasPrefix(library, "/usr/lib") { // the image has no ld.so.cache to find it
			l = append(l, File(path.Join("usr/lib", path.Base(library)), content))
		}
	}
	return l
}

// Base is a small system with sh, further programs, and the user app (70), who is also in the group staff (50).
func Base(t testing.TB, programs ...string) Layer {
	t.Helper()
	return append(Programs(t, append(programs, "dash", "cat", "sleep")...),
		Symlink("bin", "usr/bin"), Symlink("usr/bin/sh", "dash"), Folder("run"), Symlink("var/run", "/run"), Folder("tmp").With(0o1777, 0),
		File("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:70:70::/srv:/bin/sh\n"), File("etc/group", "root:x:0:\nstaff:x:50:app\napp:x:70:\n"),
		File("etc/nsswitch.conf", "hosts: files dns\n"),
	)
}

// Image is one for linux/amd64.
func Image(config Config, layers ...Layer) v1.Image {
	var archives [][]byte
	for _, l := range layers {
		archives = append(archives, l.Tar())
	}
	return OfArchives(v1.ConfigFile{OS: "linux", Architecture: "amd64", Config: config}, archives...)
}

// OfArchives is an image whose layers have any bytes.
func OfArchives(config v1.ConfigFile, archives ...[]byte) v1.Image {
	config.RootFS.Type = "layers"
	image := must(mutate.ConfigFile(mutate.MediaType(empty.Image, types.OCIManifestSchema1), &config))
	for _, archive := range archives {
		image = must(mutate.AppendLayers(image, static.NewLayer(archive, types.OCIUncompressedLayer)))
	}
	return image
}

// Images are some by name.
type Images map[string]v1.Image

// Layout writes an OCI layout anew, and returns its folder.
func (all Images) Layout(dir string) string {
	written := must(layout.Write(dir, empty.Index))
	for name, image := range all {
		check(written.AppendImage(image, layout.WithAnnotations(map[string]string{"org.opencontainers.image.ref.name": name})))
	}
	return dir
}

// Archive writes what docker save would, and returns its path.
func (all Images) Archive(file string) string {
	tagged := map[name.Tag]v1.Image{}
	for text, image := range all {
		tagged[must(name.NewTag(text))] = image
	}
	check(tarball.MultiWriteToFile(file, tagged))
	return file
}

// Registry serves the images on loopback until the test ends, and returns its host. guard may answer a request in its place, and may be nil.
func (all Images) Registry(t testing.TB, guard func(http.ResponseWriter, *http.Request) (answered bool)) (host string) {
	inner := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	filling := httptest.NewServer(inner)
	defer filling.Close()
	for text, image := range all {
		tag := must(name.NewTag(text))
		check(remote.Write(must(name.NewTag(filling.Listener.Addr().String()+"/"+tag.RepositoryStr()+":"+tag.TagStr())), image))
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if guard == nil || !guard(w, r) {
			inner.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

// Tool writes a script that stands in for docker, podman or buildah, and has one image under any name but "missing".
// It appends its arguments to the file "calls" in its folder. A build prints its arguments, and fails if the file "broken" is there.
func Tool(dir, tool string, image v1.Image) {
	id := must(image.ConfigName()).String()
	Images{"saved": image}.Archive(filepath.Join(dir, "image.tar"))
	blobs := filepath.Join(Images{"saved": image}.Layout(filepath.Join(dir, "layout")), "blobs", "sha256")
	check(os.WriteFile(filepath.Join(blobs, "manifest.json"), must(image.RawManifest()), 0o644))
	if tool != "docker" {
		id = strings.TrimPrefix(id, "sha256:")
	}
	script := `#!/bin/sh
PATH=/usr/bin:/bin here=${0%/*}
echo "$*" >>"$here/calls"
case $* in
*inspect*missing) echo "Error: no such image" >&2; exit 1 ;;
*inspect*) echo ` + id + ` ;;
"help build") echo --load ;;
"save -o "*) cp "$here/image.tar" "$3" ;;
"push "*) cp "$here"/layout/blobs/sha256/* "${5#dir:}" ;;
"build "*) echo "$*"; [ ! -e "$here/broken" ] && echo ` + id + ` >"$5" ;;
esac
`
	check(os.WriteFile(filepath.Join(dir, tool), []byte(script), 0o755))
}
