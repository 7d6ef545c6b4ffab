package overlay

// testEvents tells hooks.Observed when a top-level test begins, and when one fails, with or without a message.
func testEvents() []patch {
	const file, observed = "testing/testing.go", "if simhooks.Leaks && simhooks.Observed != nil "
	return []patch{
		prepend(file, "common.Fail", observed+`{ simhooks.Observed([]byte("failed")) }`),
		prepend(file, "tRunner", observed+`&& t.level == 1 { simhooks.Observed([]byte("test\t0\t" + t.name)) }`),
	}
}
