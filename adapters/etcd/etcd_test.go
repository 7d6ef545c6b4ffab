package etcd

import (
	"testing"

	"distsim/sim/simtest"
)

func TestEtcd(t *testing.T) {
	simtest.Run(t, simtest.Config{System: Scenario(), Seeds: 3, Repeat: 1}, nil)
}
