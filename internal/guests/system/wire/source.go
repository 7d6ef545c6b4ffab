package wire

import (
	"slices"

	"distsim/internal/self"
)

// IsStandard reports whether an import path is that of a package of the standard library. With -trimpath nothing but a
// list tells those from the packages of a module whose path has no dot.
func IsStandard(importPath string) bool {
	for i := range len(importPath) {
		if importPath[i] == '/' && isPrivate(importPath[:i]) {
			importPath = importPath[:i]
			break
		}
	}
	_, found := slices.BinarySearch(standard, importPath)
	return found
}

// isPrivate reports whether the list of standard packages leaves out those below a folder.
func isPrivate(folder string) bool {
	const internal = "/internal"
	return folder == "vendor" || folder == "internal" || folder[max(len(folder)-len(internal), 0):] == internal
}

// isStandardFolder reports whether a folder is at the top of a guest's standard library.
func isStandardFolder(name string) bool {
	i, found := slices.BinarySearch(standard, name)
	return found || i < len(standard) && continues(standard[i], name) && standard[i][len(name)] == '/' || name == "0distsim"
}

// continues reports whether a text is a prefix and more.
func continues(text, prefix string) bool {
	return len(text) > len(prefix) && text[:len(prefix)] == prefix
}

// OfProgram reports whether a frame is neither in the standard library nor in distsim's own packages.
func OfProgram(function, file string) bool {
	slash := slices.Index([]byte(file), '/')
	if slash < 0 || isStandardFolder(file[:slash]) { // the first is generated code
		return false
	}
	in := func(folder string) bool { return continues(function, folder) }
	const test = "_test.go"
	return !in(self.Prefix) || in(self.Prefix+"adapters/") || in(self.Prefix+"testdata/") || file[max(len(file)-len(test), 0):] == test
}
