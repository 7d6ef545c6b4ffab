package project

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"distsim/internal/text/limited"
	"distsim/internal/text/textfile"
)

// The limits of the files of a project. The error for each states it.
const (
	maxFileSize  = 1 << 20
	maxText      = 16 << 20 // of all files, after aliases and variables are expanded
	maxValues    = 20_000   // of all files, after aliases, extends and include are expanded
	maxMerged    = 100_000  // compose-go goes through all earlier values again with each file
	maxEntries   = 1000     // of one list or mapping
	maxTags      = 500      // !reset and !override
	maxNesting   = 32       // of lists and mappings
	maxChain     = 16       // of include and extends
	maxDocuments = 100      // each time that one is merged counts
	maxNodes     = 32       // replicas of all services
)

// A folder reads the files of a project, each once.
type folder struct {
	dir     string // the project's: absolute, and without symbolic links
	workDir string // likewise; it is dir or above it, and no file outside it is read
	files   map[string][]byte
	size    int
}

var errOutside = errors.New("it is outside the working directory, which only bind mounts may leave; copy it into the project, or run simctl in a folder above it")

// within reports whether a clean path is dir or below it.
func within(dir, file string) bool {
	dir, file = filepath.ToSlash(dir), filepath.ToSlash(file)
	return file == dir || strings.HasPrefix(file, strings.TrimSuffix(dir, "/")+"/")
}

// onHost makes a path absolute. One that begins with Folder, as ${PWD} does, is in the project's folder.
func (f *folder) onHost(base, file string) string {
	switch {
	case within(Folder, file) && !within(f.dir, file):
		return filepath.Join(f.dir, strings.TrimPrefix(file, Folder))
	case filepath.IsAbs(file) || path.IsAbs(file):
		return filepath.Clean(file)
	default:
		return filepath.Join(base, file)
	}
}

// read returns a regular file below the working directory. Its errors do not repeat the path.
func (f *folder) read(file string) ([]byte, error) {
	if data, ok := f.files[file]; ok {
		return data, nil
	}
	target, err := filepath.EvalSymlinks(file)
	if err != nil && !within(f.workDir, file) || err == nil && !within(f.workDir, target) {
		return nil, errOutside
	}
	if err != nil {
		return nil, withoutPath(err)
	}
	info, err := os.Stat(target)
	if err != nil {
		return nil, withoutPath(err)
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("it is %s, not a regular file", kindOfFile(info.Mode()))
	}
	if info.Size() > maxFileSize {
		return nil, fmt.Errorf("it is larger than %d MiB", maxFileSize>>20)
	}
	f.size += int(info.Size())
	if f.size > maxText {
		return nil, fmt.Errorf("the files together are larger than %d MiB", maxText>>20)
	}
	data, err := limited.ReadFile(target, maxFileSize)
	if err != nil {
		return nil, withoutPath(err)
	}
	f.files[file] = data
	return data, nil
}

// text is read for a file that people edit: the result is UTF-8, and its lines end with LF.
func (f *folder) text(file string) ([]byte, error) {
	data, err := f.read(file)
	if err != nil {
		return nil, err
	}
	if data, err = textfile.Decode(data); err != nil {
		return nil, err
	}
	data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	if before, _, found := bytes.Cut(data, []byte{0}); found {
		return nil, fmt.Errorf("line %d is not UTF-8 text; save the file as UTF-8", 1+bytes.Count(before, []byte("\n")))
	}
	return data, nil
}

func withoutPath(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

func kindOfFile(mode fs.FileMode) string {
	switch {
	case mode.IsDir():
		return "a folder"
	case mode&fs.ModeNamedPipe != 0:
		return "a named pipe"
	case mode&fs.ModeSocket != 0:
		return "a socket"
	default:
		return "a device"
	}
}
