package host

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/mounts"
	"distsim/internal/kernel/hosted"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// The two streams, by descriptor.
const stdout, stderr = 1, 2

// maxLine is where a line is cut.
const maxLine = 4096

// defaultMaxLog is the default of guest.Program.MaxLog.
const defaultMaxLog = 16 << 20

// A Pattern sets view fields when a line of the log matches; see guest.Pattern.
type Pattern struct {
	Match *regexp.Regexp
	Set   map[string]string
}

// logs turns the output of a guest into trace records and view fields.
type logs struct {
	kernel   hosted.Logs
	limit    int64
	over     bool   // the node has printed more than that
	together []byte // from then on, consecutive lines of a step share a record

	secrets  container.Secrets
	patterns []Pattern
	partial  [stderr + 1][]byte // the line under way
	fields   []field            // in the order in which they were first set
	machine  *guests.Machine    // learns of their names; may be nil

	applied func(position, value string) // see applied.go

	statePrefix []byte
	state       stateText

	now        func() time.Duration
	recent     recentLines
	findsError bool
	firstError []byte // of this incarnation, if findsError is set

	keepsTail bool
	tail      tail

	native    bool
	complaint string // of a native program: the latest line about a missing file
}

type field struct {
	name, text string
	number     int64
	numeric    bool
}

func (l *logs) write(stream int, data []byte) {
	for line := &l.partial[stream]; len(data) > 0; {
		part, rest, complete := bytes.Cut(data, []byte{'\n'})
		*line, data = append(*line, part[:min(len(part), maxLine-len(*line))]...), rest
		if complete {
			l.line(bytes.TrimSuffix(*line, []byte{'\r'}))
			*line = (*line)[:0]
		}
	}
}

// flush records the last lines of a process, which may lack their ends.
func (l *logs) flush() {
	for stream, line := range l.partial {
		if len(line) > 0 {
			l.write(stream, []byte{'\n'})
		}
	}
	l.record()
}

// FlushLog is for simctl try, which ends its run while the process lives.
func (n *node) FlushLog() { n.logs.flush() }

// record ends the record that several lines share.
func (l *logs) record() {
	if len(l.together) > 0 {
		l.kernel.Log(l.together[:len(l.together)-1], l.limit)
		l.together = l.together[:0]
	}
}

// colorCode sets the colors of a terminal. Some loggers print those into a pipe too.
var colorCode = lazyregexp.New(`\x1b\[[0-9;]*m`)

func (l *logs) withoutColors(line []byte) []byte {
	if l.native && bytes.IndexByte(line, '\x1b') >= 0 {
		return []byte(colorCode.ReplaceAllString(string(line), ""))
	}
	return line
}

func (l *logs) line(printed []byte) {
	line := l.withoutColors(l.secrets.Mask(printed))
	if !l.over {
		l.over = l.kernel.Log(line, l.limit)
	} else if l.together = append(append(l.together, line...), '\n'); len(l.together) > 16*maxLine {
		l.record()
	}
	telling := !saysNothing(line)
	if telling && len(line) > 0 && (!l.native || l.recent.count == 0 || !followsError(line)) {
		l.recent.add(line, l.now())
	}
	if l.keepsTail { // a value such as "Traceback" must not hide an exception
		l.tail.add(l.withoutColors(printed), l.now())
	}
	if telling && l.findsError {
		l.noteError(line)
	}
	if l.native && mounts.Complains(string(line)) {
		l.complaint = string(line)
	}
	if len(l.statePrefix) > 0 {
		l.noteState(line)
	}
	for _, p := range l.patterns {
		groups := p.Match.FindSubmatch(printed)
		if groups == nil {
			continue
		}
		_, hasValue := p.Set[valueField]
		for i, name := range p.Match.SubexpNames() {
			if name != "" && groups[i] != nil {
				l.set(name, string(l.secrets.Mask(groups[i])))
				hasValue = hasValue || name == valueField
			}
		}
		for _, name := range slices.Sorted(maps.Keys(p.Set)) {
			l.set(name, p.Set[name])
		}
		if hasValue {
			l.applied(l.textOf(positionField), l.textOf(valueField))
		}
	}
}

func (l *logs) set(name, text string) {
	number, err := strconv.ParseInt(text, 10, 64)
	f := field{name, text, number, err == nil}
	if i := slices.IndexFunc(l.fields, func(f field) bool { return f.name == name }); i >= 0 {
		l.fields[i] = f
		return
	}
	l.fields = append(l.fields, f)
	if l.machine != nil && !slices.Contains(l.machine.Shown, name) {
		l.machine.Shown = append(l.machine.Shown, name)
	}
}

func (l *logs) view(v *sim.View) {
	for _, f := range l.fields {
		if f.numeric {
			v.Int(f.name, f.number)
		} else {
			v.Text(f.name, f.text)
		}
	}
}
