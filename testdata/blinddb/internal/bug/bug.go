// Package bug selects the planted bug.
package bug

import "os"

var name = os.Getenv("BUG")

// On reports whether the environment variable BUG names this bug.
func On(bug string) bool { return name == bug }

// Env is the environment that passes the selection on to a guest.
func Env() []string { return []string{"BUG=" + name} }
