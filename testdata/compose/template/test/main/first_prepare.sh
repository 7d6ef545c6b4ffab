#!/bin/sh
set -e
redis-cli -h redis del orders >/dev/null
: >/tmp/acknowledged
