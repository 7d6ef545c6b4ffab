package cli

import "distsim/internal/doubt"

// doubtLines are the text on the doubts of a command that does not count them by run: first those that stand.
func doubtLines(v doubt.Verdict) []string {
	return append(v.Explain(1, doubt.InFlags), v.Lines(1)...)
}

func (a *app) showDoubts(v doubt.Verdict) {
	for _, line := range doubtLines(v) {
		a.out.printf("%s\n", printable(line))
	}
}
