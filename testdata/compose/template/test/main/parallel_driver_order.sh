#!/bin/sh
# Adds orders, and notes those that Redis acknowledges. Under faults, an error is no failure.
for i in 1 2 3; do
	if [ "$(redis-cli -h redis sadd orders "$$.$i")" = 1 ]; then
		echo "$$.$i" >>/tmp/acknowledged
	fi
	sleep 0.2
done
