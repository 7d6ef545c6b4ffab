package host

import (
	"cmp"

	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracer"
	"distsim/internal/semantics"
)

// healthChecks are the tries that have been requested of an incarnation.
type healthChecks struct {
	last int64
	open map[int64]*guests.Health
}

// CheckHealth implements guests.HealthChecked.
func (n *node) CheckHealth() *guests.Health {
	if n.spec.requestedCheck(n.rules()) == nil {
		return nil
	}
	result := &guests.Health{}
	if !n.Running() {
		return result
	}
	c := &n.checks
	if c.open == nil {
		c.open = map[int64]*guests.Health{}
	}
	c.last++
	c.open[c.last] = result
	n.tell(&wire.Message{Kind: wire.CheckHealth, ID: c.last})
	n.kernel.Interrupt(sigcont{})
	return result
}

// conclude reports whether the try was under way.
func (c *healthChecks) conclude(id int64, failure string) bool {
	result, isOpen := c.open[id]
	if isOpen {
		*result = guests.Health{Done: true, Failure: failure}
		delete(c.open, id)
	}
	return isOpen
}

// requestedCheck is the command that CheckHealth runs; nil: none.
func (s *Spec) requestedCheck(rules semantics.Rules) []string {
	c, image := s.Container, s.image()
	switch {
	case !rules.Has(semantics.BaselineComparison):
		return nil
	case c == nil && image != nil:
		return image.Health.Command
	case c == nil || c.Check == nil:
		return nil
	case image == nil: // the tracer searches PATH only in an image
		return append([]string{"/usr/bin/env"}, c.Check...)
	}
	return c.Check
}

// health is the check that the tracer of an incarnation runs.
func (s *Spec) health(in Incarnation) tracer.Health {
	timeout := s.settings(in).HealthTimeout
	if image := s.image(); image != nil {
		timeout = image.Health.Timeout
	}
	timeout = cmp.Or(timeout, healthTimeout)
	if command := s.healthOfImage(in); command != nil {
		return tracer.Health{Command: command, Timeout: timeout, AtBoot: true}
	}
	return tracer.Health{Command: s.requestedCheck(in.Rules), Timeout: timeout}
}

// addHealthTools gives the incarnation the programs that only CheckHealth needs. Runs without that must not see them.
func (n *node) addHealthTools() {
	checked := n.spec.checked
	if checked == nil || !n.rules().Has(semantics.BaselineComparison) {
		return
	}
	spec := *n.spec
	spec.Tree = checked.Tree
	spec.Start = checked.Start
	spec.Disk.Dirs = checked.Disk.Dirs
	n.spec = &spec
}
