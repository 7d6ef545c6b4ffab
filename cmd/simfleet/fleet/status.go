package fleet

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"github.com/spf13/cobra"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/cmd/simfleet/internal/work"
)

func (f *fleet) status() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:     "status [ID]",
		Short:   "Show the progress of hunts, and list the workers",
		Example: "  simfleet status --nats nats://hub",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			hunts, err := f.chosen(cmd.Context(), args)
			if err != nil {
				return err
			}
			workers, err := f.broker.RollCall(cmd.Context())
			if err != nil {
				return err
			}
			if asJSON {
				return f.JSON(map[string]any{"hunts": hunts, "workers": workers})
			}
			f.show(cmd, huntRows(hunts), "no hunts")
			cmd.Println()
			f.show(cmd, workerRows(workers), "no workers")
			return nil
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON document")
	return f.served(cmd)
}

// chosen is the hunt that is named, or all.
func (f *fleet) chosen(ctx context.Context, ids []string) ([]*work.Hunt, error) {
	if len(ids) > 0 {
		h, err := f.find(ctx, ids[0], toLook)
		return []*work.Hunt{h}, err
	}
	if err := f.connect(ctx, toLook); err != nil {
		return nil, err
	}
	all, err := work.List(ctx, f.broker)
	for _, h := range all {
		f.correct(h)
	}
	return all, err
}

func (f *fleet) show(cmd *cobra.Command, rows [][]any, none string) {
	if len(rows) == 1 {
		cmd.Println(none)
		return
	}
	f.Table(rows)
}

func huntRows(hunts []*work.Hunt) [][]any {
	rows := [][]any{{"hunt", "scenario", "state", "seeds", "failures", "time", "build"}}
	for _, h := range hunts {
		seeds := fmt.Sprint(h.Ran)
		if h.To != math.MaxUint64 {
			seeds += fmt.Sprint(" of ", h.To-h.From+1)
		}
		rows = append(rows, []any{h.ID, h.Scenario, string(h.State), seeds, h.Failures, h.Spent.Round(time.Second).String(), h.Build})
	}
	return rows
}

func workerRows(workers []broker.Member) [][]any {
	rows := [][]any{{"worker", "jobs", "build"}}
	for _, w := range workers {
		rows = append(rows, []any{w.Name, w.Lanes, w.Build})
	}
	return rows
}

func (f *fleet) stop() *cobra.Command {
	return f.onHunt("stop ID", "Stop a hunt and keep its results", func(ctx context.Context, h *work.Hunt) (string, error) {
		err := h.End(ctx, f.broker, work.Stopped)
		return string(h.State), err
	})
}

func (f *fleet) forget() *cobra.Command {
	return f.onHunt("forget ID", "Delete a hunt's results and plans from the server", func(ctx context.Context, h *work.Hunt) (string, error) {
		if h.State == work.Running {
			if stuck, err := h.Stuck(ctx, f.broker); !stuck {
				return "", cmp.Or(err, fmt.Errorf("hunt %s is running; stop it first: %s", h.ID, f.again("stop", h.ID)))
			}
		}
		return "forgotten", h.Forget(ctx, f.broker)
	})
}

// onHunt is a command that does something to one hunt, and says what that is now.
func (f *fleet) onHunt(use, short string, do func(context.Context, *work.Hunt) (string, error)) *cobra.Command {
	return f.served(&cobra.Command{Use: use, Short: short, Example: "  simfleet " + use + " --nats nats://hub", RunE: func(cmd *cobra.Command, args []string) error {
		if len(args) != 1 {
			return fmt.Errorf("%s needs one hunt's ID; 'simfleet status' lists them", cmd.CommandPath())
		}
		h, err := f.find(cmd.Context(), args[0], toLook)
		if err != nil {
			return err
		}
		now, err := do(cmd.Context(), h)
		if err == nil {
			cmd.Printf("hunt %s is %s\n", h.ID, now)
		}
		return err
	}})
}
