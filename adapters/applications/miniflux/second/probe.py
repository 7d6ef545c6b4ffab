"""Subscribes to a feed, reads an article, and waits for the scheduler to fetch more."""
import base64
import json
import time
import uuid
from urllib.request import Request, urlopen

LOGIN = base64.b64encode(b"admin:admin-password").decode()
HEADERS = {"Authorization": "Basic " + LOGIN, "Content-Type": "application/json"}


def call(method, path, body=None):
    data = json.dumps(body).encode() if body else None
    request = Request("http://miniflux:8080/v1" + path, data, HEADERS, method=method)
    with urlopen(request) as response:
        return json.loads(response.read() or "null")


def subscribe(name):
    url = f"http://feeds:8000/{name}.xml"
    for feed in call("GET", "/feeds"):
        if feed["feed_url"] == url:
            return feed["id"]
    return call("POST", "/feeds", {"feed_url": url})["feed_id"]


def articles(feed):
    return call("GET", f"/feeds/{feed}/entries?limit=1")


def wait_for_article(feed, count, message):
    for _ in range(15):
        if articles(feed)["total"] > count:
            return
        time.sleep(10)
    raise SystemExit(message)


# This subscription outlives the run.
old = subscribe("daily")
old_count = articles(old)["total"]

new = subscribe(uuid.uuid4().hex)
entry = articles(new)["entries"][0]["id"]
call("PUT", "/entries", {"entry_ids": [entry], "status": "read"})
assert call("GET", f"/entries/{entry}")["status"] == "read", "the article is still unread"

wait_for_article(new, 1, "the new feed is not refreshed")
call("DELETE", f"/feeds/{new}")
wait_for_article(old, old_count, "the old feed is not refreshed")
