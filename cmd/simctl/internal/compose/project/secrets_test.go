package project

import (
	"strings"
	"testing"
)

func TestWhatIsMasked(t *testing.T) {
	for _, c := range []struct{ name, value, text, want string }{
		{"V", "anything", "has anythings", "has <V>s"},
		{"V", "zq7", "zq7 azq7 zq7a (zq7)", "<V> azq7 zq7a (<V>)"},
		{"V", "db://app:hunter2@db", "hunter2", "<V>"},
		{"V", "Host=db;Any=hunter2", "db hunter2", "db <V>"},
		{"V", `{"any": "hunter2"}`, "hunter2", "<V>"},
		{"V", "https://hooks/services/hunter2go", "POST /services/hunter2go, hunter2go", "POST /<V>, <V>"},
		{"V", "Bearer hunter2", "hunter2", "<V>"},
		{"V", "12345678901", "12345678901", "<V>"},
		{"V", "omman", "omman", "<V>"},
		{"V", "command", "command", "command"},
		{"V", "8080", "8080", "8080"},
		{"V", "-7.2", "-7.2", "-7.2"},
		{"V", "True", "True", "True"},
		{"OPEN", "hunter2-hunter2", "hunter2-hunter2", "hunter2-hunter2"},
	} {
		p := services("  s: {command: a, environment: ["+c.name+"]}\nx-sim: {public: [OPEN]}").with(".env", c.name+"='"+c.value+"'\n").load(t)
		equal(t, c.value, p.Masked.MaskString(c.text), c.want)
		equal(t, "whether plans have only a digest of "+c.value, len(p.Secrets) == 1, c.name == "V")
	}
}

func TestTheUsualEncodingsOfASecretAreMasked(t *testing.T) {
	var own, other masker
	own.add("KEY", `ab+/ <é>?~"z~~`)
	other.add("KEY", `ab+/ <é>!~"z~~`)
	for _, form := range []string{ // from Python's library
		`ab%2B/%20%3C%C3%A9%3E%3F~%22z~~`,
		`ab%2B%2F+%3C%C3%A9%3E%3F~%22z~~`,
		`ab%2b%2f+%3c%c3%a9%3e%3f~%22z~~`,
		`"ab+/ <\u00e9>?~\"z~~"`,
		`"ab+\/ <\u00e9>?~\"z~~"`,
		`ab+/ &lt;é&gt;?~&quot;z~~`,
		`61622b2f203cc3a93e3f7e227a7e7e`,
		`61622B2F203CC3A93E3F7E227A7E7E`,
		`YWIrLyA8w6k+P34ien5+IQ==`,
		`Ym9iOmFiKy8gPMOpPj9+Inp+fiE=`,
		`cm9vdDphYisvIDzDqT4/fiJ6fn4h`,
		`YWIrLyA8w6k-P34ien5-`,
	} {
		if got := own.all.MaskString(form); !strings.Contains(got, "<KEY>") {
			t.Errorf("%s is not masked", form)
		}
		if got := other.all.MaskString(form); got != form {
			t.Errorf("with another secret, %s becomes %s", form, got)
		}
	}
}

func TestTheEscapesOfOtherLibrariesAreMasked(t *testing.T) {
	var m masker
	m.add("KEY", `a+/ <é="z!%`)
	for library, form := range map[string]string{
		"JavaScript's URL": `a+%2F%20%3C%C3%A9%3D%22z!%`,
		"SQLAlchemy":       `a+%2F %3C%C3%A9%3D%22z%21%25`,
		"encoding/json":    `a+/ \u003cé=\"z!%`,
		"Gson":             `a+/ \u003cé\u003d\"z!%`,
		"System.Text.Json": `a\u002B/ \u003C\u00E9=\u0022z!%`,
		"html/template":    `a&#43;/ &lt;é=&#34;z!%`,
	} {
		if got := m.all.MaskString(form); got != "<KEY>" {
			t.Errorf("the form of %s becomes %s", library, got)
		}
	}
}
