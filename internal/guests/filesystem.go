package guests

import (
	"fmt"
	"slices"
)

// A FileSystem is a set of rules for what a power loss leaves of a guest's files.
type FileSystem uint8

const (
	Unnamed FileSystem = iota // the names of ext4, without its care for data
	Ext4
	XFS
	POSIX
)

var fileSystemNames = [...]string{Ext4: "ext4", XFS: "xfs", POSIX: "posix"}

func (f FileSystem) String() string { return fileSystemNames[f] }

// ParseFileSystem takes "" for Unnamed.
func ParseFileSystem(name string) (FileSystem, error) {
	i := slices.Index(fileSystemNames[:], name)
	if i < 0 {
		return Unnamed, fmt.Errorf("%.40q is no file system; want ext4, xfs or posix", name)
	}
	return FileSystem(i), nil
}
