// Package conns is the one model of the connections of a recorded run: their handshakes, messages, pairs of requests and
// replies, and ends. It is built from what the decoder of each connection knows, and never from the text of a record.
// Counterexamples, chains of waits and pages all read it.
//
//	conn.go         a connection, and what its session holds
//	message.go      a message, and what has become of it
//	read.go         finds them in a trace
//	pair.go         gives each request its reply
//	transaction.go  the transaction that the commands of a connection leave open
package conns
