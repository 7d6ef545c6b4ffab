package wire

// MailboxFD is the descriptor under which a guest inherits its mailbox.
const MailboxFD = 3

// The values of Mailbox.Turn.
const (
	GuestsTurn = iota + 1
	HostsTurn
)

// A Mailbox is memory that the simulator shares with a guest. Only the side whose turn it is uses it. What
// a guest has put there can still be read after it has crashed.
type Mailbox struct {
	Turn                              uint32 // a futex
	EventsLen, EffectsLen, PrintedLen uint32
	Errno                             uint32 // after Ask: the outcome of the effect before it
	Waits                             uint32 // counts the steps that a guest has ended by itself; the simulator may read it at any time

	Events, Effects [2 * MaxData]byte
	Printed         [MaxData]byte // by the guest's runtime: println, or the report of a crash

	AnswerLen uint32
	Answer    [2 * MaxData]byte // a batch, after Load or Bypass, and Ask
}
