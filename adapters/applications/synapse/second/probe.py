"""Smoke test: a new user posts a file to a new room and to the lobby, whose owners get a push."""
import json
import time
from urllib.error import HTTPError
from urllib.request import Request, urlopen
from uuid import uuid4

SERVER = "http://proxy:8008/_matrix"
GATEWAY = "http://push:5000/_matrix/push/v1/notify"
LOBBY = "/client/v3/directory/room/%23lobby:chat.test"


def call(method, path, token=None, body=None):
    headers = {"Content-Type": "application/json"}
    if token:
        headers["Authorization"] = "Bearer " + token
    data = None if body is None else json.dumps(body).encode()
    return json.load(urlopen(Request(SERVER + path, data, headers, method=method)))


def wait(what, done):
    for _ in range(60):
        if done():
            return
        time.sleep(1)
    raise SystemExit("timed out waiting for " + what)


def register():
    user = {"username": "u" + uuid4().hex, "password": "test-password", "auth": {"type": "m.login.dummy"}}
    return call("POST", "/client/v3/register", body=user)["access_token"]


def new_room():
    owner = register()
    pusher = {
        "kind": "http",
        "app_id": "probe",
        "app_display_name": "Probe",
        "device_display_name": "Phone",
        "pushkey": uuid4().hex,
        "lang": "en",
        "data": {"url": GATEWAY},
    }
    call("POST", "/client/v3/pushers/set", owner, pusher)
    room = call("POST", "/client/v3/createRoom", owner, {"preset": "public_chat"})["room_id"]
    return owner, room


def lobby():
    """The lobby and its owner's pusher outlive the runs."""
    try:
        return call("GET", LOBBY)["room_id"]
    except HTTPError as error:
        if error.code != 404:
            raise
    owner, room = new_room()
    call("PUT", LOBBY, owner, {"room_id": room})
    return room


def sync(user):
    query = ""
    while True:
        update = call("GET", "/client/v3/sync" + query, user)
        query = "?since=" + update["next_batch"]
        yield json.dumps(update)


def post(user, updates, room, message):
    call("POST", f"/client/v3/join/{room}", user, {})
    event = call("PUT", f"/client/v3/rooms/{room}/send/m.room.message/{uuid4().hex}", user, message)["event_id"]
    wait("the sync", lambda: event in next(updates))
    wait("the push", lambda: event in json.load(urlopen(GATEWAY)))
    stored = call("GET", f"/client/v3/rooms/{room}/event/{event}", user)
    assert stored["content"] == message, "the message differs"
    call("POST", f"/client/v3/rooms/{room}/leave", user, {})


user = register()
text = uuid4().hex
uri = call("POST", "/media/v3/upload", user, text)["content_uri"]
download = call("GET", "/client/v1/media/download/" + uri.removeprefix("mxc://"), user)
assert download == text, "the file differs"

message = {"msgtype": "m.file", "body": "note.json", "url": uri}
updates = sync(user)
_, room = new_room()
post(user, updates, room, message)
post(user, updates, lobby(), message)
