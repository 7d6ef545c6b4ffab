package host

import (
	"time"

	"distsim/internal/guests/suite"
	"distsim/internal/guests/system/wire"
)

// observe handles the messages of a test binary that leave no mark in the trace, and reports whether m is one.
func (n *node) observe(m *wire.Message) bool {
	switch a := n.spec.Alone; {
	case m.Kind == wire.Observed && a.Observed != nil:
		a.Observed(time.Duration(m.Time-fixedOrigin), string(m.Data))
	case m.Kind == wire.Summary:
		if a.Summary != nil {
			a.Summary(suite.Summary(m.RunSummary()))
		}
	case m.Kind == wire.Sites && a.Sites != nil && n.spec.Modules != nil && m.N >= 0:
		n.supplySites(a.Sites(n.spec.Modules.Real(m.Name)), m.N)
	default:
		return false
	}
	return true
}

// supplySites answers wire.Sites.
func (n *node) supplySites(names []string, first int64) {
	names = names[min(first, int64(len(names))):]
	var answer []byte
	for _, name := range names[:min(len(names), wire.SitesPerPage)] {
		answer = wire.Append(answer, &wire.Message{Kind: wire.Sites, Name: name})
	}
	if p, ok := n.process.(supplier); ok {
		p.Supply(answer)
	}
}
