// Package conformance holds tests of Linux's behavior that run twice: on the real system, and in a guest.
// A mistake of the system layer would look like a bug of the user's program.
package conformance
