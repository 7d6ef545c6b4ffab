package zoo

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"distsim/scenarios"
	"distsim/testdata/zoo"
)

// Has reports whether the module at root has patches of its own.
func Has(root string) bool {
	_, err := os.Stat(filepath.Join(root, filepath.FromSlash(Dir)))
	return root != "" && err == nil
}

// Catalogue is the zoo as it was when this program was built, by number: what there is to
// hunt in a checkout. It leaves out bugs of scenarios that are not known.
func Catalogue(known []*scenarios.Scenario) ([]*Patch, error) {
	names, err := fs.Glob(patches.Files, "*"+Extension)
	if err != nil {
		return nil, err
	}
	var all []*Patch
	for _, name := range names {
		text, err := fs.ReadFile(patches.Files, name)
		if err != nil {
			return nil, err
		}
		p, err := parse(path.Join(Dir, name), string(text))
		if err != nil {
			return nil, err
		}
		if _, ok := scenarios.Find(known, p.Scenario); ok {
			all = append(all, p)
		}
	}
	byNumber(all)
	return all, nil
}
