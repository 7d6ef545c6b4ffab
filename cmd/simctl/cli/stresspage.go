//go:build !js

package cli

import (
	"errors"
	"fmt"
	"io"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/report/page"
)

// checkPage refuses --html before any seed runs, unless the servers of some test are watched.
func (f *stressFlags) checkPage(all []*stress.Selection) error {
	if f.page == nil {
		return nil
	}
	for _, p := range all {
		for _, t := range p.Tests {
			if p.Watches(t) {
				return nil
			}
		}
	}
	return errors.New("--html draws servers, and none are watched; name their type with --server. The native tier cannot show any")
}

// saveFirstPage writes the first failure that has servers, for --html.
func (f *stressFlags) saveFirstPage(reports []*stress.Report) error {
	for _, rep := range reports {
		for _, t := range rep.Tests {
			for _, x := range t.Failures {
				if x.Example.Cluster != nil {
					return f.savePage(&x.Example, x.Kind, x.Summary)
				}
			}
		}
	}
	if f.page != nil {
		fmt.Fprintln(f.notes, "--html: no failure has servers to draw; with --seed it draws any run")
	}
	return nil
}

// savePage writes a run for --html.
func (f *stressFlags) savePage(e *stress.Example, kind, summary string) error {
	if f.page == nil {
		return nil
	}
	if e.Cluster == nil {
		fmt.Fprintln(f.notes, "--html: nothing is drawn, because the run starts no server, or does not repeat")
		return nil
	}
	r := e.Servers.Page(kind, summary)
	r.Title = fmt.Sprintf("%s, seed %d", e.Test.Name, e.Seed)
	r.Replay = e.Replay
	return f.page.Save(func(w io.Writer) error { return page.Write(w, r) })
}
