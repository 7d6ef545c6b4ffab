package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
)

// recordsValue is the --records of a command; 0: the default.
type recordsValue uint64

func (r *recordsValue) add(cmd *cobra.Command) {
	cmd.Flags().Var(r, "records", "the trace records that shrinking may simulate (default 50 million; with guests 120 million, or 60 reruns)")
}

// String is the number as --records takes it.
func (r *recordsValue) String() string {
	if *r == 0 {
		return ""
	}
	return strconv.FormatUint(uint64(*r), 10)
}

// Type names the value in the help.
func (r *recordsValue) Type() string { return "N" }

// Set reads 20000000, 20_000_000 or 20,000,000.
func (r *recordsValue) Set(text string) error {
	const least, most = 1000, 1_000_000_000_000
	n, err := wholeNumber(text)
	if err != nil || n < least || n > most {
		return fmt.Errorf("want a whole number from %d to %d, such as 20000000", least, int64(most))
	}
	*r = recordsValue(n)
	return nil
}

// wholeNumber reads one whose digits may be grouped.
func wholeNumber(text string) (int64, error) {
	return strconv.ParseInt(strings.NewReplacer("_", "", ",", "").Replace(strings.TrimSpace(text)), 10, 64)
}

// showUnfinished prints what an analysis has left undone, and the command that goes on.
func showUnfinished(w io.Writer, notes []string, command string) {
	if notes != nil {
		fmt.Fprintf(w, "\n%s\ncontinue: %s\n", strings.Join(notes, "\n"), pastable(command))
	}
}
