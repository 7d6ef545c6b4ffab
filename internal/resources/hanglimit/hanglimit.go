// Package hanglimit is about the limits in real or CPU time after which a step is given up as a hang.
//
// Such a limit cannot tell an endless loop from code that a faster machine would have finished. So a run that reaches
// one is reported like a failure, with its stack and its plan, but its verdict is ERROR.
package hanglimit

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"time"
)

// Env names the variable that raises all limits.
const Env = "SIM_HANG"

// Remedy is what to do about a step that has reached its limit.
const Remedy = "look for a loop or a wait that never ends; if the code is only slow, raise the limit, for example with " + Env + "=5m"

// Property is violated by a step that does not end.
const Property = "hang"

// The detail of a hang has one of these phrases, followed by the limit, if a clock of the real machine has decided it.
const (
	Computed   = "it has computed for "
	NoProgress = "no progress for "
)

// Reached reports whether a violation says only that a limit was reached. It takes what stored reports have too.
func Reached(property, detail string) bool {
	return property == Property && (strings.Contains(detail, Computed) || strings.Contains(detail, NoProgress))
}

var least = sync.OnceValues(func() (time.Duration, error) { return parse(os.Getenv(Env)) })

func parse(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%s is %q; want a positive duration, such as 5m", Env, text)
	}
	return d, nil
}

// Check returns an error if the variable has a wrong value.
func Check() error {
	_, err := least()
	return err
}

// Raised is a limit as the variable has raised it. Zero and negative limits stay.
func Raised(limit time.Duration) time.Duration {
	if limit <= 0 {
		return limit
	}
	d, _ := least() // Check reports it
	return max(limit, d)
}
