package linux

// System calls about files that package syscall lacks.
const (
	sysSyncfs    = 267
	sysRenameat2 = 276
)
