//go:build !js

package subject

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/internal/projects"
	"distsim/faults"
	"distsim/internal/hunt"
)

// PlanFolder is where a go test or a Compose project keeps its saved plans; it may not exist. Other subjects have "".
// The error is about a plan in a folder beside it, whose test is gone.
func (s *Subject) PlanFolder() (string, error) {
	switch k := s.kind.(type) {
	case *goTest:
		dir := k.dir
		here, _ := os.Getwd()
		if near, err := filepath.Rel(here, dir); err == nil {
			dir = near
		}
		return filepath.Join(dir, hunt.FolderOf(k.test)), hunt.TestIsGone(dir, k.test)
	case *composeTest:
		return filepath.Join(hunt.PlanRoot, s.Name), projectIsGone(s.Name)
	}
	return "", nil
}

// projectIsGone returns an error if a folder of plans has the name of the Compose file that they record, and that file is missing.
func projectIsGone(running string) error {
	exists := func(file string) bool {
		_, err := os.Stat(file)
		return err == nil
	}
	file := hunt.Orphan(".", func(name string) bool {
		return name != running && !exists(name+".yaml") && !exists(name+".yml")
	}, func(name string, plan faults.Plan) bool {
		list, _ := plan.Param(filesParam)
		files, _ := decodeList(list)
		return plan.Scenario == projects.Scenario && slices.ContainsFunc(files, func(file string) bool {
			return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)) == name && !exists(file)
		})
	})
	if file == "" {
		return nil
	}
	return fmt.Errorf("%s never runs, because its Compose file is gone; move it to %s/%s if it belongs to this project, or delete it", file, hunt.PlanRoot, running)
}
