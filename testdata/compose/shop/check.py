"""The test: "buy" places orders, and "audit" lists those that were shipped."""
import json, random, sys, time
from urllib.request import Request, urlopen

from history import op, unique


def call(method, path):
    return urlopen(Request("http://web:8000" + path, method=method), timeout=3)


if sys.argv[1] == "buy":
    for _ in range(5):
        time.sleep(random.random())
        with op(0, "submit", unique()) as o:
            call("PUT", "/orders/" + o.value)
else:
    with op(0, "effects", key="shipment") as o:
        o.value = json.load(call("GET", "/shipments"))
