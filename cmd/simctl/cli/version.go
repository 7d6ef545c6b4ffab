package cli

import (
	"runtime"

	"github.com/spf13/cobra"

	"distsim/internal/run"
	"distsim/internal/self"
)

// versionDocument is what `version --json` prints.
type versionDocument struct {
	Version  string `json:"version"`  // of the release, such as 0.10.0
	Build    string `json:"build"`    // as a recorded plan names it: expect.build
	Go       string `json:"go"`       // such as go1.26.0
	Platform string `json:"platform"` // GOOS/GOARCH
}

func (a *app) version() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:     "version",
		Short:   "Show the version of this build",
		Example: "  simctl version --json",
		Long: `Show the version of distsim and the ID of this build. A build between two releases shows
the next version.

The ID is the revision of an unmodified checkout, or else a hash of the executable.
Plans record it in expect.build. 'simctl replay' compares trace hashes only if the same
build recorded the plan.

Exit status: 0 success, 2 usage error.`,
		Args: maximumArgs(0),
		RunE: func(*cobra.Command, []string) error { return a.showVersion(asJSON) },
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON document")
	return cmd
}

func (a *app) showVersion(asJSON bool) error {
	v := versionDocument{Version: self.Version, Build: run.BuildID(), Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	if asJSON {
		return a.out.json(v)
	}
	a.out.printf("version   %s\nbuild     %s\ngo        %s\nplatform  %s\n", v.Version, v.Build, v.Go, v.Platform)
	return nil
}
