"""Unleash's connection to PostgreSQL goes silent while a scheduled job waits for a reply."""

import argparse
import contextlib
import ctypes
import json
import os
import select
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from datetime import datetime, timezone
from http.client import HTTPConnection
from pathlib import Path

VERSION = "8.2.0"
ADMIN = "*:*.test-admin"
BACKEND = "default:development.test-backend"
FLAGS = "/api/admin/projects/default/features"
SO_ATTACH_FILTER = 26  # Linux's number, which Python does not export
SAVE_METRICS = b'insert into "client_metrics_env"'
POLL_REVISION = b'select max("id") from "events" where (('
# For each case: the query that gets no reply, and the end of DATABASE_URL.
CASES = {
    "defect": (SAVE_METRICS, ""),
    "control": (None, ""),
    "flags": (POLL_REVISION, ""),
    "keep-alive": (SAVE_METRICS, "?keepAlive=true&keepAliveInitialDelayMillis=10000"),
    "query-timeout": (SAVE_METRICS, "?query_timeout=10000"),
}


def run(*command, **options):
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
    if result.returncode:
        raise RuntimeError(f"{command} has failed:\n{result.stdout}")
    return result.stdout.strip()


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as unused:
        return unused.getsockname()[1]


def within(seconds, condition):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(1)
    return True


def install():
    """Puts a Node.js that Unleash supports on the PATH, and returns the folder of Unleash's package."""
    folder = Path("installed").resolve()
    os.environ["PATH"] = f"{folder}/node/bin:{os.environ['PATH']}"
    if not shutil.which("node") or int(run("node", "--version")[1:].split(".")[0]) < 22:
        run("micromamba", "create", "-q", "-y", "-p", folder / "node", "-c", "conda-forge", "nodejs=24.16.0")
    package = folder / "node_modules/unleash-server"
    if not package.exists():
        folder.mkdir(exist_ok=True)
        run("npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", f"unleash-server@{VERSION}")
    return package


@contextlib.contextmanager
def postgres():
    """Yields the port of a new server."""
    binaries = Path(run("pg_config", "--bindir"))
    port = free_port()
    with tempfile.TemporaryDirectory() as folder:
        user = None
        if os.getuid() == 0:  # PostgreSQL refuses to run as root
            user = 65534
            os.chown(folder, user, user)

        def call(program, *arguments):
            run(binaries / program, *arguments, "-D", "data", cwd=folder, user=user, group=user)

        call("initdb", "--no-sync", "-U", "postgres", "-E", "UTF8", "--no-locale")
        call("pg_ctl", "start", "-l", "log", "-o", f"-h 127.0.0.1 -p {port} -k {folder}")
        try:
            yield port
        finally:
            call("pg_ctl", "stop", "-m", "immediate")


def go_silent(connection):
    """Has the kernel discard whatever arrives for this one socket, so that it answers no keep-alive probe."""
    time.sleep(0.5)  # lets a delayed ACK leave first
    accept_nothing = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))  # BPF: return 0
    connection.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", 1, ctypes.addressof(accept_nothing)))


class Proxy:
    """Relays connections to PostgreSQL. It can swallow one query, and leave that connection open but silent."""

    def __init__(self, database):
        self.database = database
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.swallow = None
        self.silent = None
        self.lock = threading.Lock()
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            threading.Thread(target=self.relay, args=[self.listener.accept()[0]], daemon=True).start()

    def swallows(self, data):
        with self.lock:
            if self.swallow and self.swallow in data:
                self.swallow = None
                return True

    def relay(self, client):
        server = socket.create_connection(("127.0.0.1", self.database))
        with client, server, contextlib.suppress(ConnectionError):
            for end in client, server:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                source = select.select([client, server], [], [])[0][0]
                data = source.recv(65536)
                if not data:
                    return
                if source is client and self.swallows(data):
                    go_silent(client)
                    self.silent = client.dup()  # keeps it open, so that neither FIN nor RST is sent
                    return
                (server if source is client else client).sendall(data)

    def other_end(self):
        """Describes Unleash's end of the silent connection, with its timer if it has one."""
        ports = f"sport = :{self.silent.getpeername()[1]} and dport = :{self.port}"
        return " ".join(run("ss", "-Htno", ports).split()) or "closed"


class Server:
    def __init__(self, log):
        self.port = free_port()
        self.log = log

    def request(self, method, path, body=None, token=ADMIN):
        headers = {"Authorization": token, "Content-Type": "application/json"}
        with contextlib.closing(HTTPConnection("127.0.0.1", self.port, timeout=30)) as connection:
            connection.request(method, path, body and json.dumps(body), headers)
            response = connection.getresponse()
            text = response.read().decode()
        if response.status >= 300:
            raise RuntimeError(f"{method} {path}: {response.status} {text}")
        return json.loads(text) if text.startswith("{") else text

    def healthy(self):
        try:
            return all(self.request("GET", path)["health"] == "GOOD" for path in ("/health", "/ready"))
        except (OSError, RuntimeError):
            return False

    def report_use(self):
        now = datetime.now(timezone.utc).isoformat()
        bucket = {"start": now, "stop": now, "toggles": {"flag": {"yes": 1, "no": 0}}}
        self.request("POST", "/api/client/metrics", {"appName": "app", "bucket": bucket}, BACKEND)

    def uses(self):
        return sum(row["yes"] for row in self.request("GET", "/api/admin/client-metrics/features/flag/raw")["data"])

    def turn(self, state):
        self.request("POST", f"{FLAGS}/flag/environments/development/{state}")

    def on_for_sdks(self):
        return any(flag["enabled"] for flag in self.request("GET", "/api/client/features", token=BACKEND)["features"])

    def on_for_admins(self):
        return any(environment["enabled"] for environment in self.request("GET", f"{FLAGS}/flag")["environments"])


@contextlib.contextmanager
def unleash(package, database):
    with tempfile.TemporaryDirectory() as folder:
        server = Server(Path(folder, "output"))
        environment = {
            "PATH": os.environ["PATH"],
            "NODE_ENV": "production",
            "TZ": "UTC",
            "DATABASE_URL": database,
            "DATABASE_SSL": "false",
            "HTTP_HOST": "127.0.0.1",
            "HTTP_PORT": str(server.port),
            "CHECK_VERSION": "false",
            "SEND_TELEMETRY": "false",
            "LOG_LEVEL": "warn",
            "INIT_ADMIN_API_TOKENS": ADMIN,
            "INIT_BACKEND_API_TOKENS": BACKEND,
        }
        with server.log.open("w") as log:
            process = subprocess.Popen(["node", "dist/server.js"], cwd=package, env=environment, stdout=log, stderr=log)
        try:
            if not within(90, server.healthy):
                raise RuntimeError(f"Unleash has not started:\n{server.log.read_text()}")
            yield server
        finally:
            process.kill()
            process.wait()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("case", nargs="?", choices=CASES, default="defect")
    parser.add_argument("--wait", type=int, default=60, help="seconds to wait for the recovery (default: 60)")
    arguments = parser.parse_args()
    query, options = CASES[arguments.case]
    package = install()
    print(f"Unleash {VERSION}, Node.js {run('node', '--version')}, {run('pg_config', '--version')}", flush=True)

    with postgres() as database:
        proxy = Proxy(database)
        with unleash(package, f"postgres://postgres@127.0.0.1:{proxy.port}/postgres{options}") as server:
            server.request("POST", FLAGS, {"name": "flag"})
            server.turn("on")
            server.report_use()
            if not within(30, lambda: server.on_for_sdks() and server.uses() == 1):
                raise RuntimeError("Unleash does not work even before the fault")
            time.sleep(2)  # lets the queries that these changes cause finish

            logged = len(server.log.read_text())
            proxy.swallow = query
            server.report_use()
            if not within(30, lambda: proxy.silent if query else server.uses() == 2):
                raise RuntimeError("Unleash has not sent the expected query")
            if query:
                print("Unleash's socket after the fault:", proxy.other_end(), flush=True)
            if query != SAVE_METRICS and not within(30, lambda: server.uses() == 2):
                raise RuntimeError("the second use is not counted")

            before = server.uses()
            server.report_use()
            server.turn("off")
            within(arguments.wait, lambda: server.uses() > before and not server.on_for_sdks())

            counted, stale = server.uses() > before, server.on_for_sdks()
            working = server.healthy() and not server.on_for_admins()
            if query:
                print("Unleash's socket at the end:", proxy.other_end())
            output = server.log.read_text()[logged:].splitlines()
            print(f"later use counted: {counted}; SDKs get the flag as: {'on' if stale else 'off'}; ", end="")
            print(f"healthy, and off in the admin API: {working}; new lines in the log: {len(output)}")
            if output:
                print("the first of them ends with:", output[0][-60:])

    if working and counted and not stale:
        print("PASS: the use is counted, and SDKs get the change")
        return 0
    if working and query == SAVE_METRICS and not counted:
        print(f"DEFECT: {arguments.wait} s after Unleash accepted a report of usage, it has not stored it")
        return 1
    if working and query == POLL_REVISION and stale:
        print(f"DEFECT: {arguments.wait} s after the flag was turned off, SDKs still get it as on")
        return 1
    print("ERROR: neither of the expected outcomes")
    return 2


if __name__ == "__main__":
    sys.exit(main())
