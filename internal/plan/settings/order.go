package settings

import (
	"time"

	"distsim/sim"
)

// A Service is a part of a world that starts once others are ready, as with depends_on in a Compose file. One that has
// neither servers nor a job only delays the clients.
type Service struct {
	Name    string
	Servers []uint32
	Needs   []Need

	Patience time.Duration // for its servers to become healthy, if that is longer than usual

	Job      func() sim.Node // runs to its end as the setup client; may be nil
	Attempts int             // that the job gets to succeed; 0: as many as time allows
}

// A Need is a service that must have started. If that is a job, it must have succeeded.
type Need struct {
	Service int  // its index in Facts.Order
	Healthy bool // its servers must have had 1 in the view field "ready"
	Checked bool // and in the field "healthy"
}
