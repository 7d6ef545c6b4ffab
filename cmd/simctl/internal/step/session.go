package step

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"

	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/scenarios"
	"distsim/sim"
)

// Options are what a session needs from its surroundings.
type Options struct {
	Run    func(faults.Plan) (*run.Result, error)           // runs a plan and keeps its records
	Save   func(file string, r *run.Result) (string, error) // writes the plan of a run; says how to repeat it
	Prompt string                                           // "": none, as for a pipe
	From   sim.Time                                         // where to begin
	Width  int                                              // columns; 0: 80
	Colour bool                                             // ANSI colours

	Scenario *scenarios.Scenario // of the run, for what-if commands; nil: there are none

	// Account lists the steps up to the violation of a property. They follow the outline, whose faults are only tested if Account is set.
	Account func(r *run.Result, property string) *account.Account
}

// Session is a position in a run, and the branches tried from there.
type Session struct {
	out    io.Writer
	o      Options
	now    *path
	at     int      // the step
	past   []branch // what branches have replaced, the latest last
	breaks []condition
	last   string // the line that an empty one repeats
	done   bool
}

// branch is a run that another has replaced.
type branch struct {
	path *path
	at   int
	what string // was changed then
}

// New stands at the first step of a run that has kept its records.
func New(out io.Writer, r *run.Result, o Options) (*Session, error) {
	if len(r.Trace.Records()) == 0 {
		return nil, errors.New("the run has no trace records to step through")
	}
	if o.Width == 0 {
		o.Width = 80
	}
	s := &Session{out: out, o: o, now: newPath(r)}
	s.at = s.now.since(o.From)
	return s, nil
}

// longestLine is how much of an input line is read.
const longestLine = 4096

// longestSkipped is how much of a longer line is skipped before the input counts as something else than commands.
const longestSkipped = 1 << 20

// Read greets, and does what each line of the input says until its end, or quit.
func (s *Session) Read(in io.Reader) error {
	lines := bufio.NewReaderSize(in, longestLine)
	s.greet()
	for !s.done {
		if s.o.Prompt != "" {
			fmt.Fprint(s.out, s.o.Prompt)
		}
		line, long, err := lines.ReadLine()
		text := string(line)
		for cut, size := long, 0; cut && err == nil; size += longestLine {
			if size >= longestSkipped {
				return errors.New("cannot read the commands: a line is longer than 1 MiB")
			}
			_, cut, err = lines.ReadLine()
		}
		switch {
		case long:
			s.say("", "that line is longer than %d characters, so it is ignored", longestLine)
		case errors.Is(err, io.EOF):
			if s.o.Prompt != "" {
				fmt.Fprintln(s.out)
			}
			return nil
		case err != nil:
			return fmt.Errorf("cannot read the commands: %w", err)
		default:
			s.Do(text)
		}
	}
	return nil
}

// Do does what one line says. An empty one repeats the last that changed nothing.
func (s *Session) Do(line string) {
	line = strings.TrimSpace(line)
	if line == "" {
		line = s.last
	}
	words := strings.Fields(line)
	if len(words) == 0 {
		s.say("", "nothing to repeat yet; 'next' takes a step, ? lists the commands")
		return
	}
	if strings.HasPrefix(words[0], "#") { // a record
		words = append([]string{"to"}, words...)
	}
	c, err := find(words[0])
	words[0] = strings.ToLower(words[0])
	if isWhatIf(words) {
		err = s.whatIf(words)
	} else if err == nil {
		if !c.changes {
			s.last = line
		}
		err = c.do(s, words[1:])
	}
	if err != nil {
		s.say("", "%v", err)
	}
}

// greet says what run this is, its story, and where one stands.
func (s *Session) greet() {
	r := s.now.result
	s.say("", "%s, seed %d: %v. %d steps in %s; ? lists the commands.", r.Plan.Scenario, r.Plan.Seed, r.Verdict(), len(s.now.steps), phrase.Seconds(r.End))
	_ = s.story(nil)
	s.card()
}
