package subject

import (
	"errors"
	"io"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// A browser cannot start programs, so it opens no Compose project.

func (*Env) isCompose(string) bool           { return false }
func (*Env) compose(*Plan) (*Subject, error) { return nil, errors.ErrUnsupported }

// OpenStored is never called in a browser.
func (*Env) OpenStored(scenarios.Values) (*Subject, error) { return nil, errors.ErrUnsupported }

// HuntParams is never called in a browser.
func (*Plan) HuntParams(scenarios.Values) (scenarios.Values, bool) { return nil, false }

// OfHunt is never called in a browser.
func (*Env) OfHunt(*engine.Hunt) (*Subject, error) { return nil, errors.ErrUnsupported }

// ReadSavedPlan is never called in a browser.
func (*Subject) ReadSavedPlan(string) (*Plan, error) { return nil, errors.ErrUnsupported }

// ExportImages needs a Compose project.
func (*Subject) ExportImages(io.Writer) error { return errors.ErrUnsupported }

// PlanFolder is never called in a browser.
func (*Subject) PlanFolder() (string, error) { return "", errors.ErrUnsupported }
