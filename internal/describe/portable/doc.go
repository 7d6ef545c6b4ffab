// Package portable is a run as a file of JSON lines, which other builds and other programs can
// read and compare.
//
//	run := portable.Of(portable.Header{Scenario: "raft", Seed: 57}, trace, history, nil)
//	err := run.Write(file)
//
//	again, err := portable.Read(file) // equals run
//
// The first line is a Header. It counts what follows: the records of the trace in order, the
// operations of the clients as they began, and the findings. Each is one line:
//
//	{"format":"distsim-run","version":1,"scenario":"raft","seed":57,…,"records":5120,"operations":200,"findings":1}
//	{"seq":3,"at":0,"node":"n1","inc":1,"kind":"send","cause":2,"name":"raft.Vote","peer":"n2","k":1,"due":4100000,"text":"{Term:1}"}
//	{"op":"c1#1","process":1,"call":"put(k1,\"c1#1\")","outcome":"ok","answer":"…","invoked":58,"returned":90,…}
//	{"property":"linearizable","verdict":"violated","detail":"…","at":812000000,"seq":4711,"nodes":["c1"],"ops":["c1#1"]}
//
// The keys have a fixed order, and those of a record that hold nothing are absent: equal runs give
// equal bytes. Times are nanoseconds of true virtual time since the start. Nodes, kinds and fates are
// spelled as in a transcript. A record names others by their seq.
//
// Writer and Scanner go through a run line by line, for those that are long. A Scanner tells a
// file that was cut off, or damaged, by the line. It ignores keys that it does not know; a change
// that readers must know of has another version.
//
// Limits: a line has at most MaxLine bytes. A byte of a text that is not UTF-8 is spelled \xff.
//
// Contents: line.go the lines · of.go made from a trace · run.go all of them at once ·
// writer.go, scanner.go one by one · order.go which line comes when · values.go texts by name.
package portable
