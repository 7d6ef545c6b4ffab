// Package hashicorpraft tests hashicorp/raft, with bbolt and its TCP transport, as an unmodified program.
// cmd/raftkv is the service; client_test.go and raft_test.go are all that the test adds.
package hashicorpraft
