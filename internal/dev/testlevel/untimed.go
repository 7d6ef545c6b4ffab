package testlevel

import "os"

// Our tests compare reports, which must not depend on the speed of this machine. Their child processes inherit the variable.
func init() { _ = os.Setenv("DISTSIM_UNTIMED", "1") }
