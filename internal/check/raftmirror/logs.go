package raftmirror

// end is the last entry of a sample without "log". A snapshot may have overtaken the entries that a server keeps.
func (s sample) end() logEntry {
	if s.last.index < s.snapshot.index || s.last.term < s.snapshot.term {
		return s.snapshot
	}
	return s.last
}

// lastTerm is that of the last entry, or 0.
func (s sample) lastTerm() uint64 {
	if len(s.terms) > 0 {
		return s.terms[len(s.terms)-1]
	}
	return s.end().term
}

// wholeLog returns the terms of a sample's entries from index 1. If it cannot know them, the group becomes blind.
func (g *Sampled) wholeLog(s sample) []uint64 {
	if g.blind {
		return nil
	}
	known := s.snapshot
	if !g.fields.has("log") {
		known = s.end()
	}
	terms, ok := g.termsUpTo(known)
	if !ok {
		g.blind = true
		g.cannotCheck("the later logs, since entries were added that no state has shown")
	}
	return append(terms, s.terms...)
}

// mostEntries bounds the memory that a wrong index can take.
const mostEntries = 1 << 22

// termsUpTo infers a log from its last entry, by log matching.
func (g *Sampled) termsUpTo(e logEntry) (terms []uint64, ok bool) {
	if e.index > mostEntries {
		return nil, false
	}
	terms = make([]uint64, e.index)
	for ok = true; ok && e.index > 0; e.index-- {
		terms[e.index-1] = e.term
		e.term, ok = g.termBefore(e)
	}
	return terms, ok
}

// termBefore returns that of the entry before one. The entries of a term follow the log with which its leader was elected.
func (g *Sampled) termBefore(e logEntry) (term uint64, ok bool) {
	if term, ok := g.previous[e]; ok || e.index == 1 {
		return term, true
	}
	start, ok := g.starts[e.term]
	switch {
	case !ok || g.fields.has("log") || e.index <= start.index:
		return 0, false
	case e.index == start.index+1:
		return start.term, true
	}
	return e.term, true
}
