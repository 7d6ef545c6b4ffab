package hosted

// Stalls is the part of Kernel about stalls.
type Stalls interface{}
