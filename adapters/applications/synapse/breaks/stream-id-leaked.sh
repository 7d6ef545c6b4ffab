#!/bin/sh
# Stream IDs are marked as finished only if their write succeeds, so one failed write holds back the stream's position for good.
set -eu
cat > Dockerfile.break <<'END'
FROM localhost/synapse
USER root
RUN cd /usr/local/lib/python3*/site-packages/synapse/storage/util \
 && sed -i 's/^ \{8\}self.id_gen._mark_ids_as_finished(/        if exc_type is None:\n    &/' id_generators.py \
 && grep -A1 'if exc_type is None:' id_generators.py | grep -q _mark_ids_as_finished \
 && python -m compileall -q id_generators.py
USER synapse
END
BUILDAH_ISOLATION=chroot buildah build --layers --format docker --pull-never -f Dockerfile.break -t localhost/synapse-1 .
sed -i 's|image: localhost/synapse$|&-1|' compose.yaml
grep -q localhost/synapse-1 compose.yaml
