package cover

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/child"
)

// A Report is the folder from which a test binary makes its coverage report when it ends.
type Report struct {
	Packages []string // that it is about

	dir  string
	hash string // of the test binary's own meta-data; it reads only the files with that in their names
}

// query is the only argument of the process that askBinary starts.
const query = "-distsim.cover-query"

// That process must initialize all packages, but not run TestMain, whose fixtures the real tests are using. The only
// code in between defines the flags of package testing. If one is taken, it prints a complaint, and that ends the process.
func init() {
	if len(os.Args) == 2 && os.Args[1] == query {
		flag.Bool("test.run", false, "")
		flag.CommandLine.SetOutput(exitOnWrite{})
	}
}

type exitOnWrite struct{}

func (exitOnWrite) Write([]byte) (int, error) {
	os.Exit(0) // writes the meta-data
	return 0, nil
}

const metaPrefix = "covmeta."

// OfTest returns the report of a running test with -cover, which was started in a folder; nil if it has none.
func OfTest(startDir string) (*Report, error) {
	if slices.Contains(os.Args, query) {
		return nil, nil
	}
	r := &Report{dir: flag.Lookup("test.gocoverdir").Value.String()}
	if !flag.Parsed() { // as in TestMain
		r.dir = os.Getenv("GOCOVERDIR")
	}
	if r.dir == "" {
		fmt.Fprintln(os.Stderr, "guest: the coverage of guests is left out; run go test, or give the test binary a folder with -test.gocoverdir")
		return nil, nil
	}
	if err := errors.Join(r.askBinary(startDir), r.readOthers()); err != nil {
		return nil, fmt.Errorf("-cover: %w", err)
	}
	r.Packages = slices.Compact(slices.Sorted(slices.Values(r.Packages)))
	return r, nil
}

// askBinary runs the test binary without any test. Go reveals its hash and its covered packages only as it ends.
func (r *Report) askBinary(startDir string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	temp, err := child.TempDir()
	if err != nil {
		return err
	}
	defer child.Remove(temp)
	cmd := child.Command(context.Background(), startDir, self, query)
	cmd.Env = append(cmd.Environ(), "GOCOVERDIR="+temp)
	_, failed := cmd.Text("the test binary, run without tests")
	files, err := os.ReadDir(temp)
	i := slices.IndexFunc(files, func(f os.DirEntry) bool { return strings.HasPrefix(f.Name(), metaPrefix) })
	if i < 0 { // it has no covered package of its own
		r.hash = strings.Repeat("00", hashSize)
		return errors.Join(failed, err)
	}
	r.hash = strings.TrimPrefix(files[i].Name(), metaPrefix)
	data, err := os.ReadFile(filepath.Join(temp, files[i].Name()))
	if err != nil {
		return err
	}
	packages, err := decodeMetaFile(data)
	for _, p := range packages {
		r.Packages = append(r.Packages, p.path)
	}
	return err
}

// readOthers adds the packages of -coverpkg that the test binary does not import.
func (r *Report) readOthers() error {
	data, err := os.ReadFile(filepath.Join(r.dir, "metafiles.txt"))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	var others struct{ ImportPaths []string }
	if err == nil {
		err = json.Unmarshal(data, &others)
	}
	r.Packages = append(r.Packages, others.ImportPaths...)
	return err
}

// add writes the meta-data of a program, and returns a new file for its counts.
func (r *Report) add(packages []pkg) (*os.File, error) {
	h := sha256.New()
	for _, p := range packages {
		h.Write(p.encoded)
	}
	hash := [hashSize]byte(h.Sum(nil))
	name := fmt.Sprintf("%s-%x", r.hash, hash)
	if err := os.WriteFile(filepath.Join(r.dir, metaPrefix+name), metaFile(packages, testing.CoverMode(), hash), 0o666); err != nil {
		return nil, err
	}
	return os.CreateTemp(r.dir, fmt.Sprintf("covcounters.%s.%d.", name, os.Getpid())) // it adds the number that Go expects
}
