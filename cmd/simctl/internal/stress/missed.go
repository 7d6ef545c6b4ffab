package stress

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
)

// A miss is a place that a test has tried to reach, and where nothing simulated listens. On the real machine, a real
// service may. See suite.Missed.
type miss string

func missesIn(output []string) (all []miss) {
	for _, line := range output {
		if rest, ok := strings.CutPrefix(line, suite.Missed); ok {
			place, _, _ := strings.Cut(rest, "; ")
			all = append(all, miss(place))
		}
	}
	return all
}

// address is not valid for a host name or a Unix socket.
func (m miss) address() netip.AddrPort {
	_, text, _ := strings.Cut(string(m), " ")
	address, _ := netip.ParseAddrPort(text)
	return address
}

// remedy names the flag that puts a server there, or is "".
func (m miss) remedy() string {
	if strings.HasSuffix(string(m), "/.s.PGSQL.5432") {
		return "add --with postgres, and connect to localhost"
	}
	for _, kind := range []string{postgres, redis} {
		switch a := m.address(); {
		case m == miss("host "+kind), a.Port() == usualPorts[kind] && a.Addr().IsLoopback():
			return "add --with " + kind
		case a.Port() == usualPorts[kind]:
			return "add --with " + kind + ", and connect to localhost"
		}
	}
	return ""
}

// reserved matches the names and addresses that no host has (RFC 2606, 3849 and 5737).
var reserved = lazyregexp.New(`^host (.*\.)?invalid$|^(tcp|udp) (192\.0\.2|198\.51\.100|203\.0\.113)\.|^(tcp|udp) \[2001:db8:`)

// deliberate reports whether a test can only have expected to find nothing there.
func (m miss) deliberate() bool {
	const discardPort = 9
	return m.address().IsValid() && m.address().Port() <= discardPort || reserved.MatchString(string(m))
}

func (m miss) String() string {
	text := "it tries to reach " + string(m) + ", where nothing simulated listens"
	if remedy := m.remedy(); remedy != "" {
		text += "; " + remedy
	}
	return text
}

// noteMisses remembers those of a run and its attempts to start a client, and adds their remedies to its output.
func (p *Package) noteMisses(o *Outcome) {
	for i, line := range o.Output {
		if showsClient(line) {
			p.missed.LoadOrStore(o.Test.Name, true)
		}
		for _, m := range missesIn([]string{line}) {
			p.missed.LoadOrStore(o.Test.Name, true)
			if m.remedy() == "" {
				continue
			}
			o.Output[i] += "; " + m.remedy()
			if note := "it skips itself: " + m.String(); o.Skipped && !slices.Contains(o.Notes, note) {
				o.Notes = append(o.Notes, note)
			}
		}
	}
}

// mayReachService reports whether go test could touch a real service with a test, or with any of its subtests.
func (p *Package) mayReachService(t Test) bool {
	missed := func(name string) bool {
		_, found := p.missed.Load(name)
		return found
	}
	return t.traced || missed(t.Name) || slices.ContainsFunc(strings.Fields(t.members), missed) || len(p.Servers) > 0 || p.startsClient()
}

// mayBeOwn reports whether a run could have listened at the place of a miss, before or after it.
func (o *Outcome) mayBeOwn(m miss) bool {
	ip := m.address().Addr()
	return o.listened && strings.HasPrefix(string(m), "tcp ") && (ip.IsLoopback() || ip.IsUnspecified())
}

// noExcuse returns whether a miss of a run is closed on purpose, or the port of the test's own server.
func (p *Package) noExcuse(o *Outcome) func(miss) bool {
	return func(m miss) bool {
		return m.deliberate() || o.mayBeOwn(m) && p.listensOn(fmt.Sprint(m.address().Port()))
	}
}

var unreachable = lazyregexp.New(`connection refused|no such host|no route to host|network is unreachable|dial (tcp|udp|unix)`)

// missOf returns a miss that may have caused a failure, or "". It is certain if the test itself has looked for a
// database, or if the failure says so and the place cannot be the test's own.
func (p *Package) missOf(o *Outcome) (m miss, certain bool) {
	all := slices.DeleteFunc(missesIn(o.Output), p.noExcuse(o))
	own := all
	if o.Subtest != "" {
		own = slices.DeleteFunc(missesIn(o.printedLines), p.noExcuse(o))
	}
	if i := slices.IndexFunc(own, func(m miss) bool { return m.remedy() != "" }); i >= 0 {
		return own[i], true
	}
	if len(all) == 0 {
		return "", false
	}
	messages := o.Summary + "\n" + strings.Join(o.errors, "\n")
	m = slices.Concat(own, all)[0]
	return m, unreachable.MatchString(messages) && !o.mayBeOwn(m)
}

const notRunNatively = "go test was not run, as it could reach a real service"

const notAsked = "go test was not run; --real-machine compares with it, and lets the test change real files"

const serverDiffers = "the server of --with differs from yours, as in its locale, its settings, or in accepting any password if the URL has none"

// diagnoseAlone is diagnose for a test that go test cannot judge, for the reason notChecked. The result depends on what
// the test has tried to reach:
//
//   - the port of PostgreSQL or Redis: unsupported, and the reason names the flag;
//   - another place, and its failure shows an error of the network: unsupported, and the reason names the place;
//   - another place without such an error, or a port of localhost in a run that listens on some port: inconclusive;
//   - only a port that the package's source passes to Listen, in a run that listens on some port: a failure;
//   - only places that are closed on purpose (miss.deliberate): a failure;
//   - nothing: unsupported if its messages show what a guest lacks, inconclusive if it hangs or has such a sign
//     elsewhere, as in its code, and otherwise a failure.
//
// With servers, each of these failures is inconclusive, since they may differ from the user's.
func (p *Package) diagnoseAlone(groups []*group, notChecked string) (result, reason string, err error) {
	var cause, doubt string
	for _, g := range groups {
		why, maybe, err := p.causesAlone(g.example)
		switch {
		case err != nil:
			return Fail, "", err
		case why != "":
			cause = cmp.Or(cause, why)
		case maybe != "":
			doubt = cmp.Or(doubt, maybe)
		case len(p.Servers) > 0:
			doubt = cmp.Or(doubt, serverDiffers)
		default:
			return Fail, "it fails on every seed; " + notChecked, nil
		}
	}
	if doubt != "" {
		return Inconclusive, fmt.Sprintf("it may matter that %s; %s", doubt, notChecked), nil
	}
	return Unsupported, cause, nil
}

// causesAlone returns the known cause of a failure, or else a possible one.
func (p *Package) causesAlone(o *Outcome) (known, possible string, err error) {
	m, certain := p.missOf(o)
	if certain {
		return m.String(), "", nil
	}
	known, err = p.needsMoreTime(o)
	if known != "" || err != nil {
		return known, "", err
	}
	if slices.ContainsFunc(missesIn(o.Output), p.noExcuse(o)) && m == "" && unreachable.MatchString(o.Summary) {
		return "", "", nil
	}
	switch {
	case m != "":
		possible = m.String()
	case o.Kind == run.HangProperty:
		possible = "it computes for seconds without waiting, and may only be slow"
	default:
		possible = p.possibleCauseOf(o)
	}
	return p.shownCauseOf(o), possible, nil
}
