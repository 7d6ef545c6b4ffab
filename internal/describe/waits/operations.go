package waits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// fromClient begins with the operations of a client that keep failing, or with its oldest open one.
func (c *chain) fromClient(id sim.NodeID, how step) {
	open, failed := c.operationsOf(id)
	several := "%v's last %d operations have failed, since %s"
	if open != nil {
		several = "%v's last %d finished operations have failed, since %s"
	}
	if len(failed) == 0 {
		failed, several = c.failuresOfOneKind(id), "%v's last %d operations of one kind have failed, since %s"
	}
	brief := len(failed) < leastRetries || failed[len(failed)-1].At > c.old
	if alike := c.failuresAlike(id); brief && len(alike) > len(failed) {
		failed, several = alike, "%v has had operations fail alike %d times since %s, between others that succeed"
	}
	s := c.state(id)
	switch {
	case s != nil && open != nil && open.At <= c.old:
		c.fromOperation(open, s, how)
	case len(failed) > 0 && (s != nil || failed[0].At > c.old):
		c.fromFailures(failed, several, how)
	case s != nil && len(s.Threads) > 0:
		since := c.historyOf(id).boot.At
		if operations := c.historyOf(id).operations; len(operations) > 0 {
			since = operations[len(operations)-1].At
		}
		c.work = nil
		c.throughThread(id, &s.Threads[0], id.String(), since, how)
	}
}

// fromLastClient is for a violation that names only servers, as one of progress does, whose probe is the last client.
func (c *chain) fromLastClient() {
	for _, s := range slices.Backward(c.final.Nodes) {
		if id := sim.NodeID(s.ID); id.IsClient() {
			if open, failed := c.operationsOf(id); open != nil && open.At <= c.old || len(failed) > 0 {
				c.fromClient(id, by(evidence.Probe))
				return
			}
		}
	}
}

// operationsOf returns the beginning of a client's oldest open operation, and the ends of those that have failed since
// its last success, the latest first.
func (c *chain) operationsOf(id sim.NodeID) (open *sim.Record, failed []*sim.Record) {
	h, ended, succeeded := c.historyOf(id), map[uint64]bool{}, false
	for _, r := range slices.Backward(h.operations) {
		if r.Kind == sim.KindInvoke {
			if !ended[r.K] && r.Inc == h.boot.Inc {
				open = r
			}
			continue
		}
		ended[r.K] = true
		_, why := guesttrace.CutError(r.Text)
		succeeded = succeeded || why == ""
		if !succeeded {
			failed = append(failed, r)
		}
	}
	return open, failed
}

// failuresOfOneKind is for a client whose other operations succeed. It returns the ends of the latest operations of
// one name, if those have all failed for some time.
func (c *chain) failuresOfOneKind(id sim.NodeID) (failed []*sim.Record) {
	nameOf := func(r *sim.Record) string {
		name, _, _ := strings.Cut(callOf(r), "(")
		return name
	}
	succeeded := map[string]bool{}
	for _, r := range slices.Backward(c.historyOf(id).operations) {
		if r.Kind != sim.KindReturn {
			continue
		}
		_, why := guesttrace.CutError(r.Text)
		name := nameOf(r)
		succeeded[name] = succeeded[name] || why == ""
		if !succeeded[name] && (failed == nil || name == nameOf(failed[0])) {
			failed = append(failed, r)
		}
	}
	if len(failed) < leastRetries || failed[0].At <= c.old {
		return nil
	}
	return failed
}

// failuresAlike is for a client whose operations fail only in part, as those through one of two servers do. It returns
// the ends of those with the same sort of error as the latest, if that goes on.
//
//	20.0s  c1 get(k) via n1 times out, and via n2 succeeds
//	30.0s  likewise, and so on
func (c *chain) failuresAlike(id sim.NodeID) (failed []*sim.Record) {
	var sort string
	for _, r := range slices.Backward(c.historyOf(id).operations) {
		_, why := guesttrace.CutError(r.Text)
		if r.Kind != sim.KindReturn || why == "" {
			continue
		}
		shape := words.Shape(why, words.Of(why))
		if sort = cmp.Or(sort, shape); shape == sort {
			failed = append(failed, r)
		}
	}
	if len(failed) < leastRetries || failed[0].At <= c.old || failed[len(failed)-1].At > c.old {
		return nil
	}
	return failed
}

// callOf is the operation of a record, without its result.
func callOf(r *sim.Record) string {
	const longest = 40
	_, call, _ := strings.Cut(r.Text, " ")
	call, _, _ = strings.Cut(call, " -> ")
	return cite(call, longest)
}

func (c *chain) fromOperation(invoke *sim.Record, s *guests.State, how step) {
	c.work = []*sim.Record{invoke}
	subject := fmt.Sprintf("%v's %s, begun at %s,", invoke.Node, callOf(invoke), phrase.Seconds(invoke.At))
	for i := range s.Threads {
		if t := &s.Threads[i]; slices.Contains(t.Operations, int(invoke.K)) {
			c.throughThread(invoke.Node, t, subject, invoke.At, how)
			return
		}
	}
	w := c.add(invoke.Node, invoke.At, "has an operation that does not return", "%s has not returned", subject)
	w.proves(evidence.OperationOpen, invoke)
	c.reached(how)
	c.deadEnd(invoke.Node, invoke.At)
}

// beyondOperation follows the requests of an open operation that belongs to no known thread, such as a run of a probe.
// Users store the root of a chain in the name of a cause, so this runs last, and only adds asides while there is room.
func (c *chain) beyondOperation() {
	i := slices.IndexFunc(c.waits, func(w Wait) bool { return w.Proof.Claim == evidence.OperationOpen })
	if i < 0 {
		return
	}
	invoke, rest := c.trace.At(c.waits[i].Proof.Records[0]), slices.Clone(c.waits[i+1:])
	c.waits, c.work, c.begun = c.waits[:i+1], []*sim.Record{invoke}, invoke.At
	c.throughRequests(invoke.Node, invoke.At, true)
	c.asides(i + 1)
	c.waits = append(c.waits[:min(len(c.waits), mostWaits-len(rest))], rest...)
}

// fromFailures tells of failed operations. several is the format for their node, their number and the time of the first.
func (c *chain) fromFailures(failed []*sim.Record, several string, how step) {
	const longest = 110
	last, since := failed[0], failed[len(failed)-1].At
	_, why := guesttrace.CutError(last.Text)
	text := fmt.Sprintf("%v's %s failed at %s", last.Node, callOf(last), phrase.Seconds(since))
	if len(failed) > 1 {
		text = fmt.Sprintf(several, last.Node, len(failed), phrase.Seconds(since)) + "; the latest is " + callOf(last)
	}
	w := c.add(last.Node, since, "has operations that keep failing", "%s: %s", text, words.Quote(why, longest))
	w.proves(evidence.OperationsFailed, failed...)
	c.reached(how)
	c.work = c.invocationsOf(failed[:min(len(failed), latestFew)])
	if running := c.state(last.Node) != nil; !c.throughRequests(last.Node, since, running) && running {
		c.deadEnd(last.Node, since)
	}
}
