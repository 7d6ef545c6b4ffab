package cli_test

import (
	"strings"
	"testing"
)

func TestInitLeadsToATest(t *testing.T) {
	in := inProject(t, fixedStore)
	in.write("compose.yaml", "services:\n  store:\n    build: .\n    privileged: true\n")
	in.write("Dockerfile", "FROM debian\nWORKDIR /app\nCOPY . .\nCMD [\"sh\", \"store.sh\"]\n")

	in.prints("test", 2, "compose.yaml:4: services.store.privileged: ", "\n    privileged: !reset null\n")
	in.prints("test --init --seeds 1", 2, "leave out --seeds")
	in.prints("test --init", 0, "wrote compose.sim.yaml", "Replace each TODO")
	in.prints("test --init", 2, "exists already")
	in.prints("test", 2, "services.probe.command: replace TODO")

	draft := strings.ReplaceAll(in.read("compose.sim.yaml"), "TODO", "sh writer.sh")
	in.write("compose.sim.yaml", strings.Replace(draft, "sh writer.sh", "./absent", 1))
	in.prints("test", 2, "compose.sim.yaml:11: services.probe.command: ")
	in.write("compose.sim.yaml", draft)
	in.prints("test --seeds 1", 2, "nothing checks them")
	in.prints("test --seeds 1 --accept no-checker", 0, "PASS")
}
