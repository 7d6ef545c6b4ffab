package compose

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/child"
	"distsim/sim/guest/servers"
)

// Installed returns the major version of the server that stands for project.Postgres or project.Redis without a tag.
func Installed(image string) (major int, err error) {
	_, version, err := firstInstalled(image)
	return version.Major(), err
}

func firstInstalled(image string) (executable string, version project.Version, err error) {
	server, debian := servers.Redis(), "redis-server"
	if image == project.Postgres {
		server, debian = servers.Postgres(""), "postgresql"
	}
	executable = server.Program.Internals().Executable()
	if !filepath.IsAbs(executable) {
		return "", "", fmt.Errorf("no image is pulled, and %s is not installed; run apt-get install %s, or put it in PATH", executable, debian)
	}
	version, err = versionOf(executable)
	return executable, version, err
}

func versionOf(executable string) (project.Version, error) {
	out, err := child.Command(context.Background(), "", executable, "--version").Output()
	version := regexp.MustCompile(`(?:v=|PostgreSQL\) )(\d+(?:\.\d+)*)`).FindSubmatch(out)
	if err != nil || version == nil {
		return "", fmt.Errorf("%s --version prints no version, but %.80q", executable, out)
	}
	return project.Version(version[1]), nil
}

// executableOf returns the first server in PATH that has the version in a service's tag, or else its major version.
func executableOf(s *project.Service) (string, error) {
	first, version, err := firstInstalled(s.Image)
	if err != nil {
		return "", &project.Refusal{Service: s.Name, Key: "image", Why: err.Error()}
	}
	if s.Version.Includes(version) {
		return first, nil
	}
	sameMajor := ""
	if s.Version.Major() == version.Major() {
		sameMajor = first
	}
	for _, folder := range filepath.SplitList(os.Getenv("PATH")) {
		if !filepath.IsAbs(folder) {
			continue
		}
		other := filepath.Join(folder, filepath.Base(first))
		its, err := versionOf(other)
		switch {
		case err != nil:
		case s.Version.Includes(its):
			return other, nil
		case s.Version.Major() == its.Major():
			sameMajor = cmp.Or(sameMajor, other)
		}
	}
	if sameMajor == "" {
		return "", &project.Refusal{Service: s.Name, Key: "image", Add: fmt.Sprintf("image: %s:%d", s.Image, version.Major()),
			Why: fmt.Sprintf("it is version %d, but the installed server runs, which is version %d; put version %[1]d in PATH, or accept the other", s.Version.Major(), version.Major())}
	}
	return sameMajor, nil
}
