package linux

import "syscall"

const (
	archName    = "amd64"
	machineName = "x86_64"
	auditArch   = 0xc000003e // AUDIT_ARCH_X86_64
)

// System calls that package syscall lacks, or names differently by architecture.
const (
	sysFstatat       = syscall.SYS_NEWFSTATAT
	sysGetrandom     = 318
	sysCopyFileRange = 326
)
