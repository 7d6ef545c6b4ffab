package story

import "testing"

// A property of a protocol that this project does not know promises nothing that it could tell.
func TestPromise(t *testing.T) {
	for property, known := range map[string]bool{
		"linearizable": true, "raft.log-matching": true, "g1/raft.log-matching": true,
		"unique": false, "shop.unique": false, "shop.linearizable": false, "": false,
	} {
		if got := Promise(property); (got != "") != known {
			t.Errorf("%q promises %q", property, got)
		}
	}
}
