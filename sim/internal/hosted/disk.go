package hosted

// Disk is the part of Kernel about disk.
type Disk interface{}
