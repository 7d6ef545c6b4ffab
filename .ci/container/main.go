// Container prints the configuration with which runc runs a command under Docker's default seccomp profile, as an
// unknown user without capabilities or new privileges. The root is the folder "root" of the bundle, read-only, with
// this machine's /usr but no /usr/local. The bundle's folder "project" is the working directory, and only it and
// /tmp are writable.
package main

import (
	"encoding/json"
	"flag"
	"log"
	"os"

	"github.com/moby/profiles/seccomp"
	"github.com/opencontainers/runtime-spec/specs-go"
)

const user = 54321

func main() {
	unrestricted := flag.Bool("unrestricted", false, "run as root, without the profile and the limit on CPU time")
	flag.Parse()
	quota, period := int64(150_000), uint64(100_000)
	spec := &specs.Spec{
		Version: "1.0.2",
		Root:    &specs.Root{Path: "root", Readonly: true},
		Process: &specs.Process{
			Args:            flag.Args(),
			Cwd:             "/project",
			Env:             []string{"PATH=/usr/bin:/bin", "HOME=/"},
			User:            specs.User{UID: user, GID: user},
			Capabilities:    &specs.LinuxCapabilities{},
			NoNewPrivileges: true,
		},
		Mounts: []specs.Mount{
			{Destination: "/proc", Type: "proc", Source: "proc", Options: []string{"nosuid", "noexec", "nodev"}},
			{Destination: "/sys", Type: "sysfs", Source: "sysfs", Options: []string{"nosuid", "noexec", "nodev", "ro"}},
			{Destination: "/sys/fs/cgroup", Type: "cgroup", Source: "cgroup", Options: []string{"nosuid", "noexec", "nodev", "ro"}},
			tmpfs("/dev", "mode=755", "size=64m"),
			tmpfs("/dev/shm", "mode=1777", "size=64m", "noexec"),
			tmpfs("/tmp", "mode=1777", "noexec"),
			{Destination: "/usr", Type: "bind", Source: "/usr", Options: []string{"bind", "ro"}},
			tmpfs("/usr/local", "ro"),
			{Destination: "/project", Type: "bind", Source: "project", Options: []string{"bind"}},
		},
		Linux: &specs.Linux{
			Namespaces: []specs.LinuxNamespace{
				{Type: specs.PIDNamespace}, {Type: specs.NetworkNamespace}, {Type: specs.IPCNamespace}, {Type: specs.UTSNamespace}, {Type: specs.MountNamespace},
			},
			Resources:     &specs.LinuxResources{CPU: &specs.LinuxCPU{Quota: &quota, Period: &period}},
			ReadonlyPaths: []string{"/proc/sys"},
		},
	}
	var err error
	if spec.Linux.Seccomp, err = seccomp.GetDefaultProfile(spec); err != nil {
		log.Fatal(err)
	}
	if *unrestricted {
		spec.Process.User, spec.Linux.Seccomp, spec.Linux.Resources = specs.User{}, nil, nil
	}
	if err := json.NewEncoder(os.Stdout).Encode(spec); err != nil {
		log.Fatal(err)
	}
}

func tmpfs(folder string, options ...string) specs.Mount {
	return specs.Mount{Destination: folder, Type: "tmpfs", Source: "tmpfs", Options: append(options, "nosuid")}
}
