#!/bin/sh
# $ANTITHESIS_STOP_FAULTS: ends the fault phase, and returns when all faults have healed.
echo '{"distsim_shell":"calm"}' >/dev/antithesis
until [ -s /dev/shm/distsim-calm ]; do
	sleep 1
done
