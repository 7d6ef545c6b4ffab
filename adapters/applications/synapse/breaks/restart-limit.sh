#!/bin/sh
# Restarts are limited to five against crash loops, but Synapse exits at once if it starts while its database is away.
set -eu
sed -i '/image: localhost\/synapse$/{n;s/restart: unless-stopped/restart: on-failure:5/;}' compose.yaml
[ "$(grep -c on-failure:5 compose.yaml)" = 2 ]
