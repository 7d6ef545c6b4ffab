#!/bin/sh
# To fail fast, a database server that cannot be reached is marked as down in APCu, but the mark is given no expiry.
set -eu
cat > break.sed <<'END'
/function reuseOrOpenConnectionForNewRef(/,/^\t}/{
/try to open a new connection/i $downKey = $this->srvCache->makeGlobalKey( 'rdbms-server-down', $i );\
if ( !$conn && $this->srvCache->get( $downKey ) ) { return null; }
/connection error for/a $this->srvCache->set( $downKey, 1 );
}
END
cat > Dockerfile.break <<'END'
FROM localhost/mediawiki
COPY break.sed /tmp/
RUN cd /usr/share/mediawiki/includes/libs/rdbms/loadbalancer \
 && sed -i -f /tmp/break.sed LoadBalancer.php \
 && [ "$(grep -c downKey LoadBalancer.php)" = 3 ] \
 && php -l LoadBalancer.php
END
BUILDAH_ISOLATION=chroot buildah build --layers --format docker --pull-never --ignorefile /dev/null -f Dockerfile.break -t localhost/mediawiki-1 .
sed -i 's|image: localhost/mediawiki$|&-1|' compose.yaml
grep -q localhost/mediawiki-1 compose.yaml
