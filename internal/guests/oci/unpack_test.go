//go:build linux

package oci

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/gofrs/flock"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"distsim/internal/dev/testlevel"
	"distsim/internal/guests/rootfs"
	"distsim/testdata/generators/ocitest"
)

var amd64 = v1.ConfigFile{OS: "linux", Architecture: "amd64"}

// claiming is the beginning of an archive whose first file has a size.
func claiming(size int64) []byte {
	var b bytes.Buffer
	_ = tar.NewWriter(&b).WriteHeader(&tar.Header{Name: "large", Size: size})
	return b.Bytes()
}

func TestBadImagesAreRefused(t *testing.T) {
	testlevel.Costly(t)
	one := func(entries ...ocitest.Entry) v1.Image { return ocitest.Image(ocitest.Config{}, entries) }
	whole := layer{file("a", strings.Repeat("x", 2000))}.Tar()
	foreign, _ := mutate.Append(one(), mutate.Addendum{Layer: static.NewLayer(whole, types.OCIRestrictedLayer), URLs: []string{"http://127.0.0.1:1/layer"}})
	for want, image := range map[string]v1.Image{
		`layer 1: "../a" leaves the root`:               one(file("../a", "")),
		`"a/../../b" leaves the root`:                   one(file("a/../../b", "")),
		"is a hard link to a name that leaves the root": one(ocitest.HardLink("a", "../../etc/passwd")),
		`"/etc/passwd", which is no file of the image`:  one(ocitest.HardLink("a", "/etc/passwd")),
		"is too long":          one(file(strings.Repeat("a", 256), "")),
		"has an invalid owner": one(file("a", "").With(0o644, 1<<31)),
		"is a symbolic link with an invalid target":        one(ocitest.Symlink("a", "")),
		"exceeds the limit of 16 GiB":                      ocitest.OfArchives(amd64, claiming(17<<30)),
		"it is damaged (unexpected EOF)":                   ocitest.OfArchives(amd64, whole[:1500]),
		"it is damaged (archive/tar: invalid tar header)":  ocitest.OfArchives(amd64, bytes.Repeat([]byte("text"), 1000)),
		"does not have the digest":                         ocitest.OfArchives(amd64, slices.Concat(whole, make([]byte, 2*maxHeaders))),
		"it is for linux/arm64; pull or build it with":     ocitest.OfArchives(v1.ConfigFile{OS: "linux", Architecture: "arm64"}, whole),
		"it is for windows/amd64":                          ocitest.OfArchives(v1.ConfigFile{OS: "windows", Architecture: "amd64"}, whole),
		"it has 257 layers, and the limit is 256":          ocitest.OfArchives(amd64, slices.Repeat([][]byte{whole}, 257)...),
		"layer 2 would be fetched from an address of its ": foreign,
		"exceeds the limit of 16 MiB":                      ocitest.Image(ocitest.Config{Cmd: []string{strings.Repeat("x", maxDocument)}}),
	} {
		s := emptyCache(t)
		wantText(t, "a layout", textOf(find(t, "app", nil, images{"app": image}.Layout(t.TempDir()))), want)
		if left, _ := filepath.Glob(s.path(partialKind, "*")); left != nil {
			t.Errorf("%s: %v are left", want, left)
		}
	}
}

func TestEveryDamagedBlobIsNoticed(t *testing.T) {
	dir := images{"app": withText("one")}.Layout(t.TempDir())
	blobs, _ := filepath.Glob(dir + "/blobs/sha256/*")
	for _, blob := range append(blobs, dir+"/index.json") {
		good, _ := os.ReadFile(blob)
		flipped := bytes.Clone(good)
		flipped[len(flipped)-1] ^= 1
		for _, bad := range [][]byte{flipped, good[:len(good)/2], nil} {
			emptyCache(t)
			_ = os.WriteFile(blob, bad, 0o600)
			if _, err := find(t, "app", nil, dir); err == nil {
				t.Errorf("%s is accepted with %d of its %d bytes", blob, len(bad), len(good))
			}
		}
		_ = os.WriteFile(blob, good, 0o600)
	}
	if len(blobs) != 4 {
		t.Errorf("the layout has the blobs %v", blobs)
	}
}

func TestOtherFilesAreNoArchives(t *testing.T) {
	emptyCache(t)
	good, _ := os.ReadFile(images{"app": withText("one")}.Archive(t.TempDir() + "/a.tar"))
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = w.Write(good)
	w.Close()
	name := t.TempDir() + "/image.tar"
	for want, content := range map[string][]byte{
		"if it is compressed, decompress it": compressed.Bytes(),
		"not a whole tar archive":            good[:len(good)/2+1],
		"nor an OCI archive":                 layer{file("other.json", "{}")}.Tar(),
		"its manifest.json is damaged":       layer{file("manifest.json", "[")}.Tar(),
		"exceeds the limit of 16 MiB":        layer{ocitest.Symlink("manifest.json", "other")}.Tar(),
	} {
		_ = os.WriteFile(name, content, 0o600)
		wantText(t, "an archive", textOf(find(t, "app", nil, name)), want)
	}
	pipe := t.TempDir() + "/pipe"
	_ = syscall.Mkfifo(pipe, 0o600)
	wantText(t, "a pipe", textOf(find(t, "app", nil, pipe)), "neither a file nor a folder")
}

func TestNoNameOfAnImageReachesTheRealFileSystem(t *testing.T) {
	s, outside := emptyCache(t), t.TempDir()
	image := ocitest.Image(ocitest.Config{}, layer{
		ocitest.Symlink("out", outside), file("out/through", "x"), file(outside+"/absolute", "x"), file("caf\xe9", "x").With(0o4777, 0), file("text", "one"),
	})
	found, err := find(t, "app", nil, images{"app": image}.Layout(t.TempDir()))
	wantText(t, "the image", textOf(found, err), "one")
	for _, name := range []string{outside + "/through", "/out/absolute", "/caf\xe9"} {
		if text, err := found.tree.ReadFile(name); string(text) != "x" {
			t.Errorf("%s has %q, %v", name, text, err)
		}
	}
	if entries, _ := os.ReadDir(outside); len(entries) > 0 {
		t.Errorf("%s has %v", outside, entries)
	}
	own := regexp.MustCompile(`^(containers|v1-(index|pack)-[0-9a-f]{64}(\.used)?)$`)
	_ = filepath.Walk(string(s), func(name string, info fs.FileInfo, _ error) error {
		if !own.MatchString(info.Name()) || info.Mode()&^(fs.ModeDir|0o700) != 0 {
			t.Errorf("the store has %s, with the mode %v", name, info.Mode())
		}
		return nil
	})
}

func TestLimitsCoverAllLayersAlsoFromTheStore(t *testing.T) {
	s := emptyCache(t)
	archive := static.NewLayer(layer{file("abc", "12345"), file("def", "")}.Tar(), types.OCIUncompressedLayer)
	digest, _ := archive.DiffID()
	for _, stored := range []bool{false, true} {
		for want, left := range map[string]budget{"16 GiB": {4, 9, 99}, "1000000 entries": {9, 1, 99}, "128 MiB": {9, 9, 7}} {
			_, err := s.addLayer(digest, archive, &left)
			wantText(t, fmt.Sprint("stored: ", stored), fmt.Sprint(err), "the limit of "+want)
		}
		if _, err := s.addLayer(digest, archive, &budget{5, 2, 8}); err != nil {
			t.Error(err)
		}
	}
}

func TestADamagedStoreIsFilledAgain(t *testing.T) {
	s := emptyCache(t)
	dir := images{"app": withText("one")}.Layout(t.TempDir())
	wantText(t, "at first", textOf(find(t, "app", nil, dir)), "one")
	files, _ := s.files()
	for _, f := range files {
		_ = os.Truncate(f.path, f.size-1)
		wantText(t, "after a truncation", textOf(find(t, "app", nil, dir)), "one")
		_ = os.Remove(f.path)
		wantText(t, "after a removal", textOf(find(t, "app", nil, dir)), "one")
	}
	if _, size := s.files(); len(files) != 3 || size < 2*rootfs.PageSize {
		t.Errorf("the store had %v, and has %d bytes", files, size)
	}
}

func TestEvictionSparesWhatIsInUse(t *testing.T) {
	s := emptyCache(t)
	dir := images{"old": withText("old"), "new": withText("new")}.Layout(t.TempDir())
	old, _ := find(t, "old", nil, dir)
	held.Range(func(_, lock any) bool { return lock.(*flock.Flock).Close() == nil }) // as if its command had ended
	inUse, err := find(t, "new", nil, dir)
	s.trim(Size(string(s)))
	wantText(t, "within the limit", textOf(old, nil), "old")
	Clear(string(s))
	wantText(t, "the unused image", textOf(old, nil), "no such file")
	wantText(t, "that in use", textOf(inUse, err), "new")
}

func FuzzPack(f *testing.F) {
	f.Add(layer{file("a/b", "text"), ocitest.HardLink("c", "a/b"), ocitest.Symlink("d", "a"), file("d/.wh.b", ""), file("zeros", "\x00\x00")}.Tar())
	f.Add(claiming(1 << 20))
	f.Fuzz(func(t *testing.T, archive []byte) {
		to, err := os.Create(filepath.Join(t.TempDir(), "pack"))
		if err != nil {
			t.Fatal(err)
		}
		defer to.Close()
		list, err := pack(to, bytes.NewReader(archive), fmt.Sprintf("%x", sha256.Sum256(archive)), &budget{1 << 20, 100, 1 << 16})
		if err != nil {
			return
		}
		end, _ := to.Seek(0, io.SeekCurrent)
		for _, e := range list {
			if !path.IsAbs(e.Name) || path.Clean(e.Name) != e.Name || e.At%rootfs.PageSize != 0 || e.Size < 0 || e.At+e.Size > end {
				t.Errorf("a pack of %d bytes has %+v", end, e)
			}
		}
		if b := rootfs.NewBuilder(); b.Apply(0, list) == nil {
			b.Index(nil)
		}
	})
}
