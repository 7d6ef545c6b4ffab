"""On each replica: turns on a new flag, waits for SDKs and the webhook to see it, and reports usage."""
import json
import time
import uuid
from datetime import datetime, timezone
from urllib.request import Request, urlopen

REPLICAS = ["http://unleash-web-1:4242/api", "http://unleash-web-2:4242/api"]
ADMIN = "*:*.test-admin"
BACKEND = "default:development.test-backend"
FRONTEND = "default:development.test-frontend"


def call(method, url, token="", body=None):
    headers = {"Authorization": token, "Content-Type": "application/json"}
    data = json.dumps(body).encode() if body else None
    with urlopen(Request(url, data, headers, method=method)) as response:
        text = response.read()
    return json.loads(text) if method == "GET" else None


def wait_for(what, condition):
    for _ in range(15):
        if condition():
            return
        time.sleep(2)
    raise SystemExit("still waiting for " + what)


def enabled(url, token, key):
    return [flag["name"] for flag in call("GET", url, token)[key] if flag["enabled"]]


def check_flag(api):
    name = "probe-" + uuid.uuid4().hex
    features = f"{api}/admin/projects/default/features"
    call("POST", features, ADMIN, {"name": name})
    call("POST", f"{features}/{name}/environments/development/on", ADMIN)
    for replica in REPLICAS:
        wait_for("the client API", lambda: name in enabled(f"{replica}/client/features", BACKEND, "features"))
        wait_for("the frontend API", lambda: name in enabled(f"{replica}/frontend", FRONTEND, "toggles"))
    wait_for("the webhook", lambda: name in call("GET", "http://hooks:8000/"))
    call("DELETE", f"{features}/{name}", ADMIN)


def usage(api):
    hours = call("GET", f"{api}/admin/client-metrics/features/counted/raw", ADMIN)["data"]
    return sum(hour["yes"] for hour in hours)


def check_metrics(api):
    before = usage(api)
    now = datetime.now(timezone.utc).isoformat()
    bucket = {"start": now, "stop": now, "toggles": {"counted": {"yes": 1, "no": 0}}}
    call("POST", f"{api}/client/metrics", BACKEND, {"appName": "probe", "instanceId": "probe", "bucket": bucket})
    wait_for("the metrics", lambda: usage(api) > before)


for api in REPLICAS:
    check_flag(api)
    check_metrics(api)
