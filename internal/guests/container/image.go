package container

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests/rootfs"
)

// Platform is that of all images that can run.
const Platform = "linux/amd64"

// An Image is an unpacked container image, with the settings that its program starts with.
type Image struct {
	Name string
	ID   string // the digest of its configuration, which unlike that of a manifest does not depend on its source
	Tree rootfs.Tree

	Entrypoint, Command []string
	Env                 []string
	Dir                 string // clean and absolute
	User                rootfs.User
	Volumes             []string // clean and absolute, without symbolic links
	StopSignal          int      // 0: SIGTERM
	Health              Health

	Init bool // an init process has the id 1, as with docker run --init
}

// Health is a HEALTHCHECK. Zero values stand for the defaults.
type Health struct {
	Command                        []string // nil: there is none
	Interval, Timeout, StartPeriod time.Duration
	Retries                        int
}

// Over fills the settings that a service leaves out with those of its image.
func (h Health) Over(image Health) Health {
	if h.Command == nil {
		h.Command = image.Command
	}
	h.Interval = cmp.Or(h.Interval, image.Interval)
	h.Timeout = cmp.Or(h.Timeout, image.Timeout)
	h.StartPeriod = cmp.Or(h.StartPeriod, image.StartPeriod)
	h.Retries = cmp.Or(h.Retries, image.Retries)
	return h
}

// MaxWait limits a grace period, and the wait for a health check.
const MaxWait = time.Hour

// Patience is when Docker gives up at the latest: after so many failures in a row that follow the start period.
func (h Health) Patience() time.Duration {
	const defaultDuration, defaultRetries, mostRetries = 30 * time.Second, 3, 1 << 20
	retries := min(cmp.Or(h.Retries, defaultRetries), mostRetries)
	try := min(cmp.Or(h.Interval, defaultDuration), MaxWait) + min(cmp.Or(h.Timeout, defaultDuration), MaxWait)
	return min(min(h.StartPeriod, MaxWait)+time.Duration(retries)*try, MaxWait)
}

// HealthCommand makes a command of a test such as [CMD-SHELL, "curl -f localhost"]. It is nil for any other form.
func HealthCommand(test []string) []string {
	switch {
	case len(test) < 2:
		return nil
	case test[0] == "CMD":
		return test[1:]
	case test[0] == "CMD-SHELL":
		return append([]string{"/bin/sh", "-c"}, test[1:]...)
	}
	return nil
}

// Locate resolves a path through the symbolic links of the image, as Docker does for the target of a mount. A path that
// cannot be resolved stays as it is, and so does any path for a nil Image.
func (i *Image) Locate(name string) string {
	if i == nil {
		return name
	}
	resolved, _, err := i.Tree.Resolve(name)
	if err != nil {
		return name
	}
	return resolved
}

// Environment adds the variables of the image that are not set, and the user's HOME.
func (i *Image) Environment(env []string) []string {
	env = slices.Clone(env)
	for _, v := range append(slices.Clone(i.Env), "HOME="+i.User.Home) {
		name, _, _ := strings.Cut(v, "=")
		if !slices.ContainsFunc(env, func(set string) bool { return strings.HasPrefix(set, name+"=") }) {
			env = append(env, v)
		}
	}
	return env
}

// A Volume is a folder of a node that outlives its container.
type Volume struct {
	Target string // clean and absolute, without symbolic links
	Name   string // by which other nodes have it too; "": none has

	// It starts with the folder Source of an image; From is nil if it starts empty.
	From   *Image
	Source rootfs.Entry
}

// VolumeAt is a volume that starts with what the image has there. The Image may be nil.
func (i *Image) VolumeAt(target string) Volume {
	v := Volume{Target: i.Locate(target)}
	if i == nil {
		return v
	}
	if _, e, _ := i.Tree.Resolve(v.Target); e.Is(rootfs.Directory) { // after an error it is none
		v.From, v.Source = i, e
	}
	return v
}

// MayMount reports whether a clean absolute path can be a mount point. A node has its own /, /dev, /proc and /sys.
func MayMount(target string) bool {
	top, _, _ := strings.Cut(target[1:], "/")
	return !slices.Contains([]string{"", "dev", "proc", "sys"}, top)
}
