package lab

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distsim/internal/files"
	"distsim/internal/report/page"
)

// keepFailure copies the plans, and then the reports, from the folder of a plan in temp to the submission in dir.
// A copy gets a numbered name if it would replace an edited plan or a file of another kind. renamed puts those
// names into a text. It follows no link out of the submission.
func keepFailure(temp, dir, plan string) (renamed *strings.Replacer, err error) {
	from, to := filepath.Join(temp, filepath.Dir(plan)), filepath.Join(dir, filepath.Dir(plan))
	entries, err := os.ReadDir(from)
	if err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	if err := root.MkdirAll(filepath.Dir(plan), 0o777); err != nil {
		return nil, err
	}
	kinds := map[string]files.Kind{".yaml": files.Plan, ".html": {Name: page.Kind, Is: page.Is}}
	var names []string // old, new, old, new
	for _, ext := range []string{".yaml", ".html"} {
		for _, entry := range entries {
			if filepath.Ext(entry.Name()) == ext && entry.Type().IsRegular() {
				names = append(names, entry.Name(), kinds[ext].FreeName(to, entry.Name()))
			}
		}
	}
	renamed = strings.NewReplacer(names...)
	for i := 0; i < len(names); i += 2 {
		old, name := names[i], names[i+1]
		if _, err := root.Stat(filepath.Join(filepath.Dir(plan), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		data, err := os.ReadFile(filepath.Join(from, old))
		if err != nil {
			return nil, err
		}
		if filepath.Ext(name) == ".yaml" { // a shrunk plan names its original
			data = []byte(renamed.Replace(string(data)))
		}
		if err := files.WriteInto(to, name, kinds[filepath.Ext(name)], data); err != nil {
			return nil, err
		}
	}
	return renamed, nil
}
