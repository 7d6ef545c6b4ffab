// Package guestkits has only tests: those of protocoltest's adapters for guests, on testdata/guestprotocols.
// Its files named *_example_test.go are the examples of docs/reference/own-protocol.md.
package guestkits
