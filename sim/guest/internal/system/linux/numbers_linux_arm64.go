package linux

import "syscall"

const (
	archName    = "arm64"
	machineName = "aarch64"
	auditArch   = 0xc00000b7 // AUDIT_ARCH_AARCH64
)

// System calls that package syscall lacks, or names differently by architecture.
const (
	sysFstatat       = syscall.SYS_FSTATAT
	sysGetrandom     = syscall.SYS_GETRANDOM
	sysCopyFileRange = 285
)
