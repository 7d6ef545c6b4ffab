package cli

import (
	"fmt"

	"distsim/cmd/simctl/internal/failure"
	"distsim/internal/files"
	"distsim/internal/report/cause"
	"distsim/scenarios"
)

// standardOutput is its name in a flag. The document then has it alone.
const standardOutput = "-"

// openOut opens the file of a flag, or returns nil for "". By any other name, standard output stays in order with the results.
func (a *app) openOut(flag, path string, kind files.Kind) (*files.Out, error) {
	if path == "" {
		return nil, nil
	}
	if path == standardOutput {
		if a.out.ceded != nil {
			return nil, fmt.Errorf("%s: another flag also writes to standard output; name a file", flag)
		}
		defer a.out.cede()
		return a.out.file(), nil
	}
	out, err := files.Open(path, kind)
	if err != nil {
		return nil, in(flag, err)
	}
	if out.Stdout {
		out.Through = a.out.data
	}
	return out, nil
}

// openSide is where a document beside the report goes, or nil.
func (a *app) openSide(flag, example, path string, kind files.Kind, asJSON, given bool) (*files.Out, error) {
	if given && path == "" {
		return nil, fmt.Errorf("%s: want a file, such as %s", flag, example)
	}
	out, err := a.openOut(flag, path, kind)
	if out != nil && out.Stdout && asJSON {
		return nil, fmt.Errorf("--json also writes to %s; name a file, or omit --json", out.Path)
	}
	return out, err
}

// file is the standard output as a place for a document.
func (r *results) file() *files.Out {
	return &files.Out{Path: "standard output", Stdout: true, Through: r.data}
}

// saveRun writes the plan that repeats a run; to nil, nothing.
func saveRun(o *files.Out, run *scenarios.Run) error {
	if o == nil {
		return nil
	}
	return o.SavePlan(cause.Recorded(run.Result))
}

// in says in which file an error lies.
func in(file string, err error) error {
	return fmt.Errorf("%s: %w", file, err)
}

// pageFlag is the help of --html for one run.
const pageFlag = "write an HTML report of the run to `FILE`"

// openPage is where a page goes, or nil.
func (a *app) openPage(path string, asJSON, given bool) (*files.Out, error) {
	return a.openSide("--html", "raft-57.html", path, failure.PageKind, asJSON, given)
}
