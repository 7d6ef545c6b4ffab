#!/bin/sh
# PostgreSQL is tuned for speed with fsync and full page writes off, so a power loss can take or corrupt its tables.
set -eu
sed -i '/image: postgres:/a\    command: postgres -c fsync=off -c full_page_writes=off' compose.yaml
grep -q fsync=off compose.yaml
