#!/usr/bin/env python3
import subprocess
from helper_assert import always

stored = subprocess.check_output(["redis-cli", "-h", "redis", "smembers", "orders"], text=True).split()
with open("/tmp/acknowledged") as acknowledged:
    lost = sorted(set(acknowledged.read().split()) - set(stored))
always(not lost, "acknowledged orders are kept", {"lost": lost})
