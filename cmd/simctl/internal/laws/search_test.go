//go:build linux

package laws

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"distsim/internal/hunt"
	"distsim/internal/run"
)

// firstSeeds has a line with a failing seed for each bug.
const firstSeeds = "../../../../testdata/laws/first-seeds.txt"

// failures returns runs that have the cause of a bug. The gate needs one, and first tries the stored seed. If that is
// early and fails, a search would succeed too. If not, as with another version of a server, the search decides.
func (s *subject) failures(t *testing.T, test hunt.Test, b bug) []*run.Result {
	t.Helper()
	if isRelease(t) {
		return find(t, test, b, max(s.seeds(5), 1))
	}
	_, name, _ := strings.Cut(t.Name(), "/")
	seed, from := storedSeed(t, name), max(b.From, 1)
	if from <= seed && seed < from+findsWithin {
		if r := mustRun(t, test, seeded(seed)); slices.Contains(causesOf(r), b.Cause) {
			return []*run.Result{r}
		}
	}
	found := find(t, test, b, 1)
	t.Logf("this line in %s would spare the search: %s %d", firstSeeds, name, found[0].Plan.Seed)
	return found
}

// storedSeed is 0 for a bug that has none.
func storedSeed(t *testing.T, name string) (seed int) {
	t.Helper()
	text, err := os.ReadFile(firstSeeds)
	if _, rest, found := strings.Cut(string(text), "\n"+name+" "); found {
		_, err = fmt.Sscan(rest, &seed)
	}
	if err != nil {
		t.Fatalf("%s: the seed of %s: %v", firstSeeds, name, err)
	}
	return seed
}

// find returns up to so many runs that have the cause of a bug, of which the first must come early.
func find(t *testing.T, test hunt.Test, b bug, most int) (found []*run.Result) {
	t.Helper()
	var others []string
	from := max(b.From, 1)
	for seed := from; len(found) < most && seed < from+findsWithin*(1+len(found)); seed++ {
		r := mustRun(t, test, seeded(seed))
		if names := causesOf(r); slices.Contains(names, b.Cause) {
			t.Logf("seed %d fails", seed)
			found = append(found, r)
		} else {
			others = append(others, names...)
		}
	}
	if found == nil {
		t.Fatalf("no seed up to %d has the cause %q; they have %q", from+findsWithin-1, b.Cause, others)
	}
	return found
}
