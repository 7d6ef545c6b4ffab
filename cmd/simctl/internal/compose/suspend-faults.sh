#!/bin/sh
# $ANTITHESIS_STOP_FAULTS SECONDS: heals all faults, waits for the services that are stopping, and then suspends the faults for that time.
case $1 in
'' | . | *[!0-9.]* | *.*.*)
	echo "ANTITHESIS_STOP_FAULTS: got '$1'; want a number of seconds, such as 20" >&2
	exit 2
	;;
esac
: >/dev/shm/distsim-calm
echo "{\"distsim_shell\":\"suspend $1\"}" >/dev/antithesis
sleep 0.001 # for the faults to heal
until [ -s /dev/shm/distsim-calm ]; do
	sleep 0.1 # calmPoll in scheduler.go
done
