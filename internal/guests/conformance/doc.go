// Package conformance holds tests of Linux's behavior that run on the real system, in a Go guest and under the tracer.
// A mistake of the system layer would look like a bug of the user's program.
package conformance
