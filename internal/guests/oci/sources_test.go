//go:build linux

package oci

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"distsim/testdata/generators/ocitest"
)

func TestACachedImageSparesItsRegistry(t *testing.T) {
	emptyCache(t)
	var requests, pulls, status atomic.Int32
	host := images{"team/app": withText("one")}.Registry(t, func(w http.ResponseWriter, r *http.Request) bool {
		requests.Add(1)
		isManifest := strings.Contains(r.URL.Path, "/manifests/")
		if isManifest && r.Method == http.MethodGet {
			pulls.Add(1)
		}
		refused := isManifest && status.Load() != 0
		if refused {
			w.WriteHeader(int(status.Load()))
		}
		return refused
	})
	get := func(reference string) (result string) {
		requests.Store(0)
		pulls.Store(0)
		f := Finder{Sources: []Source{{Registry: true}}, Progress: func(format string, args ...any) { result += fmt.Sprintf(format, args...) }}
		text := textOf(f.Find(t.Context(), host+"/team/"+reference, nil))
		return fmt.Sprintf("%s, %d pulls, contacted: %v; %s", text, pulls.Load(), requests.Load() > 0, result)
	}
	digest, _ := withText("one").Digest()
	wantText(t, "at first", get("app"), "one, 1 pulls")
	wantText(t, "again", get("app"), "one, 0 pulls, contacted: true")
	wantText(t, "by digest", get("app@"+digest.String()), "one, 0 pulls, contacted: false")
	tag, _ := name.NewTag(host + "/team/app")
	if err := remote.Write(tag, withText("two")); err != nil {
		t.Fatal(err)
	}
	wantText(t, "after a push", get("app"), "two, 1 pulls")
	cached, err := find(t, host+"/team/app", nil, "registry")
	if err != nil || Export(io.Discard, []*Image{cached}) != nil {
		t.Errorf("cannot export the cached image: %v", err)
	}
	status.Store(http.StatusTooManyRequests)
	wantText(t, "with a rate limit", get("app"), "two, 0 pulls, contacted: true; note: using the cached")
	status.Store(http.StatusNotFound)
	wantText(t, "after its removal", get("app"), "answers 404 Not Found)")
}

func written(t *testing.T, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, content, 0o700); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestAnArchiveWithAnIndexHasDigests(t *testing.T) {
	emptyCache(t)
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	if err := errors.Join(w.AddFS(os.DirFS(images{"app": withText("one")}.Layout(t.TempDir()))), w.Close()); err != nil {
		t.Fatal(err)
	}
	digest, _ := withText("one").Digest()
	for _, reference := range []string{"app:1@" + digest.String(), "app"} {
		if got := textOf(find(t, reference, nil, written(t, "a.tar", archive.Bytes()))); got != "one" {
			t.Errorf("%s: got %q", reference, got)
		}
	}
}

func TestEachLayerOfAnArchiveHasItsOwnCompression(t *testing.T) {
	emptyCache(t)
	first, second := layer{file("base", "")}, layer{file("text", "mixed")}
	config, _ := ocitest.Image(ocitest.Config{}, first, second).RawConfigFile()
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = w.Write(second.Tar()) // into memory
	_ = w.Close()
	archive := layer{
		file("config", string(config)), file("1", string(first.Tar())), file("2", compressed.String()),
		file("manifest.json", `[{"Config": "config", "RepoTags": ["shop-app:latest"], "Layers": ["1", "2"]}]`),
	}
	f := Finder{Project: "shop", Sources: []Source{{Path: written(t, "a.tar", archive.Tar())}}}
	wantText(t, "the image that Compose has built", textOf(f.Find(t.Context(), BuiltName("app"), &Build{})), "mixed")
}

func TestAStoppedDaemonIsNamed(t *testing.T) {
	emptyCache(t)
	t.Setenv("PATH", filepath.Dir(written(t, "docker", []byte("#!/bin/sh\necho cannot connect >&2; exit 1"))))
	for _, build := range []*Build{nil, {}} {
		wantText(t, "the error", textOf(find(t, "app", build, "docker")), "its daemon does not answer, so start that: cannot connect")
	}
}
