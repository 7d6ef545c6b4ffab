package stress

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// clients are programs that usually talk to a real service.
const clients = `(psql|pg_\w+|pgbench|createdb|dropdb|createuser|dropuser|(redis|valkey)-cli|mysql\w*|mariadb[\w-]*|mongo\w*|cqlsh|` +
	`clickhouse-client|sqlcmd|etcdctl|migrate|goose|dbmate|flyway|liquibase|docker|docker-compose|podman|podman-compose|nerdctl|kubectl|helm)`

var (
	refusedClient = lazyregexp.New(`exec: "(.*/)?` + clients + `":|fork/exec (\S*/)?` + clients + `:`)
	clientInCode  = lazyregexp.New(`\b(Command|CommandContext|LookPath|StartProcess)\(((.*,)?\s*\n)*.*["\x60/ ]` + clients + `("|\x60| [^"]*")`)
)

// showsClient reports whether a line of output is the error for such a program. A refused system call does not name it.
func showsClient(line string) bool {
	return strings.Contains(line, "exec") && refusedClient.MatchString(line)
}

// startsClient reports whether the package has code that runs such a program. A test may drop the error.
func (p *Package) startsClient() bool {
	return clientInCode.MatchString(lineComment.ReplaceAllString(p.sourceText(), ""))
}
