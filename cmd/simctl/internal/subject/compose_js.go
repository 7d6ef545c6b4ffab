package subject

import (
	"errors"

	"distsim/scenarios"
)

// A browser cannot start programs, so it opens no Compose project.

func (*Env) isCompose(string) bool           { return false }
func (*Env) compose(*Plan) (*Subject, error) { return nil, errors.ErrUnsupported }

// OpenStored is never called in a browser.
func (*Env) OpenStored(scenarios.Values) (*Subject, error) { return nil, errors.ErrUnsupported }

// WithoutFaults is never called in a browser.
func (*Subject) WithoutFaults() *scenarios.Scenario { return nil }

// TestArgs is never called in a browser.
func (*Subject) TestArgs() []string { return nil }

// NamesProject is never called in a browser.
func NamesProject(string) bool { return false }

// Reword changes nothing in a browser.
func (*Env) Reword(text string) string { return text }
