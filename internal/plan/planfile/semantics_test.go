package planfile

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
)

func TestRuleQuotaComment(t *testing.T) {
	const comment = " # each of these clients is ended after so many operations\n"
	semanticstest.Sides(t, semantics.QuotaComment, "\n", comment, func(version int) string {
		data, err := Encode(faults.Plan{Version: faults.Version, Semantics: version, Scenario: "raft", Quotas: []faults.Quota{{Client: 1, Ops: 3}}})
		if err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(string(data), "workload: {c1: 3}")
		return rest
	})
}
