// Package bug selects a planted bug by the environment variable BUG.
package bug

import (
	"os"
	"path"
)

var name = os.Getenv("BUG")

// On reports whether bug, given as package/bug-name, is selected, with or without its package.
func On(bug string) bool { return name != "" && (name == bug || name == path.Base(bug)) }
