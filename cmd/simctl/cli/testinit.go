//go:build !js

package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"distsim/cmd/simctl/internal/compose"
	"distsim/cmd/simctl/internal/compose/project"
)

// initProject is simctl test --init.
func (a *app) initProject(cmd *cobra.Command, p projectFlags) (err error) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if !slices.Contains([]string{"init", "images", "file", "profile", "env-file"}, f.Name) && cmd.InheritedFlags().Lookup(f.Name) == nil {
			err = fmt.Errorf("--init runs no test; leave out --%s", f.Name)
		}
	})
	if err != nil {
		return err
	}
	draft, err := project.Init(project.Request{Dir: ".", Files: p.files, Profiles: p.profiles, EnvFiles: p.envFiles}, p.images, compose.Installed)
	if err != nil {
		return err
	}
	a.out.printf("%s", draft)
	return nil
}
