package cli

import (
	"io"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
)

// AllCommands lists the commands of simctl, depth first.
func AllCommands() []*cobra.Command {
	a := &app{env: subject.Env{Program: "simctl"}, out: newResults(io.Discard, nil), err: io.Discard}
	return visibleCommands(a.root())
}
