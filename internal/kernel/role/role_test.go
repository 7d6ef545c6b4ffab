package role_test

import (
	"testing"

	"distsim/internal/kernel/role"
)

func TestOf(t *testing.T) {
	for name, want := range map[string]role.Kind{
		"leader": role.Leader, "master": role.Leader, "Primary": role.Leader,
		"candidate": role.Candidate, "pre-candidate": role.PreCandidate,
		"replica": role.Follower, "standby": role.Standby, "owner": role.Holder,
		"head": role.Custom, "ex-leader": role.Custom, "": role.Custom,
	} {
		if got := role.Of(name); got != want {
			t.Errorf("Of(%q) = %d, want %d", name, got, want)
		}
	}
}
