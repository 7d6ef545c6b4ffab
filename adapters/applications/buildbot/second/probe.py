"""Smoke test: a commit is built by the worker, reported to the hook, and has its log."""
import json
import time
from urllib.parse import urlencode
from urllib.request import urlopen
from uuid import uuid4

MASTER = "http://master:8010"
HOOKS = "http://hooks:8000"


def get(url):
    return json.load(urlopen(url))


def wait_for_report(revision):
    for _ in range(60):
        build = get(f"{HOOKS}/{revision}")
        if build:
            return build
        time.sleep(1)
    raise SystemExit("the build was not reported")


revision = uuid4().hex
change = {"revision": revision, "branch": "main", "repository": "app", "author": "probe", "comments": "Smoke test"}
urlopen(f"{MASTER}/change_hook/base", urlencode(change).encode()).read()

report = wait_for_report(revision)
assert report["results"] == 0, "the report is not of a success"

url = f"{MASTER}/api/v2/builds/{report['buildid']}"
build = get(url)["builds"][0]
assert build["results"] == 0, "the build is not stored as a success"

chunks = get(f"{url}/steps/compile/logs/stdio/contents")["logchunks"]
lines = "".join(chunk["content"] for chunk in chunks).splitlines()
# Each line begins with its stream: "o" is standard output.
assert f"obuilt {revision}" in lines, "the log lacks the worker's output"
