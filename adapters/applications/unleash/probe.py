"""Turns a flag on through each replica, and waits for its effects."""
import json
import sys
import time
import uuid
from datetime import datetime, timezone
from urllib.request import Request, urlopen

ONE = "http://unleash-web-1:4242/api"
TWO = "http://unleash-web-2:4242/api"
HOOKS = "http://hooks:8000/"
ADMIN = "*:*.test-admin"
BACKEND = "default:development.test-backend"
FRONTEND = "default:development.test-frontend"
FLAGS = "/admin/projects/default/features"


def call(method, url, body=None, token=ADMIN):
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": token, "Content-Type": "application/json"}
    with urlopen(Request(url, data, headers, method=method), timeout=10) as reply:
        return reply.read().decode()


def wait_for(problem, condition):
    for _ in range(15):
        if condition():
            return
        time.sleep(1)
    sys.exit(problem)


def usage():
    rows = json.loads(call("GET", ONE + "/admin/client-metrics/features/counted/raw"))
    return sum(row["yes"] for row in rows["data"])


def report_usage(api):
    now = datetime.now(timezone.utc).isoformat()
    bucket = {"start": now, "stop": now, "toggles": {"counted": {"yes": 1, "no": 0}}}
    call("POST", api + "/client/metrics", {"appName": "probe", "bucket": bucket}, BACKEND)


def roll_out(writer, reader):
    flag = "flag-" + uuid.uuid4().hex
    call("POST", writer + FLAGS, {"name": flag})
    call("POST", f"{writer}{FLAGS}/{flag}/environments/development/on", {})
    for url, token in (reader + "/client/features", BACKEND), (reader + "/frontend", FRONTEND), (HOOKS, ""):
        wait_for(f"the new flag is missing from {url}", lambda: flag in call("GET", url, token=token))
    call("DELETE", f"{reader}{FLAGS}/{flag}")


before = usage()
report_usage(ONE)
report_usage(TWO)
roll_out(ONE, TWO)
roll_out(TWO, ONE)
wait_for("the reported usage is not counted", lambda: usage() >= before + 2)
