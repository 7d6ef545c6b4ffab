package failure

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/matrix"
	"distsim/internal/text/limited"
	"distsim/internal/text/textfile"
)

// Merge adds up the reports that the shards of one test have printed as JSON.
func Merge(paths []string) (*engine.HuntReport, error) {
	var sum *engine.HuntReport
	for _, path := range paths {
		rep, err := readShard(path)
		if err == nil && sum != nil {
			err = addShard(sum, rep)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		sum = cmp.Or(sum, rep)
		sum.Restore(rep.Doubts)
	}
	slices.SortFunc(sum.Shards, func(a, b hunt.ShardRun) int { return cmp.Compare(a.Index, b.Index) })
	bySeed := func(a, b engine.Failure) int { return cmp.Compare(a.Seed, b.Seed) }
	slices.SortStableFunc(sum.Failures, bySeed)
	sum.Failures = slices.CompactFunc(sum.Failures, func(a, b engine.Failure) bool { // each shard may have run the same sample
		return a.Seed == b.Seed && a.Property == b.Property && a.Detail == b.Detail
	})
	slices.SortStableFunc(sum.Seen, bySeed)
	sum.Measures = nil // percentiles do not add up
	sum.Covered = cmp.Or(sum.Shards.Seeds(), "none")
	sum.ListCauses()
	return sum, nil
}

// maxShard is the size in bytes of the largest report.
const maxShard = 256 << 20

func readShard(path string) (*engine.HuntReport, error) {
	const version, howTo = 1, "write one with --shard K/N --json > FILE"
	data, err := limited.ReadFile(path, maxShard)
	if large, ok := errors.AsType[limited.TooLarge](err); ok {
		return nil, fmt.Errorf("%w, which is too much for a report; %s", large, howTo)
	}
	if err != nil {
		return nil, cmp.Or(errors.Unwrap(err), err)
	}
	if data, err = textfile.Decode(data); err != nil {
		return nil, fmt.Errorf("it is no report (%w); %s", err, howTo)
	}
	var outer struct{ Shard json.RawMessage } // the report of a Maelstrom test
	if json.Unmarshal(data, &outer) == nil && outer.Shard != nil {
		data = outer.Shard
	}
	var rep engine.HuntReport
	invalid := func(r hunt.ShardRun) bool { return !r.IsValid() }
	switch err := json.Unmarshal(data, &rep); {
	case err != nil:
		return nil, fmt.Errorf("it is no report (%w); %s", err, howTo)
	case rep.Version > version:
		return nil, fmt.Errorf("the report has version %d, and this simctl reads up to %d; use a newer one", rep.Version, version)
	case len(rep.Shards) == 0 || rep.Missing > 0 && rep.Lacking == nil || slices.ContainsFunc(rep.Shards, invalid):
		return nil, errors.New("it is no report of a shard; " + howTo)
	}
	return &rep, nil
}

func addShard(sum, rep *engine.HuntReport) error {
	for _, r := range rep.Shards {
		switch {
		case rep.Scenario != sum.Scenario || r.Hunt != sum.Shards[0].Hunt || (rep.Test == nil) != (sum.Test == nil):
			return errors.New("it is of another hunt than an earlier report; run all shards with the same subject and parameters")
		case r.Count != sum.Shards[0].Count:
			return fmt.Errorf("it is of shard %v, but an earlier report is of %v; merge the shards of one split", r.Shard, sum.Shards[0].Shard)
		case slices.ContainsFunc(sum.Shards, func(other hunt.ShardRun) bool { return other.Index == r.Index }):
			return fmt.Errorf("an earlier report is of shard %v too; name each once", r.Shard)
		}
	}
	if !matrix.AreAlike(sum.Coverage.Matrix, rep.Coverage.Matrix) || sum.Test != nil && sum.Ran > 0 && rep.Ran > 0 && !slices.Equal(sum.Test.Servers, rep.Test.Servers) {
		return errors.New("it has other servers or cells than an earlier report; run all shards with one version of the project, its programs and simctl")
	}
	sum.Shards = append(sum.Shards, rep.Shards...)
	sum.From = min(sum.From, rep.From)
	if sum.To != nil && (rep.To == nil || *rep.To > *sum.To) {
		sum.To = rep.To
	}
	sum.WallNS = max(sum.WallNS, rep.WallNS)
	sum.Failures = append(sum.Failures, rep.Failures...)
	sum.Stuck = append(sum.Stuck, rep.Stuck...)
	sum.Interrupted = sum.Interrupted || rep.Interrupted
	sum.Seen = append(sum.Seen, rep.Seen...)
	sum.Plans = withPlans(sum.Plans, rep.Plans)
	if sum.Test != nil {
		addTotals(sum, rep)
	}
	addKnown(sum, rep.Known)
	sum.AddCounts(rep)
	return nil
}

// addTotals keeps as not tested only what both reports say that of.
func addTotals(sum, rep *engine.HuntReport) {
	t, other := sum.Test, rep.Test
	t.SpentNS += other.SpentNS
	t.StoppedBy = cmp.Or(t.StoppedBy, other.StoppedBy)
	t.WithoutFaults = t.WithoutFaults || other.WithoutFaults
	t.Unrepeated = t.Unrepeated && other.Unrepeated
	switch {
	case sum.Ran == 0:
		t.NotTested = other.NotTested
	case rep.Ran > 0:
		t.NotTested = commonLines(t.NotTested, other.NotTested)
	}
	t.Plans = withPlans(t.Plans, other.Plans)
}

func withPlans(all, more []hunt.SavedPlan) []hunt.SavedPlan {
	for _, plan := range more {
		if !slices.Contains(all, plan) {
			all = append(all, plan)
		}
	}
	return all
}

// commonLines returns the lines that both have. Of two lists with one label, as in "label: a, b", it keeps the common items.
func commonLines(lines, others []string) (common []string) {
	for _, line := range lines {
		label, list, _ := strings.Cut(line, ": ")
		label += ": "
		i := slices.IndexFunc(others, func(other string) bool { return strings.HasPrefix(other, label) })
		switch {
		case slices.Contains(others, line):
			common = append(common, line)
		case i >= 0:
			theirs := strings.Split(others[i][len(label):], ", ")
			items := slices.DeleteFunc(strings.Split(list, ", "), func(item string) bool { return !slices.Contains(theirs, item) })
			if len(items) > 0 {
				common = append(common, label+strings.Join(items, ", "))
			}
		}
	}
	return common
}

// PlanOfEachCause lists a file for each cause of a report that was read from JSON.
func PlanOfEachCause(rep *engine.HuntReport) (plans []string) {
	seen := knownNames(rep)
	add := func(cause, plan string) {
		if plan != "" && !seen[cause] && !slices.Contains(plans, plan) {
			seen[cause] = true
			plans = append(plans, plan)
		}
	}
	for _, c := range rep.Causes {
		add(c.NarrowName, SmallestOf(rep, c).Artifact)
	}
	if m := rep.Coverage.Matrix; m != nil {
		for _, e := range m.Cells {
			add(e.Cause, e.Plan)
		}
	}
	return plans
}

func addKnown(sum *engine.HuntReport, all []engine.KnownCause) {
	for _, k := range all {
		i := slices.IndexFunc(sum.Known, func(other engine.KnownCause) bool { return other.Name == k.Name })
		if i < 0 {
			sum.Known = append(sum.Known, k)
			continue
		}
		known := &sum.Known[i]
		known.Count += k.Count
		known.Gone = known.Gone && k.Gone
		known.Seeds = slices.Sorted(slices.Values(append(known.Seeds, k.Seeds...)))
		known.Seeds = known.Seeds[:min(len(known.Seeds), hunt.KnownSeeds)]
	}
}
