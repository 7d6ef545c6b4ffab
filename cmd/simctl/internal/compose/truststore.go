package compose

import (
	_ "embed"
	"maps"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/container"
	"distsim/internal/semantics"
)

// unusedRoot is a certificate whose key was discarded. It makes a valid trust store that is the same on every machine.
// Public authorities are not needed, since no host outside the project exists.
//
//go:embed truststore.pem
var unusedRoot string

// addTrustStore gives a probe or a client without an image the file that TLS libraries expect, unless it mounts its own.
func addTrustStore(s *project.Service, settings *container.Settings) {
	const file = "/etc/ssl/certs/ca-certificates.crt"
	covers := func(target string) bool { return strings.HasPrefix(file+"/", target+"/") }
	isBound := slices.ContainsFunc(s.Binds, func(b project.Bind) bool { return covers(b.Target) })
	others := slices.Concat(s.Volumes, s.Memory, slices.Collect(maps.Keys(s.Files)))
	if s.RunsOnHost() && !isBound && !slices.ContainsFunc(others, covers) {
		settings.AddFile(semantics.TrustStore, file, unusedRoot)
	}
}
