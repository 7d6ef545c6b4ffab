#!/bin/bash
# Creates a database and a user at the first start, through a temporary server in the background.
set -euo pipefail
[[ $1 == mariadbd ]] || exec "$@"
if [[ $(id -u) == 0 ]]; then
	find /var/lib/mysql /run/mysqld ! -user mysql -exec chown mysql: {} +
	exec gosu mysql "$0" "$@"
fi
if [[ ! -d /var/lib/mysql/mysql ]]; then
	mariadb-install-db --auth-root-authentication-method=normal --skip-test-db >/dev/null
	"$@" --skip-networking &
	until mariadb -uroot -e 'SELECT 1' &>/dev/null; do sleep 1; done
	mariadb -uroot < <(echo "CREATE DATABASE $MARIADB_DATABASE; GRANT ALL ON $MARIADB_DATABASE.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$MARIADB_PASSWORD';")
	kill %1
	wait
fi
exec "$@"
