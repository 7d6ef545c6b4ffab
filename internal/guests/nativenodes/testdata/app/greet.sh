#!/usr/bin/env sh
echo "$0"
cat "${0%/*}/greeting"
