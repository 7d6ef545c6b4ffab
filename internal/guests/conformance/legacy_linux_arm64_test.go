package conformance

import "testing"

// legacyCases is empty: arm64 has only the modern calls.
var legacyCases []testing.InternalTest
