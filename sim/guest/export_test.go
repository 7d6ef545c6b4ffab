package guest

// From returns p, to be built from another folder than the test's.
func (p Program) From(dir string) Program {
	p.target.Dir = dir
	return p
}
