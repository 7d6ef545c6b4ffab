package cli

import (
	"fmt"

	"github.com/spf13/cobra"
)

// shape is the value of --shape: where the parameters come from that --set leaves open.
type shape string

const (
	drawnShape   shape = "drawn"   // from the seed
	defaultShape shape = "default" // as the scenario has them
)

// add gives a command --shape, with the same default as all others.
func (s *shape) add(cmd *cobra.Command) {
	*s = drawnShape
	cmd.Flags().Var(s, "shape", "parameters without --set: drawn (randomized for each seed but 1) or default")
}

func (s *shape) String() string { return string(*s) }
func (s *shape) Type() string   { return "WORD" }

func (s *shape) Set(text string) error {
	if x := shape(text); x == drawnShape || x == defaultShape {
		*s = x
		return nil
	}
	return fmt.Errorf("want drawn or default")
}
