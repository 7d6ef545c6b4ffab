package servers

import (
	"fmt"
	"path/filepath"
	"strings"

	"distsim/sim/guest"
)

// prepared returns the disk that a shell script leaves. It runs in the simulator, with the installation's tools in PATH.
func (in installation) prepared(base *guest.Image, script string) *guest.Image {
	sh := guest.Installed("/bin/sh")
	sh.Image, sh.Mounts = base, in.mounts()
	sh.Env = []string{"PATH=" + filepath.Dir(in.path) + ":/usr/bin:/bin"}
	sh.Files = map[string]string{"/tmp/prepare.sh": script}
	return sh.Prepared("-e", "/tmp/prepare.sh")
}

// appendTo returns a line of a script that appends a text and a newline to a file.
func appendTo(path, text string) string {
	return fmt.Sprintf("printf '%%b\\n' '%s' >>%s\n", escapes.Replace(text), path)
}

// escapes protect a text from printf and the shell, and from the expansion of placeholders: '{n}' is an array in SQL.
var escapes = strings.NewReplacer(`\`, `\\`, `'`, `\0047`, `{`, `\0173`)
