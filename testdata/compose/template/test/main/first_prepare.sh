#!/bin/sh
set -e
redis-cli -h redis del orders
: >/tmp/acknowledged
