#!/bin/bash
# At the first start, a temporary server becomes a daemon on loopback, and logs through /proc.
set -euo pipefail
[[ $1 == mongod ]] || exec "$@"
if [[ $(id -u) == 0 ]]; then
	find /data/db /data/configdb ! -user mongodb -exec chown mongodb {} +
	chown --dereference mongodb "/proc/$$/fd/1" "/proc/$$/fd/2"
	exec gosu mongodb "$0" "$@"
fi
if [[ ! -e /data/db/WiredTiger ]]; then
	"$@" --fork --bind_ip 127.0.0.1 --logpath "/proc/$$/fd/1" --logappend --pidfilepath /tmp/temporary.pid
	"$@" --shutdown --pidfilepath /tmp/temporary.pid
fi
exec "$@" --bind_ip_all
