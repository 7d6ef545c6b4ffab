package oci

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
)

// maxDocument limits an index, a manifest and a configuration. The library reads them whole.
const maxDocument = 16 << 20

var errLargeDocument = errors.New("one of its JSON documents exceeds the limit of 16 MiB")

// An ociLayout is the path of a folder.
type ociLayout string

func fromLayout(dir string, ref name.Reference) (v1.Image, error) {
	err := checkDocument(filepath.Join(dir, "index.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, miss("it has no index.json, so it is no OCI layout")
	}
	if err != nil {
		return nil, err
	}
	index, err := layout.ImageIndexFromPath(dir)
	if err != nil {
		return nil, err
	}
	list, err := index.IndexManifest()
	if err != nil {
		return nil, fmt.Errorf("its index.json is damaged: %w", err)
	}
	var names []string
	var matches []v1.Descriptor
	for _, d := range list.Manifests {
		text := cmp.Or(d.Annotations["io.containerd.image.name"], d.Annotations["org.opencontainers.image.ref.name"])
		if d.Digest.String() == ref.Identifier() || sameName(text, ref) {
			matches = append(matches, d)
		}
		if text != "" {
			names = append(names, text)
		}
	}
	if matches == nil {
		return nil, onlyHas(names)
	}
	return ociLayout(dir).choose(index, matches, 0)
}

func checkDocument(file string) error {
	switch info, err := os.Stat(file); {
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return fmt.Errorf("%s is not a regular file", file)
	case info.Size() > maxDocument:
		return errLargeDocument
	}
	return nil
}

// choose opens the first of some entries of an index that is for our platform, or does not say.
func (l ociLayout) choose(index v1.ImageIndex, entries []v1.Descriptor, depth int) (v1.Image, error) {
	const maxDepth = 4
	for _, d := range entries {
		if d.Platform != nil && !d.Platform.Satisfies(platform) || !d.MediaType.IsImage() && !d.MediaType.IsIndex() {
			continue
		}
		if err := l.checkBlob(d.Digest); err != nil {
			return nil, err
		}
		if d.MediaType.IsImage() {
			return l.image(index, d.Digest)
		}
		if depth == maxDepth {
			return nil, errors.New("its indexes are nested too deeply")
		}
		inner, err := index.ImageIndex(d.Digest)
		if err != nil {
			return nil, err
		}
		list, err := inner.IndexManifest()
		if err != nil {
			return nil, err
		}
		return l.choose(inner, list.Manifests, depth+1)
	}
	return nil, errors.New("it has no image for linux/amd64; " + platformAdvice)
}

func (l ociLayout) image(index v1.ImageIndex, digest v1.Hash) (v1.Image, error) {
	image, err := index.Image(digest)
	if err != nil {
		return nil, err
	}
	manifest, err := image.Manifest()
	if err != nil {
		return nil, err
	}
	return image, l.checkBlob(manifest.Config.Digest)
}

// checkBlob verifies a document, which the library does not do.
func (l ociLayout) checkBlob(want v1.Hash) error {
	file := filepath.Join(string(l), "blobs", want.Algorithm, want.Hex) // the library has parsed both
	if err := checkDocument(file); err != nil {
		return err
	}
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	got, _, err := v1.SHA256(f)
	if err == nil && got != want {
		err = fmt.Errorf("%s does not have the digest in its name; save the image again", file)
	}
	return err
}
