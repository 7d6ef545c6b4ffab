package reenact

import "distsim/internal/plan/schedule"

// A walkStyle is what one walk prefers. Each has only some ingredients, since they hinder each other (swarm testing).
// Chances are in percent.
type walkStyle struct {
	length int // in messages, before the healthy end
	epoch  int // likewise, at most
	cue    int // that a broadcast ends the epoch

	absence  int // that an epoch has a minority of the servers away
	asleep   int // that it leaves out a client
	link     int // that it has a link cut
	reboots  int // that it begins with a restart
	stall    int // that it has a disk stalled
	ofLeader int // that the leader is the victim

	omit      int // that a message misses its turn if no operation needs its type
	thin      int // or if it is part of a broadcast
	lose      int // or anyway
	park      int // that one which has missed its turn is kept
	duplicate int // that one is kept although it has arrived
	release   int // that a step delivers one that was kept
	stale     int // that one of those arrives next to a new one of its type
	echo      int // that at the end of an epoch, a server which is away gets new requests and old messages
	request   int // that a server gets the clients' requests as soon as a peer has made it broadcast

	shuffle  int // that a step takes any message, and not the oldest
	early    int // that a timer fires although messages are waiting
	anyTimer int // that a timer is that of any node, and not the next one
}

func (r *Random) pick(values ...int) int { return values[r.Intn(len(values))] }

func (r *Random) walkStyle(name schedule.Schedules) walkStyle {
	s := walkStyle{
		asleep:    r.pick(0, 50, 60),
		omit:      r.pick(0, 100, 100),
		thin:      r.pick(0, 0, 25),
		park:      r.pick(0, 50),
		duplicate: r.pick(0, 12),
		release:   3,
		stale:     r.pick(0, 30),
		request:   r.pick(0, 50, 100),
		shuffle:   r.pick(0, 100, 100),
		reboots:   r.pick(0, 30),
		stall:     r.pick(0, 40),
		lose:      r.pick(0, 10),
		echo:      r.pick(0, 0, 100),
		early:     r.pick(0, 0, 10),
	}
	switch name {
	case schedule.BareQuorums:
		s.length = r.pick(100, 250)
		s.epoch = 30
		s.thin = r.pick(40, 50)
		s.park = r.pick(50, 100)
		s.release = r.pick(3, 10)
		s.shuffle = 100
		s.anyTimer = r.pick(0, 40)
	case schedule.ChangingLeaders:
		s.length = r.pick(250, 700)
		s.epoch = r.pick(25, 50)
		s.cue = r.pick(5, 15)
		s.absence = r.pick(70, 100)
		s.ofLeader = 90
	case schedule.StaleLeaders:
		s.length = r.pick(400, 700)
		s.epoch = r.pick(60, 120)
		s.absence = 60
		s.ofLeader = 90
		s.omit = r.pick(0, 0, 100)
		s.asleep, s.thin, s.echo = 40, 0, 100
	case schedule.Restarts:
		s.length = r.pick(200, 400)
		s.epoch = r.pick(16, 40)
		s.cue = r.pick(0, 15)
		s.absence = r.pick(60, 100)
		s.link = r.pick(0, 60)
		s.reboots = r.pick(15, 70, 70)
		s.ofLeader = r.pick(0, 85)
		s.anyTimer = r.pick(0, 40)
	}
	return s
}
