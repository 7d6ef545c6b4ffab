//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"

	"distsim/internal/guests/system/wire"
)

// A sitePage has the names by text of wire.SitesPerPage lines of a file.
type sitePage struct {
	file  string
	first int
	names []string
}

// textSite returns a name of a line that does not change when other lines are added, or else its usual site.
func (s *system) textSite(l *line) string {
	index := l.number % wire.SitesPerPage
	names := s.sitesFrom(l.file, l.number-index)
	if index >= len(names) || names[index] == "" {
		return l.site
	}
	return names[index]
}

// sitesFrom asks the simulator for a page, once.
func (s *system) sitesFrom(file string, first int) []string {
	for _, page := range s.stalls.pages {
		if page.first == first && page.file == file {
			return page.names
		}
	}
	page := sitePage{file: file, first: first}
	var m wire.Message
	for rest, ok := wire.Next(s.askModules(wire.Sites, file, first), &m); ok; rest, ok = wire.Next(rest, &m) {
		page.names = append(page.names, m.Name)
	}
	s.stalls.pages = append(s.stalls.pages, page)
	return page.names
}

// selectByText is like selectLine, but the line's text seeds its delays. Copies of a closure share their count of
// visits, because a print can change what the compiler inlines.
func (s *system) selectByText(x *stall, l *line) *stalledLine {
	if l.suffix != "" && !x.Atomics { // only a recorded run gets here, and it must ask no more than another
		return nil
	}
	site := s.textSite(l) + l.suffix
	selected := &stalledLine{stall: x, name: l.fullName(), hash: hashOf(site)}
	switch {
	case x.lists(l.suffix, l.hasNumber):
		selected.byNumber = true
	case x.lists(l.suffix, l.isAt):
	case slices.Contains(x.Lines, site) || x.samples(l.suffix, selected.hash):
		selected.name = site + " at " + l.name
	default:
		return nil
	}
	for _, known := range s.stalls.byText {
		if known.hash == selected.hash && known.ID == x.ID && known.name == selected.name {
			return known
		}
	}
	s.stalls.byText = append(s.stalls.byText, selected)
	return selected
}
