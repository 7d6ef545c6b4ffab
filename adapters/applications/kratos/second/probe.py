"""Registers a user, verifies the address with the courier's mail, and logs in and out."""
import json
import re
import time
import uuid
from urllib.request import Request, urlopen

PUBLIC = "http://kratos:4433"
ADMIN = "http://kratos:4434/admin"
PASSWORD = "correct-horse-battery-staple"


def call(method, url, body=None, token=None):
    headers = {"Accept": "application/json", "Content-Type": "application/json"}
    if token:
        headers["X-Session-Token"] = token
    data = json.dumps(body).encode() if body else None
    with urlopen(Request(url, data, headers, method=method)) as response:
        return json.loads(response.read() or "null")


def submit(kind, **fields):
    flow = call("GET", f"{PUBLIC}/self-service/{kind}/api")
    return call("POST", flow["ui"]["action"], {"method": "password", "password": PASSWORD, **fields})


def wait_for_code(email):
    for _ in range(30):
        time.sleep(1)
        with urlopen("http://mail:8025/" + email) as response:
            match = re.search(r"code:\s+(\d{6})", response.read().decode())
        if match:
            return match[1]
    raise SystemExit("no verification mail has arrived")


def log_in_and_out(email):
    token = submit("login", identifier=email)["session_token"]
    user = call("GET", f"{PUBLIC}/sessions/whoami", token=token)["identity"]
    call("DELETE", f"{PUBLIC}/self-service/logout/api", {"session_token": token})
    return user


email = uuid.uuid4().hex + "@app.test"
steps = submit("registration", traits={"email": email})["continue_with"]
flow = next(step["flow"]["id"] for step in steps if step["action"] == "show_verification_ui")
code = wait_for_code(email)
call("POST", f"{PUBLIC}/self-service/verification?flow={flow}", {"method": "code", "code": code})
user = log_in_and_out(email)
assert user["verifiable_addresses"][0]["verified"], "the address is not verified"

# This account outlives the run.
regular = "regular@app.test"
if not call("GET", f"{ADMIN}/identities?credentials_identifier={regular}"):
    submit("registration", traits={"email": regular})
log_in_and_out(regular)
