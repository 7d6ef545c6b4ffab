package hosted

// Accounts is the part of Kernel about accounts.
type Accounts interface{}
