package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"distsim/internal/doubt"
)

// acceptFlag adds --accept, which may be repeated. A name that no doubt has is an error of usage.
func acceptFlag(cmd *cobra.Command, into *doubt.Accepted) {
	cmd.Flags().Var(acceptedNames{into}, "accept", "pass in spite of the doubt with this name, which the verdict gives; may be repeated")
}

// acceptedNames is the value of --accept: one name, or several with commas between them.
type acceptedNames struct{ all *doubt.Accepted }

func (v acceptedNames) String() string { return strings.Join(*v.all, ",") }
func (acceptedNames) Type() string     { return "NAME" }

func (v acceptedNames) Set(text string) error {
	names := doubt.Accepted(strings.Split(text, ","))
	if err := names.Check(); err != nil {
		return err
	}
	*v.all = v.all.With(names...)
	return nil
}
