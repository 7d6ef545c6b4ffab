// Package bugs has twenty small concurrency bugs as ordinary tests. TestBugX has the bug, and TestFixedX runs the
// same test on the repaired code.
package bugs
