package linux

// System calls about files that package syscall lacks.
const (
	sysSyncfs    = 306
	sysRenameat2 = 316
)
