package hooks

// An Op is what a goroutine does at a scheduling point.
type Op uint8

const (
	// Of package sync/atomic.
	OpStore Op = iota
	OpUpdate
	OpLoad
	OpSwap
	OpCompareAndSwap

	// Of types in the standard library that are built on it.
	OpContextErr
	OpMapRead
	OpMapWrite
	OpGroupAdd
	OpGroupDone
	OpGroupWait
	OpCondWait
	OpCondSignal

	OpLock
	OpRLock
	OpSend
	OpReceive
	OpClose
	OpPoll // a select with one case and a default
	OpSelect
	OpGo

	// These are only recorded.
	OpSelectDefault
	OpSelectSend
	OpSelectReceive
	OpSelectClosed
	OpSelectTimer
	OpUnlock
	OpSleep
	OpWake
	OpStall
	OpHold  // a stall before the first statement
	OpError // t.Error or the like
	OpEnd   // the tests have passed

	Ops // how many there are
)
