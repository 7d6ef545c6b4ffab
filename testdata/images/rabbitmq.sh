#!/bin/bash
# Gives the data to the server's user.
set -euo pipefail
if [[ $1 == rabbitmq* && $(id -u) == 0 ]]; then
	find /var/lib/rabbitmq ! -user rabbitmq -exec chown rabbitmq {} +
	exec gosu rabbitmq "$0" "$@"
fi
exec "$@"
