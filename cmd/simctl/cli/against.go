package cli

import (
	"distsim/cmd/simctl/internal/failure"
	"distsim/internal/describe/compare"
)

// showAgainst prints where the run without the bug diverges, or says that it does not.
func (a *app) showAgainst(x *failure.Comparison) {
	other, passes := oneLine(x.There), "passes this plan"
	if x.Instead != "" {
		passes = "violates " + printable(x.Instead) + " instead"
	}
	switch {
	case x.Problem != "": // an error says it
	case x.Verdict != "holds":
		a.out.printf("%s does not pass this plan either (%s)\n", other, x.Verdict)
	case x.Step == nil:
		a.out.printf("%s %s, although every node takes the same steps: their times or the checks differ\n", other, passes)
	default:
		a.out.printf("\n%s %s. First step that differs:\n", other, passes)
		a.sideOf("<", x.Step.A, x.Here)
		a.sideOf(">", x.Step.B, other)
		a.showLater(x.Later, x.Here, other)
	}
}

// showLater prints the differences after the first.
func (a *app) showLater(steps []compare.Parting, here, there string) {
	if len(steps) > 0 {
		a.out.printf("Later differences that lead to the failure:\n")
	}
	for _, p := range steps {
		switch {
		case p.B == nil:
			a.sideOf("<", p.A, "only "+here)
		case p.A == nil:
			a.sideOf(">", p.B, "only "+there)
		default:
			a.sideOf("<", p.A, here)
			a.sideOf(">", p.B, there)
		}
	}
}

// sideOf prints an event and where it happened.
func (a *app) sideOf(mark string, e *compare.Event, where string) {
	where = "  (" + where + ")"
	width := a.term.width
	if width > 0 {
		width = max(width-len([]rune(where)), width/2)
	}
	if e == nil {
		a.out.printf("%s nothing more happens%s\n", mark, where)
		return
	}
	a.out.printf("%s%s\n", e.Line(mark, width), where)
}
