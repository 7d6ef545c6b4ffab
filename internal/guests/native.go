package guests

import "slices"

// Native reports whether one of the machine's builds is a native program. The machine may be nil.
func (m *Machine) Native() bool {
	return m != nil && slices.ContainsFunc(m.Programs, func(p Program) bool { return p.Native })
}

// A Parent is a Node whose program may have started other processes.
type Parent interface {
	Children() int
	KillChild(Kill)
}

// A Kill sends SIGKILL to one process beside the first.
type Kill struct {
	Title string             // a part of its command line
	Pick  int64              // chooses among those that match
	Done  func(title string) // is not called if none does
}

// ImageFile begins the name under which Machine.Files has the image of a program.
const ImageFile = "the image of "

// ProcessorFile is the name under which the files of a run have Machine.Processor. That ends with FixedCPUID if
// programs saw the same cpuid as on other such machines.
const (
	ProcessorFile = "the processor"
	FixedCPUID    = ", with a fixed cpuid"
)

// NativeMark ends the build of a run with native programs.
const NativeMark = "-native"

// StayInForeground is the advice for a native server that has exited with status 0.
const StayInForeground = "a node ends with its first process, so a server must stay in the foreground"

// ContainerFile begins the name under which a plan has the digest of a container image.
const ContainerFile = "the container image "

// SharedVolumeProperty ends a run in which a node has looked for what another has written to its copy of a volume.
// The runner makes that violation an inconclusive result.
const SharedVolumeProperty = "shared-volume"
