#!/usr/bin/env -S python3 -S
import sys, time
from rpc import call


def stored():
    while True:
        try:
            return call("store", "list")
        except OSError:
            time.sleep(1)


with open("/tmp/acknowledged", "a+") as file:
    file.seek(0)
    if set(file.read().split()) - set(stored()):
        sys.exit("an acknowledged id is lost")
