// Package words reads and shortens the texts of programs: log lines, operations and the titles of packets.
//
//	words.go   words, identifiers and the shape of a text
//	quote.go   quotations that keep the words which matter
//	binary.go  binary data in a text
package words
