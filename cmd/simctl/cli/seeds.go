package cli

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/pflag"

	"distsim/internal/hunt"
)

// seedRange is the value of --seeds: a count, a range or a list.
type seedRange struct {
	from, to uint64
	gaps     hunt.Gaps
	open     bool // nobody asked for an end: only a limit of time ends it
}

// addSeeds adds --seeds, and --seed for one.
func (r *seedRange) addSeeds(flags *pflag.FlagSet) {
	flags.Var(r, "seeds", "the seeds to run: "+hunt.SeedForms)
	flags.Var(oneSeed{r}, "seed", "run only this seed")
}

// chosenSeeds reports whether the flags of addSeeds name any seeds.
func chosenSeeds(changed func(flag string) bool) (bool, error) {
	if changed("seed") && changed("seeds") {
		return true, errors.New("--seed runs one seed; omit --seeds")
	}
	return changed("seed") || changed("seeds"), nil
}

// oneSeed is the --seed beside a --seeds.
type oneSeed struct{ seeds *seedRange }

func (oneSeed) String() string { return "" }
func (oneSeed) Type() string   { return "N" }

func (s oneSeed) Set(text string) error {
	var n seedValue
	err := n.Set(text)
	*s.seeds = seedRange{from: uint64(n), to: uint64(n)}
	return err
}

// String prints the range as it is typed.
func (r *seedRange) String() string {
	if r.open {
		return fmt.Sprintf("from %d on", r.from)
	}
	return r.gaps.Text(r.from, r.to)
}

// heading is the range in a sentence.
func (r *seedRange) heading() string {
	if r.from == r.to {
		return fmt.Sprint("seed ", r.from)
	}
	return "seeds " + r.String()
}

// Type names the value in help texts.
func (r *seedRange) Type() string { return "SEEDS" }

// Set reads what was typed.
func (r *seedRange) Set(text string) error {
	from, to, gaps, err := hunt.ParseSeeds(text)
	if err != nil {
		return fmt.Errorf("%w (want %s)", err, hunt.SeedForms)
	}
	*r = seedRange{from: from, to: to, gaps: gaps}
	return nil
}

// flag is the words that select these seeds.
func (r *seedRange) flag() []string {
	if r.from == r.to {
		return []string{"--seed", fmt.Sprint(r.from)}
	}
	return []string{"--seeds", r.String()}
}

// count is how many seeds there are; 0 if nobody can tell: the range has no end, or
// is the whole of uint64, which is one more than fits.
func (r *seedRange) count() uint64 {
	if r.open {
		return 0
	}
	return r.gaps.Index(r.from, r.to) + 1
}

// seedValue is the value of --seed.
type seedValue uint64

func (s *seedValue) String() string { return strconv.FormatUint(uint64(*s), 10) }
func (s *seedValue) Type() string   { return "N" }

func (s *seedValue) Set(text string) error {
	n, err := hunt.ParseSeed(text)
	if err != nil {
		return fmt.Errorf("%w (want a whole number from 0, such as 57)", err)
	}
	*s = seedValue(n)
	return nil
}
