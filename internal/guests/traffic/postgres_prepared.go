package traffic

import (
	"cmp"
	"slices"
)

// The table of prepared statements has those that the server has confirmed. A client need not wait for that, so
// the changes of the pending steps count too.

// A change is what a Parse, a Close, PREPARE, DEALLOCATE or DISCARD ALL does to that table.
type change struct {
	name      string
	statement *statement // nil: it removes one
	all       bool       // it removes all
	command   int        // the position of its command in a Query
	taken     bool       // the name is, so the server will refuse it
}

// statement stands in for one that it does not know: a function can prepare them too.
func (p *postgres) statement(name string) *statement {
	return cmp.Or(p.prepared(name), &statement{text: "EXECUTE " + name})
}

// prepared returns what a name will mean when the server gets to the next message, or nil. Up to a Sync that is
// even a statement that it will refuse, since the error answers the Execute.
func (p *postgres) prepared(name string) *statement {
	sameRound := true
	for i := len(p.pending) - 1; i >= 0; i-- {
		s := &p.pending[i]
		sameRound = sameRound && s.kind != 'S' && s.kind != 'Q'
		for _, c := range slices.Backward(s.changes) {
			if (c.all || c.name == name) && (sameRound || !c.taken) {
				return c.statement
			}
		}
	}
	return p.statements[name]
}

// propose returns the changes for a new step. If steps are no longer tracked, they take effect at once.
func (p *postgres) propose(t *title, changes ...change) []change {
	if t.untracked {
		for _, c := range changes {
			p.apply(c)
		}
		return nil
	}
	changes = slices.Clone(changes)
	for i, c := range changes {
		freed := slices.ContainsFunc(changes[:i], func(earlier change) bool { return earlier.all || earlier.name == c.name })
		changes[i].taken = c.statement != nil && c.name != "" && !freed && p.prepared(c.name) != nil
	}
	return changes
}

// confirm applies the change of a step, or of the current command of a Query.
func (p *postgres) confirm(s step) {
	for _, c := range s.changes {
		if c.command == s.completed {
			p.apply(c)
		}
	}
}

func (p *postgres) apply(c change) {
	switch {
	case c.all:
		clear(p.statements)
	case c.statement == nil:
		delete(p.statements, c.name)
	default:
		remember(p.statements, c.name, c.statement)
	}
}

// withdraw drops the changes of a refused step, and of those that the server skips after it.
func (p *postgres) withdraw() {
	if s := p.pending[0]; s.kind == 'P' && len(s.changes) > 0 && s.changes[0].name == "" {
		delete(p.statements, "") // the server drops the unnamed statement before it parses the next
	}
	last := p.lastOfRound()
	for i := range p.pending {
		if i <= last || last < 0 {
			p.pending[i].changes = nil
		}
	}
}

// changeOf reads one of the commands of a text.
func changeOf(p phrase, text string) (c change, ok bool) {
	switch {
	case p.skip("discard", "all"), p.skip("deallocate", "all"), p.skip("deallocate", "prepare", "all"):
		return change{all: true}, true
	case p.skip("deallocate"):
		return change{name: p[max(0, len(p)-1):].name()}, true
	case !p.skip("prepare"):
		return c, false
	}
	_, body, _ := p.cut("as")
	if len(body) == 0 || body[0].text == "prepare" {
		return c, false
	}
	last := body[len(body)-1]
	end := last.at + len(firstToken(text[last.at:]).text)
	return change{name: p.name(), statement: newStatement(text[body[0].at:end])}, true
}
