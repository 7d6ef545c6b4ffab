package delve

import "syscall"

func traced() bool {
	present, _, _ := syscall.NewLazyDLL("kernel32.dll").NewProc("IsDebuggerPresent").Call()
	return present != 0
}
