package recorded

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"distsim/internal/lazyregexp"
)

// event is a line of a history: the invocation or the completion of an operation.
type event struct {
	at        place
	process   string
	kind      string // invoke, ok, fail or info
	f         string // the operation: read
	unnamed   bool   // the file has no f
	value     Value
	key       Value
	saw       Value // what a failed compare-and-set found
	time      Value
	continues Value // the process whose client this one is, after an unknown outcome
	siblings  bool  // the value lists concurrent versions
	marks
}

// marks are the flags that some workloads set on an operation.
type marks struct {
	final  bool // :final?, on a read after the system has had time to converge
	rewind bool // :seek-to-beginning?, on an assign
}

// Format is how a history is written.
type Format string

// The formats. Those of Jepsen may have one map a line, or all in a vector or a list.
const (
	Auto      Format = "auto"
	EDN       Format = "edn"   // {:process 0, :type :invoke, :f :write, :value 3}
	Log       Format = "log"   // jepsen.log and history.txt: 0  :invoke  :write  3
	JSONLines Format = "jsonl" // {"process":0,"type":"invoke","f":"write","value":3}
	jsonArray Format = "json"  // the same in an array
)

// How files begin.
var (
	beginsArray   = lazyregexp.New(`^\[\s*\{?\s*"`)
	beginsObject  = lazyregexp.New(`^\{\s*["}]`)
	beginsEDN     = lazyregexp.New(`^([{(#]|\[\s*($|[\[\]{#;,]))`)
	beginsComment = lazyregexp.New(`^(//|#[\s#]|#[^_{][^{\r\n]*[\r\n])`)
)

// guess looks at the beginning of a file, after any comments.
func (s *source) guess() (Format, error) {
	for {
		r, err := s.blank()
		if err != nil || r == end {
			return EDN, err
		}
		switch ahead, _ := s.text.Peek(1024); {
		case beginsComment.Match(ahead):
			if err := s.skipLine(); err != nil {
				return EDN, err
			}
		case beginsArray.Match(ahead):
			return jsonArray, nil
		case beginsObject.Match(ahead):
			return JSONLines, nil
		case beginsEDN.Match(ahead):
			return EDN, nil
		default:
			return Log, nil
		}
	}
}

func (s *source) skipLine() error {
	for {
		if r, err := s.next(); err != nil || r == '\n' || r == end {
			return err
		}
	}
}

// events calls each with one event after the other.
func (s *source) events(f Format, each func(*event) error) error {
	if f == Auto || f == "" {
		var err error
		if f, err = s.guess(); err != nil {
			return err
		}
	}
	switch s.format = f; f {
	case EDN:
		return s.maps(each)
	case Log:
		return s.lines(each, (&logReader{source: s}).event)
	case jsonArray:
		return s.array(each)
	case JSONLines:
		return s.lines(each, s.jsonLine)
	}
	return fmt.Errorf("there is no format %q; want auto, edn, log or jsonl", f)
}

// maps reads maps of EDN: one after the other, or in one list, which is not read as a whole.
func (s *source) maps(each func(*event) error) error {
	for listed := rune(0); ; {
		r, err := s.blank()
		switch at := s.upcoming(); {
		case err != nil:
			return err
		case r == end && listed != 0:
			return s.at(at, "the file ends before the list does: it was cut off")
		case r == end:
			return nil
		case listed == 0 && (r == '[' || r == '('):
			listed = closing[r]
			s.next()
		case r == listed:
			listed = 0
			s.next()
		default:
			if err := s.ednMap(at, each); err != nil {
				return err
			}
		}
	}
}

// ednMap reads one event.
func (s *source) ednMap(at place, each func(*event) error) error {
	if e := s.plainMap(at); e != nil {
		return s.take(e, each)
	}
	return s.generalMap(at, each)
}

// generalMap reads one event, however it is written.
func (s *source) generalMap(at place, each func(*event) error) error {
	s.limit = s.offset() + longest
	if skipped, err := s.skipped(0); err != nil || skipped {
		return err
	}
	value, err := s.form(0)
	if err != nil {
		return err
	}
	fields, ok := value.(dict)
	if !ok {
		return s.at(at, "want an operation such as {:process 0, :type :invoke, :f :read, :value nil}")
	}
	return s.take(&event{
		at: at, process: fields.get("process").text(), kind: fields.get("type").text(), f: fields.get("f").text(),
		value: fields.get("value"), key: fields.get("key"), saw: fields.get("saw"), time: fields.get("time"), continues: fields.get("continues"),
		marks: marks{final: fields.get("final?") == "true", rewind: fields.get("seek-to-beginning?") == "true"},
	}, each)
}

// take checks an event and hands it on. What a nemesis does is left out.
func (s *source) take(e *event, each func(*event) error) error {
	e.kind, e.f = strings.ToLower(strings.TrimSpace(e.kind)), strings.ToLower(strings.TrimSpace(e.f))
	if strings.TrimPrefix(e.process, ":") == "nemesis" {
		return nil
	}
	e.kind, e.f = strings.TrimPrefix(e.kind, ":"), strings.TrimPrefix(e.f, ":")
	if (e.f == "" || e.f == "nil") && (strings.HasPrefix(string(e.value), "[[") || e.value == "[]" || e.value.isNil() && e.kind != "invoke") {
		e.f, e.unnamed = "txn", true // Elle needs no f
	}
	for _, missing := range []struct{ name, value string }{{"process", e.process}, {"type", e.kind}, {"f", e.f}} {
		if missing.value == "" || missing.value == "nil" {
			return s.at(e.at, "the operation has no %s", missing.name)
		}
	}
	if e.kind != "invoke" && e.kind != "ok" && e.kind != "fail" && e.kind != "info" {
		return s.at(e.at, "type %s: want invoke, ok, fail or info", brief(e.kind))
	}
	return each(e)
}

// errNone says that a line is about something else.
var errNone = errors.New("no operation")

// lines reads a history line by line.
func (s *source) lines(each func(*event) error, read func(line []byte, at place) (*event, error)) error {
	s.line = s.upcoming().line - 1
	for {
		line, err := s.nextLine()
		if err != nil || line == nil {
			return err
		}
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		e, err := read(line, place{s.line, 1})
		if err == nil {
			err = s.take(e, each)
		}
		if err != nil && err != errNone {
			return err
		}
	}
}
