// Package engine is the simulator behind the site. Compiled to WebAssembly it lives in a worker of
// the browser, and answers requests in JSON: src/engine.ts is the other end. Under simctl serve it runs
// natively, in a child process of the server.
//
// Each request names all that its answer depends on. The engine only keeps caches, so the page can end
// it in the middle of a run and start another.
//
// Contents: engine.go requests · runs.go runs and their changes · lessons.go questions and exhibits ·
// hands.go moves and challenges · worker_js.go the worker.
package engine

import (
	"encoding/json"
	"fmt"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/cmd/simctl/internal/lesson"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/explain/outline"
	"distsim/scenarios"
)

// narrowest is how many characters a line of an outline has at least.
const narrowest = 40

// Engine answers one request at a time.
type Engine struct {
	Scenarios []*scenarios.Scenario
	Progress  func(done, of int) // of many runs; may be nil

	// Follow, if set, makes the branch of a path, in place of Scenarios. The parent is the branch of the path
	// without its last change, or nil if it has no changes.
	Follow func(p whatif.Path, parent *whatif.Branch) (*whatif.Branch, error)

	recent   []*whatif.Branch // the latest last
	attempts map[string]challenge.Progress
	lesson   *lesson.Lesson
	session  *lesson.Session
}

// request has the arguments of all operations.
type request struct {
	Op        string       `json:"op"`
	Path      whatif.Path  `json:"path"`      // run, name, why, examples, attempt
	Beside    *whatif.Path `json:"beside"`    // run: the one to compare it with
	Record    uint64       `json:"record"`    // name
	Property  string       `json:"property"`  // why
	Width     int          `json:"width"`     // why: of a line, in characters
	File      string       `json:"file"`      // item: the name of the lesson
	Text      string       `json:"text"`      // item: the lesson; state: a file of progress
	Challenge string       `json:"challenge"` // attempt
	Item      int          `json:"item"`
}

// Answer is {"value": …} or {"error": "…"}.
func (e *Engine) Answer(message []byte) []byte {
	value, err := e.dispatch(message)
	var reply []byte
	if err == nil {
		reply, err = json.Marshal(map[string]any{"value": value})
	}
	if err != nil {
		reply, _ = json.Marshal(map[string]string{"error": err.Error()}) // strings always encode
	}
	return reply
}

func (e *Engine) dispatch(message []byte) (any, error) {
	var r request
	if err := json.Unmarshal(message, &r); err != nil {
		return nil, err
	}
	switch r.Op {
	case "run":
		return e.run(r.Path, r.Beside)
	case "examples":
		return e.examples(r.Path)
	case "attempt":
		return e.attempt(r.Challenge, r.Path)
	case "name":
		return e.name(r.Path, r.Record)
	case "why":
		b, err := e.branch(r.Path)
		if err != nil {
			return nil, err
		}
		return b.Outline(r.Property, min(max(r.Width, narrowest), outline.Width))
	case "item":
		return e.item(r.File, r.Text, r.Item)
	case "state":
		return lesson.ReadState([]byte(r.Text))
	}
	return nil, fmt.Errorf("this simulator does not know %q; rebuild the site", r.Op)
}
