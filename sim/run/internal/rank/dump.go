package rank

func dump(*evidence, []*candidate) {}
