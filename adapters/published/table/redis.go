package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	"distsim/internal/child"
)

// redisIsOlder reports whether the Redis in PATH is older than a version such as "7.2".
func redisIsOlder(ctx context.Context, minimum string) (bool, error) {
	banner, err := child.Command(ctx, "", "redis-server", "--version").Text("redis-server")
	if err != nil {
		return false, err
	}
	return olderThan(banner, minimum)
}

var redisVersion = regexp.MustCompile(`\bv=(\S+)`)

// olderThan compares the output of redis-server --version with a version.
func olderThan(banner, minimum string) (bool, error) {
	match := redisVersion.FindStringSubmatch(banner)
	if match == nil {
		return false, fmt.Errorf("redis-server --version prints no version: %q", banner)
	}
	have, err := majorAndMinor(match[1])
	if err != nil {
		return false, err
	}
	want, err := majorAndMinor(minimum)
	if err != nil {
		return false, err
	}
	return slices.Compare(have, want) < 0, nil
}

func majorAndMinor(version string) ([]int, error) {
	var major, minor int
	if _, err := fmt.Sscanf(version, "%d.%d", &major, &minor); err != nil {
		return nil, fmt.Errorf("%q is no version of Redis, such as 7.2", version)
	}
	return []int{major, minor}, nil
}
