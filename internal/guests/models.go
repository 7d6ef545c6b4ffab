package guests

import "slices"

// WithoutModel returns a list of crash models without one that only guests have. A list of nothing else stays as it is.
func WithoutModel[M comparable](models []M, ofGuests M) []M {
	if !slices.Contains(models, ofGuests) {
		return models
	}
	if rest := slices.DeleteFunc(slices.Clone(models), func(m M) bool { return m == ofGuests }); len(rest) > 0 {
		return rest
	}
	return models
}
