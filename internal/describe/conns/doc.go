// Package conns is the one model of the connections of a recorded run: their handshakes, messages, pairs of requests and
// replies, and ends. It is built from what the decoder of each connection knows, and never from the text of a record.
// Counterexamples, chains of waits and pages all read it.
//
// Replies of Redis, PostgreSQL and HTTP/1.1 are paired in their order, also in pipelines and batches. Those of an unknown
// protocol are paired if requests never overlap, or if each line gets one line that repeats no word of a request. Nothing
// is paired over UDP.
//
//	conn.go         a connection, and what its session holds
//	message.go      a message, and what has become of it
//	read.go         finds them in a trace
//	pair.go         gives each request its reply
//	transaction.go  the transaction that the commands of a connection leave open
package conns
