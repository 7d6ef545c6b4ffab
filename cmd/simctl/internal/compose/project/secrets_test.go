package project

import "testing"

func TestWhatIsMasked(t *testing.T) {
	for _, c := range []struct{ name, value, text, want string }{
		{"V", "anything", "has anythings", "has <V>s"},
		{"V", "zq7", "zq7 azq7 zq7a (zq7)", "<V> azq7 zq7a (<V>)"},
		{"V", "db://app:hunter2@db", "hunter2", "<V>"},
		{"V", "Host=db;Any=hunter2", "db hunter2", "db <V>"},
		{"V", `{"any": "hunter2"}`, "hunter2", "<V>"},
		{"V", "https://hooks/services/hunter2go", "POST /services/hunter2go, hunter2go", "POST /<V>, <V>"},
		{"V", "Bearer hunter2", "hunter2", "<V>"},
		{"V", "hunter1,hunter2", "hunter1 hunter2", "<V> <V>"},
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
