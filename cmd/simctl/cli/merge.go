//go:build !js

package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/failure"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
)

func (a *app) merge() *cobra.Command {
	var f huntFlags
	cmd := &cobra.Command{
		Use:   "merge REPORT...",
		Short: "Add up the reports of the shards of a test",
		Long: `Add up the reports that the CI jobs of one test have written with --shard K/N and --json, in
'simctl test', 'hunt' or 'maelstrom test'. The result has the cells and the causes of all
shards, but no measures. Nothing runs again.

The test is inconclusive if a shard is missing and no other has failed.

--html draws the fault matrix. Its links work if the same folder has the files that the
shards have written with --html.

Exit status: 0 PASS, 1 a violation, 2 usage error or reports that do not belong together,
3 inconclusive, 130 a shard was interrupted.`,
		Example: `  simctl merge shard-1.json shard-2.json
  simctl merge shard-*.json --html pages --json`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("merge: name the reports of the shards, such as shard-1.json shard-2.json")
			}
			return nil
		},
		RunE: func(_ *cobra.Command, paths []string) error {
			if err := checkPagesDir(f.html); err != nil {
				return err
			}
			rep, err := failure.Merge(paths)
			if err != nil {
				return err
			}
			return a.reportMerged(rep, &f)
		},
	}
	cmd.Flags().StringVar(&f.html, "html", "", "write an index.html with the fault matrix into this `DIR`")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	return cmd
}

func (a *app) reportMerged(rep *engine.HuntReport, f *huntFlags) error {
	const title = "merged shards"
	rep.JudgeDoubts()
	why := rep.Sweep().Verdict()
	v := huntVerdict(rep, why)
	var lacking []string
	for _, shard := range rep.Shards.Lacking() {
		lacking = append(lacking, shard.String())
	}
	mayBeInOthers := why == hunt.NeverViolated || why == hunt.Doubted
	if len(lacking) > 0 && (v.exit == exitOK || mayBeInOthers) {
		v = verdict{exit: exitInconclusive, reason: "there is no report of shard " + strings.Join(lacking, ", ")}
	}
	if err := writeIndex(title, rep, v, nil, f); err != nil {
		return err
	}
	return a.conclude(title, v, f.json, rep, func() {
		if v.exit == why.Exit() {
			a.showStandingDoubts(rep)
		}
		if findings := append(planFindings(rep), huntFindings(rep, v.word(), true)...); len(findings) > 0 {
			a.out.printf("\n%s\n", strings.Join(findings, "\n"))
		}
		s := a.huntSummary(rep, f)
		if len(lacking) > 0 {
			s.Own.Add("missing", "the report of shard "+strings.Join(lacking, ", "))
		}
		for _, k := range rep.Known { // a stored report has only their counts
			s.Own.Add("known", fmt.Sprintf("%s, in %s", printable(k.Name), english.Amount(k.Count, "seed")))
		}
		a.showStatistics(rep, v, s)
		for _, plan := range failure.PlanOfEachCause(rep) {
			a.out.printf("\nreplay: %s\n", pastable(a.env.Replay(plan)))
		}
		if command := a.replayOfExpected(rep); command != "" {
			a.out.printf("\nreplay: %s\n", pastable(command))
		}
	})
}

// replayOfExpected is the command for the first expected violation of merged shards, or "".
func (a *app) replayOfExpected(rep *engine.HuntReport) string {
	if len(rep.Seen) == 0 {
		return ""
	}
	first := rep.Seen[0]
	for _, shard := range rep.Shards {
		if shard.First(first.Seed) == first.Seed && len(shard.Replay) > 1 && shard.Replay[0] == "replay" {
			first.Replay = shard.Replay
		}
	}
	return failure.Replay(&a.env, first)
}
