package conformance

import "testing"

var socketCases []testing.InternalTest
