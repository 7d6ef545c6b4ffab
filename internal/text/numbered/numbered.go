// Package numbered finds another name for a file whose name is taken.
package numbered

import (
	"fmt"
	"path/filepath"
	"strings"
)

// First is the first of NAME.EXT, NAME.2.EXT, NAME.3.EXT and so on that is free.
func First(file string, isFree func(file string) bool) string {
	ext := filepath.Ext(file)
	name := strings.TrimSuffix(file, ext)
	for n := 2; !isFree(file); n++ {
		file = fmt.Sprint(name, ".", n, ext)
	}
	return file
}
