//go:build !js

package site

import (
	"context"
	"net"

	"distsim/cmd/simctl/internal/loopback"
)

// Serve answers with the files of a compiled site until the context ends.
func Serve(ctx context.Context, on net.Listener, files []File) error {
	byName := map[string][]byte{}
	for _, f := range files {
		byName[f.Name] = f.Data
	}
	return loopback.Serve(ctx, on, byName, nil)
}
