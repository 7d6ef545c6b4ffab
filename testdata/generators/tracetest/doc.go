// Package tracetest writes traces as guests leave them, for the tests of the code that reads such traces.
//
//	script.go  nodes, operations, faults and disks
//	socket.go  connections and their packets
//	want.go    checks a text for its parts, and a rule against its controls
package tracetest
