package evidence

// A Proof is what the trace has for one sentence of a chain of waits, and for its path to the violation.
type Proof struct {
	Claim   Claim    `json:"-"`
	Node    uint32   `json:"-"`                 // a sim.NodeID
	Records []uint64 `json:"records,omitempty"` // see the claims
	Thread  int64    `json:"-"`                 // in the final snapshot, if the claim or the link is about one

	Link Link     `json:"-"` // "": there is no path, so the sentence is a hint
	Via  []uint64 `json:"-"` // see the links
	From *Proof   `json:"-"` // of the sentence that the link leads from; nil: it leads from the violation
}

// A Claim is the kind of statement that a sentence makes.
type Claim string

// The claims, each with its records.
const (
	OperationOpen    Claim = "operation is open"    // its invocation
	OperationsFailed Claim = "operations failed"    // their ends
	ThreadWaits      Claim = "thread waits"         // none
	HoldsMutex       Claim = "thread holds mutex"   // none
	FunctionEnded    Claim = "function has ended"   // the fault before which a goroutine ran it
	Connecting       Claim = "waits to connect"     // the SYN
	Unanswered       Claim = "waits for a reply"    // the request
	NoData           Claim = "waits for data"       // the SYN, and the subscription or the last request if there is one
	Repeated         Claim = "has sent repeatedly"  // the requests, or the SYNs
	NotSentAgain     Claim = "no longer sends"      // the last such request
	LastRequest      Claim = "has gone silent"      // its last request, or its last SYN
	StillSends       Claim = "still sends"          // one such request
	Unread           Claim = "has not read"         // the request, and the arrival of its reply
	HoldsLocks       Claim = "session holds locks"  // the request that got them, and the session's last one
	Down             Claim = "is down"              // the crash or exit
	KeepsExiting     Claim = "keeps exiting"        // the exits
	OnlyLoopback     Claim = "listens on localhost" // none
	Logged           Claim = "has logged"           // the last line of each entry
)

// A Link is why a sentence bears on the one before it, or on the violation.
type Link string

// The links, each with the records in Via.
const (
	Named     Link = "the violation names its node"                   // none
	Probe     Link = "it is a client, and none makes progress"        // none
	CarriesID Link = "its request has the violation's id"             // the request or its reply
	Blocks    Link = "that thread is blocked on its connection"       // the SYN
	Holds     Link = "its thread holds that mutex"                    // none
	Serves    Link = "its node is the server of that request"         // the request, or the SYN
	During    Link = "the client sent it for its only open operation" // the invocation, and the request
	Descends  Link = "a chain of causes without a timer joins them"   // the earlier record, and the later
	SharesID  Link = "it has an id of that work"                      // the invocation or arrival, and the request
)
