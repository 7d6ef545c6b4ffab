//go:build !js

package cli

import (
	"os/signal"
	"syscall"

	"distsim/scenarios"
)

// answerBrowser is only called in WebAssembly: see platform_js.go.
func answerBrowser([]*scenarios.Scenario) int { return exitBadInput }

// ignoreClosedPipes makes a closed pipe an error of Write; see results.
func ignoreClosedPipes() { signal.Ignore(syscall.SIGPIPE) }
