"""Makes a flag, and a webhook for flags that are turned on."""
import json
import time
from urllib.request import Request, urlopen


def post(path, body):
    headers = {"Authorization": "*:*.test-admin", "Content-Type": "application/json"}
    url = "http://unleash-web-1:4242/api/admin" + path
    urlopen(Request(url, json.dumps(body).encode(), headers), timeout=10).close()


post("/projects/default/features", {"name": "counted"})
hook = {"provider": "webhook", "enabled": True, "parameters": {"url": "http://hooks:8000/"}}
hook["events"] = ["feature-environment-enabled"]
post("/addons", hook)
time.sleep(61)  # Each replica caches the list of webhooks for a minute.
