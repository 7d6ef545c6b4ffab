package lesson

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"distsim/internal/text/textfile"
)

// stateVersion is that of the files that this build writes. Version 1 has no answers.
const stateVersion = 2

// State is what a student has done, by lesson.
type State struct {
	Version int               `json:"version"`
	Lessons map[string]Result `json:"lessons"`
}

// ReadState reads a file that Encode wrote; of an empty one nothing is done.
func ReadState(data []byte) (*State, error) {
	s := &State{Version: stateVersion, Lessons: map[string]Result{}}
	data, err := textfile.Decode(data)
	if err != nil {
		return nil, fmt.Errorf("not a lesson progress file, or damaged: %w", err)
	}
	if len(data) == 0 {
		return s, nil
	}
	var head struct{ Version int }
	if err := json.Unmarshal(data, &head); err != nil {
		return nil, fmt.Errorf("not a lesson progress file, or damaged: %w; name another file", err)
	}
	switch {
	case head.Version > stateVersion:
		return nil, fmt.Errorf("version %d was written by a newer simctl; this one reads version %d", head.Version, stateVersion)
	case head.Version < 1:
		return nil, errors.New("not a lesson progress file: there is no version; name another file")
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err := d.Decode(s); err != nil {
		return nil, fmt.Errorf("damaged: %w; name another file", err)
	}
	for name, r := range s.Lessons {
		if r.Questions < 0 || r.Right < 0 || r.Right > r.Questions {
			return nil, fmt.Errorf("damaged: %d of %d answers of lesson %q are right; name another file", r.Right, r.Questions, name)
		}
	}
	s.Version = stateVersion
	if s.Lessons == nil {
		s.Lessons = map[string]Result{}
	}
	return s, nil
}

// Encode writes the state as JSON.
func (s *State) Encode() ([]byte, error) {
	data, err := json.MarshalIndent(s, "", "  ")
	return append(data, '\n'), err
}

// Enter keeps how far the student came. A lesson that was done keeps its result, unless it now has other questions.
func (s *State) Enter(name string, r Result) {
	old := s.Lessons[name]
	if old.Done && (!r.Done || r.Questions == old.Questions) {
		return
	}
	if !old.Done && r.Answers == "" {
		r.Answers = old.Answers // a terminal continues what a browser began
	}
	s.Lessons[name] = r
}
