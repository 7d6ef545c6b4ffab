#!/usr/bin/env python3
"""An echo server with the endless loop that its argument names."""
import json
import sys
import threading
import time

loop = sys.argv[1]
lock, started = threading.Lock(), False


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def spin():
    while True:
        with lock:
            time.monotonic()


def tick():
    while True:
        time.sleep(0.001)
        for node in nodes:
            send(node, type="tick")


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
        send(message["src"], type="init_ok", in_reply_to=body["msg_id"])
    elif body["type"] == "ping":
        for _ in range(2 if loop == "branching" and body["hops"] % 8 == 0 else 1):
            send(message["src"], type="ping", hops=body["hops"] + 1)
    elif body["type"] == "echo":
        if loop == "spin":
            spin()
        while loop == "compute":
            pass
        send(message["src"], type="echo_ok", in_reply_to=body["msg_id"], echo=body["echo"])
        if loop == "ping-each" or loop in ("ping-once", "branching") and not started:
            send(nodes[nodes.index(me) - 1], type="ping", hops=1)
        if loop == "spin-aside" or loop == "tick" and not started:
            threading.Thread(target=tick if loop == "tick" else spin, daemon=True).start()
        started = True
