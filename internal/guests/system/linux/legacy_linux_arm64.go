package linux

// initLegacy does nothing: arm64 has only the modern calls.
func (s *system) initLegacy() {}
