package container

import (
	"strings"
	"testing"
)

func TestEachElementOfAListIsMasked(t *testing.T) {
	for _, list := range []string{
		"hunter1,hunter2,hunter3", "hunter1, hunter2, hunter3", "hunter1;hunter2;hunter3", "hunter1 hunter2\thunter3", "hunter1|hunter2|hunter3",
		"hunter1:hunter2:hunter3", "hunter1\nhunter2\r\nhunter3\n", "[hunter1, hunter2, hunter3]", "{hunter1,hunter2,hunter3}",
		`["hunter1","hunter2","hunter3"]`, `['hunter1', 'hunter2', 'hunter3']`, `["hunter\u0031", ["hunter2"], {"password": "hunter3"}]`,
		`{"password":["hunter1","hunter2"],"old":["hunter3"]}`, "{\n\"password\": [\"hunter1\",\n\"hunter2\",\"hunter3\"]}",
		"old=hunter1,new=hunter2,hunter3", "LEVEL=1\nKEYS=\"hunter1;hunter2;hunter3\"", "password:\n- hunter1\n- hunter2\n- hunter3",
	} {
		const text, want = "password hunter1 hunter2 hunter3", "password <V> <V> <V>"
		if got := OfEnvironment([]string{"V=" + list}).MaskString(text); got != want {
			t.Errorf("with the list %q, got %q, want %q", list, got, want)
		}
	}
	for _, c := range []struct{ value, text, want string }{
		{"aGk7eA==,b3RoZXI=", "aGk7eA== b3RoZXI=", "<V> <V>"},
		{"zq71,zq72", "zq71 zq711", "<V> zq711"},
		{`["to be, or not", "x"]`, "to be, or not; x", "<V>; x"},
		{"localhost:6379", "localhost", "localhost"},
		{"postgres://app:hunter2@db/shop", "postgres hunter2", "postgres <V>"},
	} {
		if got := OfEnvironment([]string{"V=" + c.value}).MaskString(c.text); got != c.want {
			t.Errorf("with the value %q, got %q, want %q", c.value, got, c.want)
		}
	}
}

func TestTheUsualEncodingsOfASecretAreMasked(t *testing.T) {
	var own, other Masker
	own.addLines("KEY", `ab+/ <é>?~"z~~`)
	other.addLines("KEY", `ab+/ <é>!~"z~~`)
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
	var m Masker
	m.addLines("KEY", `a+/ <é="z!%`)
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
