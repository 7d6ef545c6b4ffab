// Package tester makes the import of labrpc indirect.
package tester

import _ "distsim/cmd/simctl/internal/stress/testdata/course/labrpc"
