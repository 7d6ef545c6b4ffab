// Package nats tests a released nats-server with JetStream, unmodified, through the official client. Copy it
// to test a service that needs a configuration file and a setup step: client_test.go is the workload,
// nats_test.go the cluster and the checks.
package nats
