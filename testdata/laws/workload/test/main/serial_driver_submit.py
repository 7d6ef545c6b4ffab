#!/usr/bin/env -S python3 -S
import os, time
from rpc import call

for _ in range(3):
    id = os.urandom(4).hex()
    try:
        call("store", "submit", id)
        with open("/tmp/acknowledged", "a") as file:
            file.write(id + "\n")
    except OSError:
        pass
    time.sleep(0.3)
