package stress

import (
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

// PrepareServers takes the values of --with and --schema. The disks that it prepares are cached.
func PrepareServers(with, schema []string) (all []Server, err error) {
	endpoints, err := parseEndpoints(with)
	if err != nil {
		return nil, err
	}
	ofKind := map[string][]endpoint{}
	for _, e := range endpoints {
		ofKind[e.kind] = append(ofKind[e.kind], e)
	}
	switch {
	case len(schema) > 0 && ofKind[postgres] == nil:
		return nil, errors.New("--schema is for PostgreSQL; add --with postgres")
	case len(with) > 0 && runtime.GOARCH != "amd64":
		return nil, errors.New("--with needs linux/amd64")
	}
	if endpoints := ofKind[postgres]; endpoints != nil {
		node, err := preparePostgres(endpoints, schema)
		if err != nil {
			return nil, err
		}
		all = append(all, Server{endpoints, node})
	}
	if endpoints := ofKind[redis]; endpoints != nil {
		node, err := nodeOf(servers.Redis(redisConfig(endpoints)...))
		if err != nil {
			return nil, fmt.Errorf("--with redis: %w", err)
		}
		all = append(all, Server{endpoints, node})
	}
	return all, nil
}

func preparePostgres(endpoints []endpoint, schema []string) (func() sim.Node, error) {
	files, err := readSchema(schema)
	if err != nil {
		return nil, err
	}
	script := newSetupScript(endpoints, files)
	node, err := nodeOf(servers.Postgres(script.String()))
	if err != nil {
		return nil, script.explain(err)
	}
	return node, nil
}

// redisConfig has a user accept any password. The default user cannot: without a password of its own, it refuses AUTH.
func redisConfig(endpoints []endpoint) (lines []string) {
	for _, e := range endpoints {
		switch {
		case e.user != "" && e.user != "default":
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
