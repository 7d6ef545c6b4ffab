package stress

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// The kinds of servers. They are also the host names of their nodes.
const postgres, redis = "postgres", "redis"

var (
	usualPorts = map[string]uint16{postgres: 5432, redis: 6379}
	schemes    = map[string]string{"postgres": postgres, "postgresql": postgres, "redis": redis}
	plainName  = lazyregexp.New(`^[\pL\pN_.@-]{1,63}$`)
)

// An endpoint is one value of --with: where tests expect a server, and how they log in.
type endpoint struct {
	kind                     string
	port                     uint16
	user, password, database string // the password is "" unless the URL has one
}

func parseEndpoints(values []string) (all []endpoint, err error) {
	for _, value := range values {
		parts := []string{value}
		if !strings.Contains(value, "://") {
			parts = strings.Split(value, ",")
		}
		for _, part := range parts {
			e, err := parseEndpoint(part)
			if err == nil && slices.ContainsFunc(all, func(other endpoint) bool { return other.port == e.port && other.kind != e.kind }) {
				err = fmt.Errorf("the other server has port %d already", e.port)
			}
			if err != nil {
				return nil, fmt.Errorf("--with %q: %w", part, err)
			}
			all = append(all, e)
		}
	}
	return all, nil
}

func parseEndpoint(text string) (endpoint, error) {
	if !strings.Contains(text, "://") {
		text += "://"
	}
	u, err := url.Parse(text)
	if err != nil || schemes[u.Scheme] == "" {
		return endpoint{}, errors.New("want postgres, redis, or a URL such as postgres://app@localhost:5432/shop")
	}
	e := endpoint{kind: schemes[u.Scheme], user: u.User.Username(), database: strings.TrimPrefix(u.Path, "/")}
	e.password, _ = u.User.Password()
	port, err := strconv.ParseUint(cmp.Or(u.Port(), fmt.Sprint(usualPorts[e.kind])), 10, 16)
	if err != nil || port == 0 {
		return e, errors.New("want a port from 1 to 65535")
	}
	e.port = uint16(port)
	if !slices.Contains([]string{"", "localhost", "127.0.0.1", "::1", e.kind}, u.Hostname()) {
		return e, errors.New("the server is simulated, and runs on localhost; name that as the host")
	}
	if u.RawQuery != "" && u.RawQuery != "sslmode=disable" {
		return e, errors.New("the URL takes no parameters but sslmode=disable; give the tests theirs with --env")
	}
	if e.kind == postgres {
		e.user = cmp.Or(e.user, "postgres")
		e.database = cmp.Or(e.database, e.user)
	}
	return e, e.checkNames()
}

func (e endpoint) checkNames() error {
	for _, name := range []string{e.user, e.database} {
		if name != "" && !plainName.MatchString(name) {
			return fmt.Errorf("the name %q must be at most 63 letters, digits and _.@-", name)
		}
	}
	if n, err := strconv.Atoi(cmp.Or(e.database, "0")); e.kind == redis && (err != nil || n < 0 || n > 15) {
		return errors.New("a database of Redis is a number from 0 to 15")
	}
	return nil
}

// checksPassword reports whether a server refuses other passwords for the user. It does if all of its endpoints with
// that user have the same one.
func (e endpoint) checksPassword(all []endpoint) bool {
	disagrees := func(other endpoint) bool { return other.user == e.user && other.password != e.password }
	return e.password != "" && !slices.ContainsFunc(all, disagrees)
}

// variables are those from which drivers and tests usually learn of the server.
func (e endpoint) variables() []string {
	if e.kind == postgres {
		e.password = cmp.Or(e.password, "postgres")
	}
	port := fmt.Sprint(e.port)
	u := url.URL{Scheme: e.kind, Host: net.JoinHostPort("localhost", port)}
	if e.user != "" || e.password != "" {
		u.User = url.UserPassword(e.user, e.password)
	}
	if e.database != "" {
		u.Path = "/" + e.database
	}
	if e.kind == redis {
		all := []string{"REDIS_URL=" + u.String(), "REDIS_ADDR=" + u.Host, "REDIS_HOST=localhost", "REDIS_PORT=" + port}
		if e.password != "" {
			all = append(all, "REDIS_PASSWORD="+e.password)
		}
		return all
	}
	u.RawQuery = "sslmode=disable"
	return []string{
		"PGHOST=localhost", "PGPORT=" + port, "PGUSER=" + e.user, "PGPASSWORD=" + e.password, "PGDATABASE=" + e.database,
		"PGSSLMODE=disable", "DATABASE_URL=" + u.String(), "POSTGRES_URL=" + u.String(),
	}
}
