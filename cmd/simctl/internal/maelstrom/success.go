package maelstrom

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// Maelstrom wants one success of each type of request. A correct program can lack it by bad luck: no random cas
// matches, or a fault covers the few tries. A search over seeds would find that luck, so such a type is tried again.

const succeedsProperty = "each-operation-succeeds"

// manyTries are too many to fail by bad luck, unless there are faults or they depend on a value.
const manyTries = 50

// A failing type of request has never succeeded.
type failing struct {
	first       *history.Op
	malformed   *history.Op // the first with a malformed response
	tries       int
	conditional bool // some try was refused because of a key's value
}

func failingTypes(h []history.Op) (all []*failing) {
	byType, succeeded := map[string]*failing{}, map[string]bool{}
	for i := range h {
		t := requestOf(&h[i]).Type
		if byType[t] == nil {
			byType[t] = &failing{first: &h[i]}
			all = append(all, byType[t])
		}
		f := byType[t]
		f.tries, succeeded[t] = f.tries+1, succeeded[t] || h[i].Outcome == history.OK
		if f.malformed == nil && strings.HasPrefix(h[i].Note, new(malformedResponse).Error()) {
			f.malformed = &h[i]
		}
		f.conditional = f.conditional || h[i].Outcome == history.Failed && (hasCode(&h[i], keyDoesNotExist) || hasCode(&h[i], preconditionFailed))
	}
	return slices.DeleteFunc(all, func(f *failing) bool { return succeeded[requestOf(f.first).Type] })
}

func hasCode(op *history.Op, code int64) bool {
	return strings.HasPrefix(op.Note, (&rpcError{code: code}).Error())
}

// retry sends the first request of each failing type to one node after the other, once all faults and operations have
// ended. These requests are not in the history, so no other check sees them.
func (c *client) retry() {
	k := c.cluster
	if _, isEcho := k.workload.(echo); isEcho { // every echo must succeed
		return
	}
	for _, f := range failingTypes(k.world.History()) {
		r := requestOf(f.first)
		if r.Final && r.Type == "poll" || f.tries >= manyTries && !f.conditional && len(k.nemeses) == 0 {
			continue
		}
		c.sleepUntil(k.end() + recovery)
		c.op = f.first.ID
		for i := 0; i < k.nodes && !k.retried[r.Type]; i++ {
			r.Node = sim.Server(i + 1).String()
			if _, isKV := k.workload.(*linKV); isKV && !r.is("write") {
				_, _ = k.workload.perform(c, request{Type: "write", Node: r.Node, Key: r.Key, Value: r.From}) // if it fails, r may too
			}
			_, err := k.workload.perform(c, r)
			k.retried[r.Type] = err == nil
		}
	}
}

// eachSucceeds requires one success of each type of request. To Maelstrom a listing of offsets is part of an assign,
// and the last assign needs none, so for listings the check is an extra one.
func (c *cluster) eachSucceeds(h []history.Op) (required checker.Result, extras []checker.Result) {
	required = holds(succeedsProperty)
	for _, f := range failingTypes(h) {
		t := requestOf(f.first).Type
		succeeded, retried := c.retried[t]
		detail := fmt.Sprintf("no %s succeeded in %s", t, english.Count(f.tries, "try", "tries"))
		if retried {
			detail += ", nor when it was tried again at the end"
		}
		if f.malformed == nil || f.malformed == f.first {
			detail += "; the first got " + why(f.first)
		} else {
			detail += "; one got " + why(f.malformed)
		}
		switch {
		case succeeded:
		case t == "list_committed_offsets":
			extras = append(extras, violated(extra+succeedsProperty, detail, f.first))
		case required.Verdict == checker.Holds:
			required = violated(succeedsProperty, detail, f.first)
		}
	}
	return required, extras
}
