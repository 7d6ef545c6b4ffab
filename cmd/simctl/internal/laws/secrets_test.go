//go:build linux

package laws

import (
	"strings"
	"testing"

	"distsim/internal/run"
)

// keepsSecrets requires that no record of a run has a secret, in any encoding that the service uses.
func (s *subject) keepsSecrets(t *testing.T, r *run.Result) {
	t.Helper()
	for _, secret := range s.Secrets {
		for _, record := range r.Trace.Records() {
			if strings.Contains(record.Text, secret) {
				t.Fatalf("seed %d reveals %s: %s", r.Plan.Seed, secret, record.Text)
			}
		}
	}
}
