package stress

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"distsim/internal/delve"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/testbinary"
	"distsim/internal/run"
)

// Debug runs a test under Delve, which gets the terminal and stops at the start of the test. A debugger needs
// another build; Debug says beforehand if that one takes another course.
func (p *Package) Debug(a Attempt, notes io.Writer) (*Outcome, error) {
	if err := delve.Installed(); err != nil {
		return nil, err
	}
	usual, err := p.Run(a)
	if err != nil {
		return nil, err
	}
	binary, same, err := p.buildForDebugger(usual)
	if err != nil {
		return nil, err
	}
	if !same {
		fmt.Fprintln(notes, "note: the build for the debugger gives another run (the trace hash differs); the test may depend on memory addresses")
	}
	var session <-chan error
	process := p.processOf(a)
	process.Attach = func(pid int) { session = delve.Attach(pid, p.script(usual.culprit())) }
	o, err := p.judged(p.execute(binary, process, usual.Attempt, run.Options{Hang: -1}))
	if session != nil {
		err = errors.Join(err, <-session)
	}
	return o, err
}

// buildForDebugger also reports whether that build gives the same run as the usual one.
func (p *Package) buildForDebugger(usual *Outcome) (binary suite.Binary, same bool, err error) {
	if binary, err = testbinary.Build(p.target(true)); err != nil {
		return nil, false, err
	}
	other, err := p.execute(binary, p.processOf(usual.Attempt), usual.Attempt, run.Options{})
	return binary, err == nil && other.Hash == usual.Hash, err
}

// script has Delve stop at the start of a test.
func (p *Package) script(t Test) (text string) {
	if m := p.source.Module; m.Path != "" {
		text = delve.Sources(strings.TrimSuffix(m.Path+"@"+m.Version, "@"), m.Dir)
	}
	return text + delve.Do(`break /^[^(]*\.(`+cmp.Or(strings.ReplaceAll(t.members, " ", "|"), t.Name)+`)$/`) + delve.Do("continue")
}
