package bootcache

// An Input is something that a run has learned about a real path.
type Input struct {
	Aspect Aspect
	Path   string
}

// An Aspect is what an Input is about.
type Aspect byte

// The aspects.
const (
	Type    Aspect = iota + 1 // whether the path exists, as what, and where a symbolic link leads
	Content                   // the bytes and the attributes of a file
	Listing                   // the names in a directory
)

// A Fingerprint changes when its Input does. Its highest bit is always set.
type Fingerprint uint64

// Unstable is the fingerprint of an input whose changes could go unnoticed. No result that depends on it is saved.
const Unstable = ^Fingerprint(0)

// Inputs are those of some runs.
type Inputs map[Input]Fingerprint

// Add enters an input. One that has changed since it was first entered is Unstable.
func (all Inputs) Add(in Input, seen Fingerprint) {
	if earlier, known := all[in]; known && earlier != seen {
		seen = Unstable
	}
	all[in] = seen
}
