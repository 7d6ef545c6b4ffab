package stress

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"distsim/internal/guests/suite"
)

// Each run gets a copy of testdata, so its size is limited.
const maxTestdataBytes, maxTestdataNames = 16 << 20, 10_000

// copyTestdata puts the testdata of a package's folder into the working directory of a process. It follows
// symbolic links to files, and leaves out all that is neither a folder nor a regular file.
func copyTestdata(dir string, p *suite.Process) error {
	folder, size := os.DirFS(dir), int64(0)
	return fs.WalkDir(folder, "testdata", func(name string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = fs.Stat(folder, name)
		}
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil:
			return fmt.Errorf("cannot copy the testdata of %s: %w", dir, err)
		case entry.IsDir():
			p.Dirs = append(p.Dirs, path.Join(p.Dir, name))
		case info.Mode().IsRegular():
			if size += info.Size(); size > maxTestdataBytes {
				return tooLarge(dir, fmt.Sprint(maxTestdataBytes>>20, " MiB"))
			}
			content, err := fs.ReadFile(folder, name)
			if err != nil {
				return fmt.Errorf("cannot copy the testdata of %s: %w", dir, err)
			}
			p.Files[path.Join(p.Dir, name)] = string(content)
		}
		if len(p.Dirs)+len(p.Files) > maxTestdataNames {
			return tooLarge(dir, fmt.Sprint(maxTestdataNames, " files and folders"))
		}
		return nil
	})
}

func tooLarge(dir, limit string) error {
	return fmt.Errorf("%s has more than %s, and each run needs a copy; move away what these tests do not read", filepath.Join(dir, "testdata"), limit)
}
