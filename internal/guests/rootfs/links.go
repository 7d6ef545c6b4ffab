package rootfs

import (
	"errors"
	"path"
	"strings"
)

// maxLinks is how many symbolic links Linux follows in one path.
const maxLinks = 40

var errCircle = errors.New("it has too many levels of symbolic links")

// follow walks a path as a process with that root would, and returns the names that lead to its end. lookup returns a child
// of a directory, and its target if it is a symbolic link.
func follow[N any](root N, name string, lookup func(dir N, name string) (child N, target string, err error)) (names []string, last N, err error) {
	trail := []N{root}
	for links := 0; name != ""; {
		var first string
		first, name, _ = strings.Cut(name, "/")
		if first == "" || first == "." {
			continue
		}
		if first == ".." {
			names = names[:max(len(names)-1, 0)]
			trail = trail[:len(names)+1]
			continue
		}
		child, target, err := lookup(trail[len(names)], first)
		switch {
		case err != nil:
			return nil, last, err
		case target == "":
			names, trail = append(names, first), append(trail, child)
			continue
		case links == maxLinks:
			return nil, last, errCircle
		case path.IsAbs(target):
			names, trail = nil, trail[:1]
		}
		links++
		name = target + "/" + name
	}
	return names, trail[len(names)], nil
}
