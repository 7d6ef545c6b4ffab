"""Logs in, writes and reads a page, and awaits the mail that the job runner sends."""
import json
import time
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, build_opener
from uuid import uuid4

WIKI = "http://web/mediawiki"
browser = build_opener(HTTPCookieProcessor())


def get(url):
    return browser.open(url).read().decode()


def api(action, **fields):
    form = urlencode({"action": action, "format": "json", **fields})
    reply = json.load(browser.open(f"{WIKI}/api.php", form.encode()))
    assert "error" not in reply, reply["error"]
    return reply[action]


def token(kind):
    return api("query", meta="tokens", type=kind)["tokens"][kind + "token"]


def edit(title, text):
    result = api("edit", title=title, text=text, summary=text, token=token("csrf"))
    assert result["result"] == "Success", result


login = api("login", lgname="Admin", lgpassword="admin-secret-1", lgtoken=token("login"))
assert login["result"] == "Success", login

name = uuid4().hex
edit(f"Page_{name}", f"Text {name}")
assert f"Text {name}" in get(f"{WIKI}/index.php?title=Page_{name}"), "the page lacks its text"

edit("User_talk:Reader", f"Message {name}")
for _ in range(60):
    if name in get("http://mail/"):
        break
    time.sleep(2)
else:
    raise SystemExit("no mail about the message")
