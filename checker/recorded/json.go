package recorded

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"unicode/utf8"

	"distsim/internal/jepsen"
)

// object is an event as JSON has it. Values are read apart, as most are simple.
type object struct {
	Process   json.RawMessage `json:"process"`
	Type      string          `json:"type"`
	F         string          `json:"f"`
	Key       json.RawMessage `json:"key,omitempty"`
	Value     json.RawMessage `json:"value"`
	Saw       json.RawMessage `json:"saw,omitempty"`
	Time      json.RawMessage `json:"time,omitempty"`
	Continues json.RawMessage `json:"continues,omitempty"`
	Siblings  json.RawMessage `json:"siblings,omitempty"`
	Final     json.RawMessage `json:"final?,omitempty"`
	Rewind    json.RawMessage `json:"seek-to-beginning?,omitempty"`

	Version json.RawMessage `json:"version,omitempty"` // counts only in a version line

	// The fields of a porcupine.Operation, to name that form.
	Call   json.RawMessage `json:"call,omitempty"`
	Return json.RawMessage `json:"return,omitempty"`
}

// jsonLine reads a line that is an object or a comment.
func (s *source) jsonLine(line []byte, at place) (*event, error) {
	if text := bytes.TrimSpace(line); text[0] == '#' || bytes.HasPrefix(text, []byte("//")) {
		return nil, errNone
	}
	var n nesting
	for i, c := range line {
		if n.step(c); n.depth > deepest+1 {
			return nil, s.at(place{at.line, i + 1}, tooDeep)
		}
	}
	return s.jsonObject(line, at)
}

// array reads the objects of an array, one after the other.
func (s *source) array(each func(*event) error) error {
	opened := s.upcoming()
	s.next()
	for {
		r, err := s.blank()
		switch {
		case err != nil:
			return err
		case r == end:
			return s.at(opened, "the array is never closed: the file was cut off")
		case r == ']':
			s.next()
			if r, err = s.blank(); err != nil || r == end {
				return err
			}
			return s.at(s.upcoming(), "there is more text after the array; a file holds one history")
		case r != '{':
			return s.at(s.upcoming(), `want an operation such as {"process":0,"type":"invoke","f":"read"}`)
		}
		e, err := s.element()
		if err == nil {
			err = s.take(e, each)
		}
		if err != nil && err != errNone {
			return err
		}
	}
}

// element reads an object of an array. It finds the end itself, as a json.Decoder has no limits.
func (s *source) element() (*event, error) {
	at, n := s.upcoming(), nesting{}
	for s.rest = s.rest[:0]; len(s.rest) == 0 || n.depth > 0; {
		r, err := s.next()
		switch {
		case err != nil:
			return nil, err
		case r == end:
			return nil, s.at(at, "this object is never closed: the file was cut off")
		case len(s.rest) > longest:
			return nil, s.at(at, tooLong)
		case n.depth > deepest+1:
			return nil, s.mistake(tooDeep)
		}
		n.step(byte(min(r, utf8.RuneSelf)))
		s.rest = utf8.AppendRune(s.rest, r)
	}
	return s.jsonObject(s.rest, at)
}

// jsonObject reads an event whose size and depth are within the limits.
func (s *source) jsonObject(text []byte, at place) (*event, error) {
	var o object
	if err := json.Unmarshal(text, &o); err != nil {
		return nil, s.jsonError(err, text, at)
	}
	if o.Process == nil && o.Call != nil && o.Return != nil {
		return nil, s.at(at, `this is Porcupine's form, with Call and Return in one object, which is not supported; `+
			`write two lines for an operation, with "process", "f", "value" and a "type" of "invoke" and then "ok"`)
	}
	if o.Version != nil && o.Process == nil && o.Type == "" && o.F == "" {
		if err := jepsen.CheckVersion(o.Version); err != nil {
			return nil, s.at(at, "%s", err)
		}
		return nil, errNone
	}
	e := &event{
		at: at, process: fromJSON(o.Process).text(), kind: o.Type, f: o.F, value: fromJSON(o.Value), key: fromJSON(o.Key),
		saw: fromJSON(o.Saw), time: fromJSON(o.Time), continues: fromJSON(o.Continues), siblings: string(o.Siblings) == "true",
		marks: marks{final: string(o.Final) == "true", rewind: string(o.Rewind) == "true"},
	}
	if e.key == null {
		e.key = absent
	}
	return e, nil
}

func (s *source) jsonError(err error, text []byte, at place) error {
	if wrong := new(json.UnmarshalTypeError); errors.As(err, &wrong) {
		if wrong.Field != "" {
			return s.at(at, "%q must be a string", wrong.Field)
		}
		return s.at(at, `want an operation such as {"process":0,"type":"invoke","f":"read"}`)
	}
	if wrong := new(json.SyntaxError); errors.As(err, &wrong) {
		before := text[:max(0, wrong.Offset-1)]
		if i := bytes.LastIndexByte(before, '\n'); i >= 0 {
			at, before = place{at.line + bytes.Count(before, []byte("\n")), 1}, before[i+1:]
		}
		at.column += utf8.RuneCount(before)
	}
	return s.at(at, "%s", strings.TrimPrefix(err.Error(), "json: "))
}

// fromJSON translates a value of JSON, which is valid.
func fromJSON(raw json.RawMessage) Value {
	switch {
	case len(raw) == 0:
		return absent
	case string(raw) == "null":
		return null
	case raw[0] == '"' && bytes.IndexByte(raw, '\\') < 0:
		return canonical(string(raw[1 : len(raw)-1]))
	case len(bytes.Trim(raw, "0123456789")) == 0 && len(raw) < 40:
		return Value(raw)
	}
	if v := plainArray(raw); v != absent {
		return v
	}
	return canonical(parseJSON(raw))
}

func parseJSON(valid []byte) form {
	var v any
	d := json.NewDecoder(bytes.NewReader(valid))
	d.UseNumber()
	d.Decode(&v)
	return jsonForm(v)
}

func jsonForm(v any) form {
	switch v := v.(type) {
	case json.Number: // JSON has one kind of number: 1.0 is 1
		number, _ := normalDecimal(string(v))
		return symbol(number)
	case []any:
		l := make(list, len(v))
		for i := range v {
			l[i] = jsonForm(v[i])
		}
		return l
	case map[string]any:
		var d dict
		for name, value := range v { // canonical sorts them
			d = append(d, name, jsonForm(value))
		}
		return d
	}
	return v
}
