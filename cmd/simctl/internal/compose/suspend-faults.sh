#!/bin/sh
# $ANTITHESIS_STOP_FAULTS SECONDS: heals all faults, and suspends them for that time.
case $1 in
'' | . | *[!0-9.]* | *.*.*)
	echo "ANTITHESIS_STOP_FAULTS: got '$1'; want a number of seconds, such as 20" >&2
	exit 2
	;;
esac
echo "{\"distsim_shell\":\"suspend $1\"}" >/dev/antithesis
sleep 0.001 # for the faults to heal
