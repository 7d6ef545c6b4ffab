package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/export"
	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim/history/ops"
)

// exportFlags are what a user says about an export.
type exportFlags struct {
	pickFlags
	format string
	out    string
	key    string
	images string
}

func (a *app) export() *cobra.Command {
	f := &exportFlags{}
	cmd := &cobra.Command{
		Use:   "export FILE --format F | export SCENARIO --seed N --format F | export --test PACKAGE.TEST --seed N --format F",
		Short: "Convert a run to Perfetto, ShiViz, Jepsen, Mermaid or HTML",
		Long: `Reproduce the run of a plan or a seed, and write it in a format for another program:

` + formatList() + `
Exit status: 0 written, whatever the verdict, 2 usage error, 130 interrupted.`,
		Example: `  simctl export failures/raft-57.yaml --format perfetto -o raft-57.json
  simctl export split-brain --seed 1 --format mermaid
  simctl export raft --seed 57 --format jsonl | jq 'select(.kind == "crash")'`,
		Args:              subjectArgs("plan file or scenario", &f.test),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("images") {
				return a.exportImages(cmd, args, f)
			}
			format, err := f.chosen(cmd.Flags().Changed("key"))
			if err != nil {
				return err
			}
			out := a.out.file()
			if cmd.Flags().Changed("out") {
				if out, err = a.openSide("--out", "raft-57.json", f.out, files.Kind{Name: "an export with --format " + format.Name, Is: format.Is}, false, true); err != nil {
					return err
				}
			}
			file, err := a.picked(cmd, args, &f.pickFlags)
			if err != nil {
				return err
			}
			run, err := file.Run(scenarios.Options{Records: true})
			if err != nil {
				return err
			}
			if format.Values {
				if err := file.FetchValues(run.Result); err != nil {
					return in("--format "+format.Name, err)
				}
			}
			if format.Name == "jepsen" && !cmd.Flags().Changed("key") {
				a.noteKeys(run)
			}
			return exportTo(out, format, file.Subject, run)
		},
	}
	cmd.Flags().StringVar(&f.format, "format", "", "the output format: "+strings.Join(formatNames(), ", "))
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write to `FILE` instead of standard output")
	cmd.Flags().StringVar(&f.key, "key", "", "with --format jepsen: write only `KEY`, as a register that Knossos can check")
	cmd.Flags().StringVar(&f.images, "images", "", "write the container images of a Compose plan to `FILE` instead, as docker save does")
	f.pickFlags.add(cmd, "export")
	a.addBudget(cmd)
	return cmd
}

func (a *app) exportImages(cmd *cobra.Command, args []string, f *exportFlags) error {
	if flags := cmd.Flags(); flags.Changed("format") || flags.Changed("out") || flags.Changed("key") {
		return errors.New("--images writes only the images; export the run with another command")
	}
	out, err := a.openSide("--images", "images.tar", f.images, imagesKind, false, true)
	if err != nil {
		return err
	}
	if out.Stdout {
		return errors.New("--images: standard output takes only text; name a file, such as images.tar")
	}
	file, err := a.picked(cmd, args, &f.pickFlags)
	if err != nil {
		return err
	}
	if err := out.Fill(file.Subject.ExportImages); err != nil {
		return in("--images", err)
	}
	a.env.Notef("to use them elsewhere, set SIM_IMAGES to that file")
	return nil
}

// chosen is the format that the flags ask for.
func (f *exportFlags) chosen(oneKey bool) (export.Format, error) {
	format, err := formatOf(f.format)
	switch {
	case err != nil || !oneKey:
		return format, err
	case format.Name != "jepsen":
		return format, errors.New("--key applies to --format jepsen only")
	}
	return export.JepsenKey(f.key), nil
}

// noteKeys says that Knossos would misjudge the history of a key-value store.
func (a *app) noteKeys(run *scenarios.Run) {
	if h := run.Result.Operations; len(h) > 0 {
		if op, ok := h[0].Input.(ops.Op); ok {
			fmt.Fprintf(a.err, "simctl: note: this history has keys, which simctl check reads and Knossos does not; for Knossos, export one key, such as --key %s\n", printable(op.Key))
		}
	}
}

func exportTo(out *files.Out, f export.Format, s *subject.Subject, run *scenarios.Run) error {
	run.Report.Stories = failure.Stories(s.Scenario, run.Result)
	x := failure.Page(s, run)
	err := out.Fill(func(w io.Writer) error { return f.Write(w, &x) })
	switch {
	case err == nil:
		return nil
	case errors.As(err, new(*fs.PathError)):
		return files.Cannot("write", out.Path, err)
	}
	return in("--format "+f.Name, err)
}

// formatOf finds a format by its name.
func formatOf(name string) (export.Format, error) {
	for _, f := range export.Formats() {
		if f.Name == name {
			return f, nil
		}
	}
	if name == "" {
		return export.Format{}, errors.New("--format is required; choose one of these:\n" + strings.TrimSuffix(formatList(), "\n"))
	}
	return export.Format{}, fmt.Errorf("unknown format %q%s; the formats are:\n%s", name, engine.Suggest(name, formatNames()), strings.TrimSuffix(formatList(), "\n"))
}

func formatNames() []string {
	return mapped(export.Formats(), func(f export.Format) string { return f.Name })
}

// formatList has a line for each format.
func formatList() string {
	var list strings.Builder
	for _, f := range export.Formats() {
		fmt.Fprintf(&list, "  %-10s %s\n", f.Name, f.Shows)
	}
	return list.String()
}
