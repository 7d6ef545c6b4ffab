package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/kernel/role"
)

// A Run collects the events of one.
type Run struct {
	IDField   string                       // that identifies a server outside a lab; "": each value is another one
	Constants map[string]map[string]string // their names, by field and value
	Named     []string                     // the names of --state

	Violation *Violation // the first
	Unchecked string     // why safety has not been checked throughout, or ""

	NamedUnchecked string // likewise, of the named fields alone
	Misnamed       string // why those cannot be read, or ""

	test     string // that is running
	earlier  int    // how many servers the tests before it have started
	now      moment
	over     bool // the test or the check has failed
	servers  []*server
	groups   []*group
	ends     map[string]*end
	changes  []*change
	networks []*network
	calls    []*call
	open     map[int]*call
	handlers []*handler
	running  map[int]*handler
	silences []silence
	resolved bool
}

// A moment is that of an event. The zero moment is one that has not come.
type moment struct {
	seq int
	at  time.Duration
}

// A server is one from its start to its stop. One that restarts it has the same name.
type server struct {
	name    string
	group   *group // nil outside a lab
	me      int
	peers   []*end
	before  *server // that it restarts
	down    bool
	hasAPI  bool // GetState gives its term and role
	deposed bool // it has led an earlier term, and may step down in a second critical section
	elected time.Duration
	state   state
	order   []string // of its fields
	initial state    // the first with fields
}

// A state is never modified.
type state struct {
	term   int
	leads  bool
	fields map[string]string
}

// A change is a start, a stop or a new state of a server.
type change struct {
	moment
	kind       string // start, stop or ""
	server     *server
	was, state state
}

// Add takes the next event.
func (r *Run) Add(at time.Duration, event string) {
	if r.over {
		if strings.HasPrefix(event, "test\t") {
			r.Unchecked = "the check ends with the first failure of a process"
		}
		return
	}
	if r.ends == nil {
		r.ends, r.open, r.running = map[string]*end{}, map[int]*call{}, map[int]*handler{}
	}
	r.now = moment{r.now.seq + 1, at}
	all := strings.Split(event, "\t")
	f := append(slices.Clone(all), make([]string, 6)...) // a long event has lost its end
	n := number(f[1])
	switch f[0] {
	case "failed":
		r.over = true
	case "test":
		r.beginTest(f[2])
	case "off":
		r.Unchecked = f[2]
	case "start":
		r.start(all[2:])
	case "stop":
		r.stop(r.server(n))
	case "state":
		r.setRole(r.server(n), number(f[2]), f[3] == "true")
	case "named":
		r.checkNamed(r.server(n), f[2] == "1", f[3])
	case "misnamed":
		r.Misnamed = f[2]
	case "unread":
		r.NamedUnchecked = f[2]
	case "snapshot":
		r.noteSnapshot()
	case "silent":
		r.noteSilence(r.server(n), time.Duration(number(f[2]))*time.Microsecond)
	case "fields":
		r.setFields(r.server(n), all[2:])
	case "connect", "enable", "delete":
		r.networkEvent(f[0], n, f[2], f[3])
	default:
		r.callEvent(f[0], n, f[2:])
	}
}

// beginTest forgets the test before it in the same process.
func (r *Run) beginTest(name string) {
	if r.test != "" {
		*r = Run{
			IDField: r.IDField, Constants: r.Constants, Named: r.Named,
			Unchecked: r.Unchecked, NamedUnchecked: r.NamedUnchecked, Misnamed: r.Misnamed,
			now: r.now, earlier: r.earlier + len(r.servers),
		}
	}
	r.test = name
}

// server takes the guest's number. One of an earlier test counts as down.
func (r *Run) server(n int) *server {
	if n <= r.earlier {
		return &server{name: "earlier", down: true}
	}
	return r.servers[n-r.earlier-1]
}

// End gives the time of a failure without an event, such as a timeout.
func (r *Run) End(at time.Duration) {
	if !r.over {
		r.now.at = max(r.now.at, at)
	}
}

// number is 0 for any other text.
func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func (r *Run) start(f []string) {
	s := &server{name: fmt.Sprint("s", len(r.servers))}
	if len(f) > 2 {
		s.me = number(f[0])
		for _, name := range f[2:] {
			s.peers = append(s.peers, r.end(name))
			r.end(name).owner = s
		}
		r.join(s, number(f[1]) > 0)
	}
	r.servers = append(r.servers, s)
	r.record("start", s, s.state)
	r.noteNetwork()
}

func (r *Run) stop(s *server) {
	if !s.down {
		s.down = true
		if s.group != nil {
			s.group.roles.forget(s.me)
			s.group.named.forget(s.me)
		}
		r.record("stop", s, s.state)
		r.noteNetwork()
	}
}

// record enters a change. Consecutive events about one state of a server are one change.
func (r *Run) record(kind string, s *server, now state) {
	c := &change{moment: r.now, kind: kind, server: s, was: s.state, state: now}
	s.state = now
	if i := len(r.changes) - 1; i >= 0 && kind == "" {
		last := r.changes[i]
		if last.server == s && last.kind == "" && last.moment == (moment{c.seq - 1, c.at}) && last.was.leads == last.state.leads {
			c.was = last.was
			r.changes = r.changes[:i]
		}
	}
	if c.was.fields == nil {
		s.initial = now
	}
	r.changes = append(r.changes, c)
}

func (r *Run) setRole(s *server, term int, leads bool) {
	if s.down {
		return
	}
	was, known := s.state, s.hasAPI
	s.hasAPI = true
	if leads {
		s.elected = r.now.at
	}
	r.record("", s, state{term, leads, was.fields})
	r.check(s, was, known)
}

func (r *Run) setFields(s *server, pairs []string) {
	if s.down {
		return
	}
	now := s.state
	now.fields = map[string]string{}
	maps.Copy(now.fields, s.state.fields)
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		if now.fields[name] == "" {
			s.order = append(s.order, name)
		}
		now.fields[name] = cmp.Or(r.Constants[lastPart(name)][value], value)
	}
	if !s.hasAPI {
		now.term = number(s.field(now, "currentterm", "term", "curterm", "view", "epoch"))
		now.leads = s.roleOf(now) == role.Leader
	}
	r.record("", s, now)
}

func lastPart(field string) string { return field[strings.LastIndexByte(field, '.')+1:] }

// field returns the value of the first with one of some names in lower case.
func (s *server) field(in state, names ...string) string {
	for _, name := range s.order {
		if slices.Contains(names, strings.ToLower(lastPart(name))) {
			return in.fields[name]
		}
	}
	return ""
}

// roleOf reads a value such as Leader or StateCandidate.
func (s *server) roleOf(in state) role.Kind {
	value := strings.ToLower(s.field(in, "state", "role", "status", "currentstate", "currentrole"))
	return role.Of(strings.NewReplacer(`"`, "", "_", "", "state", "", "role", "").Replace(value))
}

// nameServers uses IDField, whose value is known only after a server's start.
func (r *Run) nameServers() {
	latest := map[string]*server{}
	for _, s := range r.servers {
		id := s.state.fields[r.IDField]
		if id == "" {
			continue
		}
		s.name = "s" + id
		if text, err := strconv.Unquote(id); err == nil && text != "" {
			s.name = text
		}
		s.before = latest[s.name]
		latest[s.name] = s
	}
}

// latest returns the last server of each name, in the order of their first starts.
func (r *Run) latest() (all []*server) {
	for _, s := range r.servers {
		if i := slices.IndexFunc(all, func(other *server) bool { return other.name == s.name }); i >= 0 {
			all[i] = s
		} else {
			all = append(all, s)
		}
	}
	return all
}

func seconds(d time.Duration) string {
	return fmt.Sprintf("%.3fs", d.Truncate(time.Millisecond).Seconds())
}
