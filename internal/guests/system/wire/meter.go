package wire

// Kinds of a rerun that measures real CPU time. Such a rerun does not repeat; see guests.Meter.
const (
	Meter    Kind = iota + 30 // event; N: MeterYields or MeterCharges. A Go guest must get it before Boot
	Computed                  // effect: a goroutine or thread pauses after so much computing; Time: its CPU time
)

// What a guest does after much computing.
const (
	MeterYields  = iota + 1 // it lets the others run
	MeterCharges            // it sleeps for as long as it has computed
)

// MostMetered is the CPU time after which a guest stops measuring, so that an endless loop is still a hang.
const MostMetered = 5e9
