#!/bin/bash
# A Maelstrom node for unique-ids, or without input a client that just ends. The file bugs says what is wrong with it.
read -r bugs </opt/guest/bugs # missing when simctl runs this script for real, to see if it is a wrapper
colors=(none crimson indigo)
color=${colors[SRANDOM / 325 % 3]} # this divisor gives seeds 1 to 3 the colors in order
case $bugs in
*$color*) echo "error: $color" >&2; exit 3 ;;
unsteady) echo "$(</opt/guest/stderr)" >&2 ;; # simctl's own, which grows after the first seed
esac
while read -r line; do
	[[ $line =~ \"src\":\"([a-z0-9]+)\" ]] && src=${BASH_REMATCH[1]}
	[[ $line =~ \"type\":\"([a-z]+)\" ]] && type=${BASH_REMATCH[1]}
	[[ $line =~ \"msg_id\":([0-9]+) ]] && id=${BASH_REMATCH[1]}
	echo '{"src":"n0","dest":"'$src'","body":{"type":"'$type'_ok","in_reply_to":'$id',"id":'$((++n))'}}'
done
