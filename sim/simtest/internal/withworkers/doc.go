// Package withworkers tests the worker processes of go test, on the tests in its testdata.
package withworkers
