package compose

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
)

// A kind is the prefix of a test command.
type kind string

const (
	first      kind = "first_"
	parallel   kind = "parallel_driver_"
	serial     kind = "serial_driver_"
	singleton  kind = "singleton_driver_"
	anytime    kind = "anytime_"
	eventually kind = "eventually_"
	finally    kind = "finally_"
)

var kinds = []kind{first, parallel, serial, singleton, anytime, eventually, finally}

// kindOf is "" for a file that is no test command.
func kindOf(file string) kind {
	for _, k := range kinds {
		if strings.HasPrefix(file, string(k)) {
			return k
		}
	}
	return ""
}

// A command is a file of a test template.
type command struct {
	name    string // main/first_schema
	kind    kind
	service *project.Service
}

func (c *command) path() string { return path.Join(project.TemplateFolder, c.name) }

// A template has the commands of one folder, from all services that mount it.
type template []*command

func (t template) of(wanted ...kind) []*command {
	return slices.DeleteFunc(slices.Clone(t), func(c *command) bool { return !slices.Contains(wanted, c.kind) })
}

// templatesOf groups the commands of the workloads, and refuses a template that has nothing to run under faults.
func templatesOf(nodes []node) (all []template, err error) {
	byName := map[string]template{}
	for _, n := range nodes {
		for _, c := range n.workload.all() {
			byName[path.Dir(c.name)] = append(byName[path.Dir(c.name)], c)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		t := byName[name]
		if len(t.of(parallel, serial, singleton, anytime)) == 0 {
			why := fmt.Sprintf("the test template %s has no driver; add a command whose name begins with %s, %s, %s or %s", name, parallel, serial, singleton, anytime)
			err = errors.Join(err, &project.Refusal{Service: t[0].service.Name, Key: "volumes", Why: why})
		}
		all = append(all, t)
	}
	return all, err
}
