package stress

// isLab reports whether the tests import, directly or not, the labrpc package of MIT's course 6.5840. It is known
// after findModules, and so before they are compiled.
func (p *Package) isLab() bool { return p.labrpc != "" }
