"""client.py submit HOST submits some ids, and client.py audit HOST lists them."""
import sys, time
from history import op, unique
from rpc import call

verb, host = sys.argv[1:]
if verb == "audit":
    with op(0, "effects") as o:
        o.value = call(host, "list")
else:
    for _ in range(6):
        time.sleep(0.3)
        with op(0, "submit", unique()) as o:
            call(host, "submit", o.value)
