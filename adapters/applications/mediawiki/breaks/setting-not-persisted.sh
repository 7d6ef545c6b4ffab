#!/bin/sh
# The database starts read-only, as replicas do, and is made the primary once with SET GLOBAL, which its next start forgets.
set -eu
cat > operator.sql <<'END'
GRANT ALL ON *.* TO 'operator'@'%' IDENTIFIED BY 'operator-secret';
END
sed -i '/image: localhost\/mariadb$/a\    command: mariadbd --read-only --init-file=/operator.sql
s|db:/var/lib/mysql|&, ./operator.sql:/operator.sql:ro|' compose.yaml
[ "$(grep -c operator.sql compose.yaml)" = 2 ]
sed -i -f - setup.sh <<'END'
/run.php install /i php -r '(new mysqli("db", "operator", "operator-secret"))->query("SET GLOBAL read_only = 0");'
END
grep -q read_only setup.sh
