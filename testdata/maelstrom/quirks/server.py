#!/usr/bin/env python3
"""A server for every workload on one node, which is correct unless it is told otherwise.

server.py QUIRK       has a quirk; so does QUIRK in the environment
server.py TYPE JSON   merges an object into each response to that type of request, or with "envelope" into each message
"""
import json
import os
import sys
from collections import defaultdict

quirk, patch = (sys.argv[1:] + ["", "{}"][len(sys.argv) - 1 :])[:2]
quirk = quirk or os.environ.get("QUIRK")
items, deltas, registers, commits = [], [], {}, {}
logs = defaultdict(list)
broadcasting = False


class Refusal(Exception):
    pass


def on_read(body):
    if "key" in body:
        if body["key"] not in registers:
            raise Refusal(20)
        return {"value": registers[body["key"]]}
    if quirk == "debug-key" and len(items) == 2:
        return {"messages": items, "debug": True}
    return {"messages": items} if broadcasting else {"value": sum(deltas) if deltas else items or 0}


def on_add(body):
    added = deltas if "delta" in body else items
    added.append(body.get("delta", body.get("element")))
    if quirk == "refuses-but-adds" and len(added) % 3 == 0:
        raise Refusal(11)


def on_cas(body):
    if quirk == "no-cas" or on_read(body)["value"] != body["from"]:
        raise Refusal(22)
    registers[body["key"]] = body["to"]


def on_txn(body):
    for step in body["txn"]:
        if step[0] == "append":
            logs[step[1]].append(step[2])
        elif step[0] == "w":
            registers[step[1]] = step[2]
        else:
            step[2] = list(logs[step[1]]) or registers.get(step[1])
    return {"txn": body["txn"]}


def on_send(body):
    logs[body["key"]].append(body["msg"])
    return {"offset": len(logs[body["key"]]) - 1}


def on_poll(body):
    wanted = list(body["offsets"].items())
    if quirk == "needs-a-key" or quirk == "one-offset" and wanted:
        lowest = min(start for _, start in wanted)
        wanted = [(key, lowest) for key, _ in wanted]
    if quirk == "last-keys":
        wanted = wanted[-9:]
    return {"msgs": {key: list(enumerate(logs[key]))[start:] for key, start in wanted}}


def on_commit_offsets(body):
    if quirk == "commits-one-key" and len(body["offsets"]) > 1:
        raise Refusal(10)
    for key, offset in body["offsets"].items():
        commits[key] = max(offset, commits.get(key, 0))


def on_list_committed_offsets(body):
    if quirk == "lists-one-key":
        (_,) = body["keys"]
    if quirk == "no-listing":
        raise Refusal(10)
    return {"offsets": {key: commits[key] for key in body["keys"] if key in commits}}


def on_init(body):
    print("init", body["node_id"], *body["node_ids"], file=sys.stderr)


def on_topology(body):
    global broadcasting
    broadcasting = True


def on_broadcast(body):
    items.append(body["message"])


def on_write(body):
    registers[body["key"]] = body["value"]


def on_echo(body):
    return {"echo": "hello" if quirk == "hello" else body["echo"]}


def on_generate(body):
    items.append(None)
    return {"id": len(items)}


for line in sys.stdin:
    message = json.loads(line)
    request, client = message["body"], message["src"]
    if quirk == "knows-two-clients":
        assert client in ("c0", "c5", "c6"), f"who is {client}?"
    kind = request["type"]
    response = {"type": kind + "_ok", "in_reply_to": request["msg_id"]}
    try:
        response.update(globals()["on_" + kind](request) or {})
    except Refusal as refusal:
        response.update(type="error", code=refusal.args[0])
    if quirk == kind:
        response.update(json.loads(patch))
    envelope = {"src": message["dest"], "dest": client, "body": response}
    print(json.dumps(dict(envelope, **json.loads(patch if quirk == "envelope" else "{}"))), flush=True)
