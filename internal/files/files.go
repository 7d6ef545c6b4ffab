// Package files reads and writes the files that a user names, with errors that say what to do.
// No output replaces an input, a file of another kind or an edited plan: see [Kind].
package files

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"distsim/internal/text/limited"
)

// Read reads a file that a person named, and says what is wrong with it.
func Read(path string, limit int64) ([]byte, error) {
	data, err := limited.ReadFile(path, limit)
	if err != nil {
		return nil, ReadError(path, err)
	}
	return data, nil
}

// ReadError explains why a file could not be read.
func ReadError(path string, err error) error {
	if limit, ok := errors.AsType[limited.TooLarge](err); ok {
		return fmt.Errorf("%s is larger than %d MiB; name another file", path, limit>>20)
	}
	if info, statErr := os.Stat(path); statErr == nil && info.IsDir() {
		return fmt.Errorf("%s is a directory; name a file in it", path)
	}
	return Cannot("read", path, err)
}

// Cannot says what could not be done to a path, without repeating the path.
func Cannot(do, path string, err error) error {
	var e *fs.PathError
	if errors.As(err, &e) {
		err = e.Err
	}
	return fmt.Errorf("cannot %s %s: %w", do, path, err)
}

// Arg is a file as an argument that nothing takes for a flag or a scenario.
func Arg(file string) string {
	if strings.HasPrefix(file, "-") || !strings.ContainsAny(file, "/.") {
		return "./" + file
	}
	return file
}
