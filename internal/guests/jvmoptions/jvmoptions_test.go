package jvmoptions

import (
	"slices"
	"testing"
)

// A JVM refuses to start with two collectors.
func TestTheUsersCollectorStands(t *testing.T) {
	for _, c := range []struct {
		args, env []string
		serial    bool
	}{
		{[]string{"-Xmx1g", "-jar", "app.jar"}, []string{"JAVA_OPTS=-XX:+UseG1GC"}, true}, // only scripts read that
		{[]string{"-XX:+UseG1GC", "-jar", "app.jar"}, nil, false},
		{[]string{"Main"}, []string{`JAVA_TOOL_OPTIONS=-Xmx1g "-XX:+UseZGC"`}, false},
		{[]string{"@options", "Main"}, nil, false},
	} {
		if got := ForCommand(c.args, c.env); slices.Contains(got, "-XX:+UseSerialGC") != c.serial {
			t.Errorf("%q with %q gets %q", c.args, c.env, got)
		}
	}
}
