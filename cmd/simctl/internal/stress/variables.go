package stress

import (
	"os"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// ofService matches the names of variables that usually say where a service is.
var ofService = lazyregexp.New(`^PG[A-Z]+$|POSTGRES|REDIS|DATABASE|MYSQL|MONGO|(^|_)(DB|DSN|URL|URI|ADDR|ADDRESS|HOST|ENDPOINT|BROKER)S?(_|$)`)

// serviceVariable returns such a variable that go test would inherit and a guest lacks, if the package's source or a
// run's output names it. Without it a test can fail before it dials. The result is "" if there is none.
func (p *Package) serviceVariable(o *Outcome) string {
	text := p.sourceText()
	for _, v := range slices.Sorted(slices.Values(os.Environ())) {
		name, value, _ := strings.Cut(v, "=")
		if value == "" || !ofService.MatchString(name) || slices.ContainsFunc(p.Env, sets(name)) {
			continue
		}
		if namesVariable(text, name) || o.printed(name) {
			return name
		}
	}
	return ""
}

// namesVariable reports whether code has a name as a string, in a tag such as env:"NAME,required", or as $NAME.
func namesVariable(code, name string) bool {
	name = regexp.QuoteMeta(strings.ToValidUTF8(name, "?"))
	return regexp.MustCompile(`["\x60]` + name + `["\x60,]|\$\{?` + name + `\b`).MatchString(code)
}

// diagnoseWithout is diagnoseAlone for a test that lacks such a variable.
func (p *Package) diagnoseWithout(variable string, groups []*group) (result, reason string, err error) {
	result, reason, err = p.diagnoseAlone(groups, notRunNatively)
	if result != Unsupported {
		reason += " through " + variable + ", which the simulated test does not get; see --with and --env"
	}
	return result, reason, err
}
