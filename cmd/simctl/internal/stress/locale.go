package stress

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
)

// DefaultLocale is that of most PostgreSQL servers, such as the official Docker image.
const DefaultLocale = "en-US"

// cLocale is the option of initdb that every installation accepts.
const cLocale = "--no-locale"

// localeName matches sv-SE, sv_SE and sv_SE.UTF-8. Its group lacks the encoding.
var localeName = lazyregexp.New(`^([A-Za-z]{2,3}(?:[-_][A-Za-z0-9]{2,8})*)(?i:\.utf-?8)?$`)

// localeSetups lists the ways to get a locale, the best first. ICU has all locales, but needs PostgreSQL 15. The
// C library has only the installed ones. Each Schema fails if initdb has accepted a name that does not exist.
func localeSetups(name string) ([]suite.Postgres, error) {
	switch strings.ToUpper(name) {
	case "C", "POSIX":
		return []suite.Postgres{{Locale: cLocale}}, nil
	case "C.UTF-8", "C.UTF8":
		return []suite.Postgres{{Locale: "--locale=C.UTF-8"}}, nil
	}
	m := localeName.FindStringSubmatch(name)
	if m == nil {
		return nil, fmt.Errorf("--locale %q: want a name such as sv-SE, or C", name)
	}
	tag := strings.ReplaceAll(m[1], "_", "-")
	icu := suite.Postgres{Locale: "--locale=C.UTF-8 --locale-provider=icu --icu-locale=" + tag}
	if tag != DefaultLocale {
		icu.Schema = fmt.Sprintf(`SELECT '' COLLATE "%s-x-icu";`, tag)
	}
	libc := suite.Postgres{Locale: "--locale=" + strings.ReplaceAll(tag, "-", "_") + ".UTF-8"}
	return []suite.Postgres{icu, libc}, nil
}

// chooseLocale returns the options of initdb for the value of --locale. try prepares a disk.
func chooseLocale(name string, try func(suite.Postgres) error) (options string, err error) {
	setups, err := localeSetups(cmp.Or(name, DefaultLocale))
	if err != nil {
		return "", err
	}
	for _, setup := range setups {
		if try(setup) == nil {
			return setup.Locale, nil
		}
	}
	if err := try(suite.Postgres{Locale: cLocale}); err != nil { // the locale is not the cause
		return "", fmt.Errorf("--with postgres: %w", err)
	}
	const remedy = "PostgreSQL 15 or later with ICU has most locales, and any other only those of 'locale -a'"
	if name != "" {
		return "", fmt.Errorf("--locale %s: the installed PostgreSQL lacks it; check its spelling, as in sv-SE. %s", name, remedy)
	}
	return "", fmt.Errorf("--with postgres: add --locale C, or install the default locale %s, which sorts text differently. %s", DefaultLocale, remedy)
}
