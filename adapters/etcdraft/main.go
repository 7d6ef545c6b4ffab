// Command etcdraft is simctl with a scenario for the Raft library of etcd beside those that
// are built in:
//
//	go run . run etcd-raft --seed 1
//
// and with bugs to put into the library. They are patches in testdata/zoo, hunted as
// `simctl zoo` does:
//
//	go run . bugs [--all | NAME|NUMBER…]
package main

import (
	"fmt"
	"os"

	"distsim/cmd/simctl/cli"
	"distsim/scenarios"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "bugs" {
		os.Exit(bugs(os.Args[2:]))
	}
	os.Exit(simctl())
}

func simctl() int { return cli.Main(append(scenarios.All(), etcdRaft())...) }

// bugs is `simctl zoo` over a copy of the library. It runs in this module's folder.
func bugs(args []string) int {
	dir, err := workshop()
	if dir != "" {
		defer os.RemoveAll(dir)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "etcdraft:", err)
		return 2
	}
	os.Args = append([]string{os.Args[0], "zoo", "--root", dir, "--main", "."}, args...)
	return simctl()
}
