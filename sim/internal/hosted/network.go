package hosted

// Network is the part of Kernel about network.
type Network interface{}
