// Package etcd tests released etcd servers, unmodified, through the official client. Copy it to test a
// service that has a main package and a Go client: client_test.go is the workload, etcd_test.go the cluster
// and the checks.
//
//	go test                                      # a few seeds of the current release
//	DISTSIM_SWEEP=1 go test -timeout 1h          # more seeds, and known bugs of old releases
//	go test -run 'TestEtcd/members=1' -release v3.5.4   # watch an old release lose a write
//
// The first build of each release takes minutes.
package etcd
