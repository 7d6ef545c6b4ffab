package oci

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
)

// Overrides replace the settings of an image, as the options of docker run do.
type Overrides struct {
	Entrypoint []string // nil: the image's. Any other also drops its command
	Command    []string // nil: the image's
	Dir, User  string   // "": the image's
	Groups     []string // further ones
	Init       bool
}

// A SettingError is about a setting with which an image cannot run.
type SettingError struct {
	Key string // as in a Compose file
	Why string
}

func (e SettingError) Error() string { return e.Why }

// With returns the image as a node runs it. The error is a SettingError.
func (i *Image) With(o Overrides) (*container.Image, error) {
	c := i.Config
	image := &container.Image{
		Name: i.Name, ID: i.ID, Tree: i.tree, Init: o.Init,
		Entrypoint: c.Entrypoint, Command: c.Cmd, StopSignal: guests.ParseSignal(c.StopSignal),
	}
	if o.Entrypoint != nil {
		image.Entrypoint, image.Command = o.Entrypoint, nil
	}
	if slices.Equal(image.Entrypoint, []string{""}) { // as in Docker
		image.Entrypoint = nil
	}
	if o.Command != nil {
		image.Command = o.Command
	}
	image.Env = variablesOf(c.Env)
	image.Dir = image.Locate(path.Join("/", cmp.Or(o.Dir, c.WorkingDir)))
	for _, target := range slices.Sorted(maps.Keys(c.Volumes)) {
		target = image.Locate(path.Join("/", target))
		if container.MayMount(target) {
			image.Volumes = append(image.Volumes, target)
		}
	}
	if h := c.Healthcheck; h != nil {
		image.Health = container.Health{
			Command:  container.HealthCommand(h.Test),
			Interval: max(h.Interval, 0), Timeout: max(h.Timeout, 0), StartPeriod: max(h.StartPeriod, 0), Retries: max(h.Retries, 0),
		}
	}
	var err error
	if image.User, err = i.tree.User(cmp.Or(o.User, c.User), o.Groups); err != nil {
		return nil, SettingError{"user", err.Error()}
	}
	if texts := slices.Concat(image.Entrypoint, image.Command, image.Env, image.Health.Command); strings.Contains(strings.Join(texts, ""), "\x00") {
		return nil, SettingError{"image", fmt.Sprintf("%s has a NUL byte in its command or its variables", i.Name)}
	}
	return image, nil
}

// variablesOf leaves out what is not NAME=VALUE. Of equal names the last counts.
func variablesOf(env []string) (valid []string) {
	seen := map[string]bool{}
	for _, v := range slices.Backward(env) {
		if name, _, ok := strings.Cut(v, "="); ok && name != "" && !seen[name] {
			seen[name] = true
			valid = append(valid, v)
		}
	}
	slices.Reverse(valid)
	return valid
}
