package sites

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/sim"
)

// A Selector chooses requests. An empty field allows any.
type Selector struct {
	From, To []sim.NodeID
	Type     string
	Request  string   // a pattern for Matches
	Except   []string // likewise, for requests that it does not choose
	During   string
}

// Selects reports whether it chooses a request.
func (s *Selector) Selects(u Use) bool {
	among := func(ids []sim.NodeID, id sim.NodeID) bool { return len(ids) == 0 || slices.Contains(ids, id) }
	excepts := func(pattern string) bool { return Matches(pattern, u.Name) }
	return !slices.ContainsFunc(s.Except, excepts) && among(s.From, u.From) && among(s.To, u.To) && cmp.Or(s.Type, u.Type) == u.Type &&
		cmp.Or(s.During, u.During) == u.During && Matches(s.Request, u.Name)
}

// Equal reports whether two selectors are written alike, apart from Except.
func (s *Selector) Equal(other *Selector) bool {
	return slices.Equal(s.From, other.From) && slices.Equal(s.To, other.To) && s.Type == other.Type && s.Request == other.Request && s.During == other.During
}

// A Site is a request that a run without faults sends again and again.
type Site struct {
	Selector

	Period time.Duration // the longest time between two, if it needs no load; otherwise 0

	// Of one that needs load.
	Rounds int           // one of so many rounds in a row sends it
	After  time.Duration // the longest time from the beginning of a round until it is sent
	Blocks int           // the most rounds that begin before its reply, as a blocking pop waits for the next job

	AfterIdle bool // only a round that follows idle time sends it, as when a pool has closed its connections
}

// A Span is a stretch of a run.
type Span struct{ From, To sim.Time }

func (s Span) has(u Use) bool { return s.From <= u.At && u.At < s.To }

// A Schedule says when a run without faults has had load. Each of its two halves is one round, idle time and further rounds.
type Schedule struct {
	Halves [2]Span
	Idle   [2]Span    // the later part of each idle time
	Rounds []sim.Time // when each began

	// Service is the same for the replicas of one service, which share their sites.
	Service func(sim.NodeID) string
}

// Learn returns the sites of the requests that both halves have, in the order of a round, and then the periodic ones.
// Requests of clients count only if no server has a site.
func Learn(uses []Use, s Schedule) []Site {
	ofServers := slices.DeleteFunc(slices.Clone(uses), func(u Use) bool { return u.From.IsClient() })
	if all := s.learn(ofServers); len(all) > 0 {
		return all
	}
	return s.learn(uses)
}

// Rare lists the requests of servers that no site selects, each once, and as their Target.
func Rare(uses []Use, all []Site) (rare []Use) {
	seen := map[Use]bool{}
	for _, u := range uses {
		if !u.From.IsServer() || seen[u.Target()] {
			continue
		}
		seen[u.Target()] = true
		if !slices.ContainsFunc(all, func(s Site) bool { return s.Selects(u) }) {
			rare = append(rare, u.Target())
		}
	}
	return rare
}

func (s Schedule) learn(uses []Use) (all []Site) {
	uses = slices.DeleteFunc(slices.Clone(uses), func(u Use) bool { return u.At < s.Halves[0].From })
	for _, link := range groupBy(uses, func(u Use) string { return s.Service(u.From) + " " + s.Service(u.To) + " " + u.Type }) {
		s.mergeRandomNames(link)
		first := len(all)
		for _, named := range groupBy(link, func(u Use) string { return u.Name }) {
			if s.inBothHalves(named) {
				all = append(all, s.sitesOf(named)...)
			}
		}
		keepApart(all[first:])
	}
	slices.SortStableFunc(all, func(a, b Site) int { return cmp.Or(cmp.Compare(a.Period, b.Period), cmp.Compare(a.After, b.After)) })
	return all
}

// keepApart lets no site with an ellipsis select the requests of another, such as GET /items/… those of GET /items/all.
func keepApart(all []Site) {
	for i := range all {
		s := &all[i]
		for _, other := range all {
			if other.Request != s.Request && Matches(s.Request, other.Request) && !slices.Contains(s.Except, other.Request) {
				s.Except = append(s.Except, other.Request)
			}
		}
	}
}

// groupBy keeps the order of the uses, and orders the groups by their first.
func groupBy(uses []Use, key func(Use) string) (groups [][]Use) {
	index := map[string]int{}
	for _, u := range uses {
		i, known := index[key(u)]
		if !known {
			i = len(groups)
			index[key(u)] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], u)
	}
	return groups
}

func (s Schedule) inBothHalves(uses []Use) bool {
	return slices.ContainsFunc(uses, s.Halves[0].has) && slices.ContainsFunc(uses, s.Halves[1].has)
}

// mergeRandomNames renames the uses whose names only one half has, such as GET /items/qwerty, after the longest beginning
// that they share with such a name of the other half.
func (s Schedule) mergeRandomNames(uses []Use) {
	var prefixes [2]map[string]bool
	random := map[string]bool{}
	for half, span := range s.Halves {
		prefixes[half] = map[string]bool{}
		for _, named := range groupBy(uses, func(u Use) string { return u.Name }) {
			if name := named[0].Name; !s.inBothHalves(named) && span.has(named[0]) {
				random[name] = true
				for _, prefix := range prefixesOf(name) {
					prefixes[half][prefix] = true
				}
			}
		}
	}
	for i, u := range uses {
		if !random[u.Name] {
			continue
		}
		for _, prefix := range prefixesOf(u.Name) {
			if prefixes[0][prefix] && prefixes[1][prefix] {
				uses[i].Name = prefix + Ellipsis
				break
			}
		}
	}
}

// prefixesOf lists the beginnings of a name that a word follows, the longest first.
func prefixesOf(name string) (all []string) {
	for prefix := wholeWords(name); prefix != ""; prefix = wholeWords(prefix[:len(prefix)-1]) {
		if len(prefix) < len(name) && strings.ToValidUTF8(prefix, "") == prefix {
			all = append(all, prefix)
		}
	}
	return all
}

// sitesOf has two sites for a request that each round sends in a call, and that servers also send in the background.
func (s Schedule) sitesOf(uses []Use) []Site {
	inCalls := slices.DeleteFunc(slices.Clone(uses), func(u Use) bool { return u.During != InCall })
	others := slices.DeleteFunc(slices.Clone(uses), func(u Use) bool { return u.During == InCall })
	if len(inCalls) > 0 && s.siteOf(inCalls, "").inEachRound() && s.inBothHalves(others) {
		return []Site{s.siteOf(inCalls, InCall), s.siteOf(others, InBackground)}
	}
	return []Site{s.siteOf(uses, "")}
}

func (s Site) inEachRound() bool { return s.Rounds == 1 && !s.AfterIdle }

func (s Schedule) siteOf(uses []Use, during string) Site {
	site := Site{Selector: Selector{Type: uses[0].Type, Request: uses[0].Name, During: during}}
	for _, u := range uses {
		site.From, site.To = append(site.From, u.From), append(site.To, u.To)
	}
	site.From, site.To = distinct(site.From), distinct(site.To)
	if slices.ContainsFunc(uses, s.Idle[0].has) && slices.ContainsFunc(uses, s.Idle[1].has) {
		for i := 1; i < len(uses); i++ {
			site.Period = max(site.Period, time.Duration(uses[i].At-uses[i-1].At))
		}
		return site
	}
	site.AfterIdle, site.Blocks = true, s.roundsBlocked(uses)
	without := 0 // rounds in a row
	for i, begin := range s.Rounds {
		round := Span{begin, s.Halves[1].To}
		if i+1 < len(s.Rounds) {
			round.To = s.Rounds[i+1]
		}
		without++
		site.Rounds = max(site.Rounds, without)
		if first := slices.IndexFunc(uses, round.has); first >= 0 {
			site.After, without = max(site.After, time.Duration(uses[first].At-begin)), 0
			site.AfterIdle = site.AfterIdle && (i == 0 || begin == s.Idle[0].To || begin == s.Idle[1].To)
		}
	}
	if site.AfterIdle {
		site.Rounds = 1
	}
	return site
}

// roundsBlocked is the most rounds that begin between a request and its reply.
func (s Schedule) roundsBlocked(uses []Use) (most int) {
	for _, u := range uses {
		sent, _ := slices.BinarySearch(s.Rounds, u.At+1)
		replied, _ := slices.BinarySearch(s.Rounds, u.Replied+1)
		most = max(most, replied-sent)
	}
	return most
}

func distinct(ids []sim.NodeID) []sim.NodeID {
	slices.Sort(ids)
	return slices.Clone(slices.Compact(ids))
}
