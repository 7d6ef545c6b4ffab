// Package misuse marks the errors of a checker that are the fault of the workload. A run that gets one
// has no verdict; any other error of a checker is a violation.
package misuse

// Workload is an error about operations that a checker cannot judge, whatever the system answers.
type Workload struct{ Err error }

func (w Workload) Error() string { return w.Err.Error() }

// Unwrap is the error itself.
func (w Workload) Unwrap() error { return w.Err }

// Foreign is an error about an operation that is not of the checker's kind. It counts as any other error, unless the
// checker is combined with others: then it is asked again, with only its own operations.
type Foreign struct {
	Err  error
	Owns func(input any) bool
}

func (f Foreign) Error() string { return f.Err.Error() }

// Malformed is an error about an answer that does not fit its request. It counts as any other error, unless the history
// was falsified.
type Malformed struct{ Err error }

func (m Malformed) Error() string { return m.Err.Error() }

// Unwrap is the error itself.
func (m Malformed) Unwrap() error { return m.Err }

// NotA marks the error of a checker whose operations are those with an input of one type.
func NotA[Input any](err error) error {
	return Foreign{err, func(input any) bool {
		_, ok := input.(Input)
		return ok
	}}
}
