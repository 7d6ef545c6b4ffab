package stress

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/suite"
	"distsim/sim"
	"distsim/sim/guest/servers"
)

// A Server is one of which each run gets a fresh copy.
type Server struct {
	endpoints []endpoint // of one kind; the first gives the variables
	node      func() sim.Node
}

// ServerFlags are the values of --with, --schema and --locale.
type ServerFlags struct {
	With, Schema []string
	Locale       string // "": DefaultLocale
}

// PrepareServers returns the servers that some flags ask for. The disks that it prepares are cached.
func PrepareServers(flags ServerFlags) (all []Server, err error) {
	endpoints, err := parseEndpoints(flags.With)
	if err != nil {
		return nil, err
	}
	ofKind := map[string][]endpoint{}
	for _, e := range endpoints {
		ofKind[e.kind] = append(ofKind[e.kind], e)
	}
	switch {
	case len(flags.Schema) > 0 && ofKind[postgres] == nil:
		return nil, errors.New("--schema is for PostgreSQL; add --with postgres")
	case flags.Locale != "" && ofKind[postgres] == nil:
		return nil, errors.New("--locale is for PostgreSQL; add --with postgres")
	case len(endpoints) > 0 && runtime.GOARCH != "amd64":
		return nil, errors.New("--with needs linux/amd64")
	}
	if endpoints := ofKind[postgres]; endpoints != nil {
		server, err := preparePostgres(endpoints, flags)
		if err != nil {
			return nil, err
		}
		all = append(all, server)
	}
	if endpoints := ofKind[redis]; endpoints != nil {
		node, err := nodeOf(servers.Redis(redisConfig(endpoints)...))
		if err != nil {
			return nil, fmt.Errorf("--with redis: %w", err)
		}
		all = append(all, Server{endpoints: endpoints, node: node})
	}
	return all, nil
}

func preparePostgres(endpoints []endpoint, flags ServerFlags) (Server, error) {
	files, err := readSchema(flags.Schema)
	if err != nil {
		return Server{}, err
	}
	locale, err := chooseLocale(flags.Locale, tryPostgres)
	if err != nil {
		return Server{}, err
	}
	script := newSetupScript(endpoints, files)
	server := servers.PostgresWith(suite.Postgres{Locale: locale, Schema: script.String()})
	server.Files["/data/pg_hba.conf"] = accessRules(endpoints)
	node, err := nodeOf(server)
	if err != nil {
		return Server{}, script.explain(err)
	}
	return Server{endpoints: endpoints, node: node}, nil
}

// tryPostgres says why a disk cannot be prepared, or returns nil.
func tryPostgres(setup suite.Postgres) error {
	_, err := nodeOf(servers.PostgresWith(setup))
	return err
}

// accessRules are the content of pg_hba.conf. The first line that matches a user decides.
func accessRules(endpoints []endpoint) string {
	var text strings.Builder
	for _, e := range endpoints {
		if e.checksPassword(endpoints) {
			fmt.Fprintf(&text, "host all,replication \"%s\" all scram-sha-256\n", e.user)
		}
	}
	return text.String() + "host all,replication all all trust\n"
}

// redisConfig has a user without a password accept any. The default user cannot: it then refuses AUTH.
func redisConfig(endpoints []endpoint) (lines []string) {
	for _, e := range endpoints {
		named := e.user != "" && e.user != "default"
		switch {
		case named && e.checksPassword(endpoints):
			lines = append(lines, fmt.Sprintf("user %s on #%x ~* &* +@all", e.user, sha256.Sum256([]byte(e.password))))
		case named:
			lines = append(lines, "user "+e.user+" on nopass ~* &* +@all")
		case e.password != "":
			lines = append(lines, fmt.Sprintf("requirepass %q", e.password))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(lines)))
}

// nodeOf returns the error with which Node panics if a server is missing, or its disk cannot be prepared.
func nodeOf(s servers.Server) (node func() sim.Node, err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case guests.SetupError:
			err = errors.New(strings.TrimPrefix(r.Error(), "servers: "))
		default:
			panic(r)
		}
	}()
	return s.Node(), nil
}

func (s Server) kind() string { return s.endpoints[0].kind }

// addServers starts them in a world, and returns them as the test's process sees them.
func (o *Options) addServers(w *sim.World) (all []suite.Server) {
	for _, s := range o.Servers {
		id := w.AddNamedServer(s.kind(), s.node)
		added := suite.Server{Name: s.kind(), Node: id, Port: usualPorts[s.kind()], Ready: func() bool { return servers.Ready(w, id) }}
		for _, e := range s.endpoints {
			added.Ports = append(added.Ports, e.port)
		}
		all = append(all, added)
	}
	return all
}

// withServerEnv adds the variables of the servers that are not set yet.
func (o *Options) withServerEnv(env []string) []string {
	var usual []string
	for _, s := range o.Servers {
		usual = append(usual, s.endpoints[0].variables()...)
	}
	return withEnv(usual, env)
}

// latencies are those of one way between a test and a server: on an idle machine, and on ever busier ones.
var latencies = []sim.Dist{
	sim.Uniform(20*time.Microsecond, 60*time.Microsecond),
	sim.Uniform(20*time.Microsecond, 250*time.Microsecond),
	sim.Bimodal(20*time.Microsecond, 100*time.Microsecond, 300*time.Microsecond, time.Millisecond, 50_000),
}

// network keeps the order of what a test writes to a server, also across connections, as loopback does.
func (o *Options) network(seed uint64) sim.NetConfig {
	if len(o.Servers) == 0 {
		return sim.NetConfig{}
	}
	return sim.NetConfig{Latency: latencies[seed%uint64(len(latencies))], FIFO: true}
}
