"""A Buildbot master loses one connection to PostgreSQL while it starts a build."""

import argparse
import contextlib
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from http.client import HTTPConnection
from importlib.metadata import version
from pathlib import Path

import psycopg2

WAIT = 60  # seconds, for a build that takes about one

CONFIG = """
from buildbot.plugins import schedulers, steps, util, worker

factory = util.BuildFactory([steps.ShellCommand(command=["true"])])
BuildmasterConfig = {{
    "buildbotNetUsageData": None,
    "db": {{"db_url": "postgresql+psycopg2://postgres@/postgres?host={database}"}},
    "www": {{"port": "tcp:{http}:interface=127.0.0.1"}},
    "protocols": {{"pb": {{"port": "tcp:{pb}:interface=127.0.0.1"}}}},
    "workers": [worker.Worker("worker", "password")],
    "builders": [util.BuilderConfig(name="builder", workernames=["worker"], factory=factory)],
    "schedulers": [schedulers.ForceScheduler(name="force", builderNames=["builder"])],
}}
"""


def run(*command, **options):
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
    if result.returncode:
        raise RuntimeError(f"{command} has failed:\n{result.stdout}")
    return result.stdout.strip()


def eventually(condition):
    """Returns the first true result of the condition, or None after WAIT seconds."""
    deadline = time.monotonic() + WAIT
    while time.monotonic() < deadline:
        if result := condition():
            return result
        time.sleep(0.5)
    return None


@contextlib.contextmanager
def postgres():
    """Yields the folder of a new server's socket."""
    binaries = Path(run("pg_config", "--bindir"))
    with tempfile.TemporaryDirectory() as folder:
        user = None
        if os.getuid() == 0:  # PostgreSQL refuses to run as root
            user = 65534
            os.chown(folder, user, user)

        def call(program, *arguments):
            run(binaries / program, *arguments, "-D", "data", cwd=folder, user=user, group=user)

        call("initdb", "--no-sync", "-U", "postgres", "-E", "UTF8", "--no-locale")
        call("pg_ctl", "start", "-l", "log", "-o", f"-c listen_addresses= -k {folder}")
        try:
            yield folder
        finally:
            call("pg_ctl", "stop", "-m", "immediate")


def program(package):
    return [sys.executable, "-c", f"from {package}.scripts.runner import run; run()"]


@contextlib.contextmanager
def started(package, folder, ready):
    """Runs a master or a worker, and yields its log once that contains the text."""
    log = Path(folder, "twistd.log")
    log.write_text("")
    with subprocess.Popen([*program(package), "start", "--nodaemon", folder], stdout=subprocess.DEVNULL) as process:
        try:
            if not eventually(lambda: ready in log.read_text()):
                raise RuntimeError(f"{package} has not started:\n{log.read_text()}")
            yield log
        finally:
            process.kill()


@contextlib.contextmanager
def buildbot(database):
    """Yields the HTTP port and the log of a master whose worker has connected."""
    with socket.create_server(("127.0.0.1", 0)) as first, socket.create_server(("127.0.0.1", 0)) as second:
        http, pb = first.getsockname()[1], second.getsockname()[1]
    with tempfile.TemporaryDirectory() as master, tempfile.TemporaryDirectory() as worker:
        Path(master, "master.cfg").write_text(CONFIG.format(database=database, http=http, pb=pb))
        run(*program("buildbot"), "create-master", master)
        run(*program("buildbot"), "upgrade-master", master)
        run(*program("buildbot_worker"), "create-worker", worker, f"127.0.0.1:{pb}", "worker", "password")
        with started("buildbot", master, "BuildMaster is running") as log:
            with started("buildbot_worker", worker, "message from master: attached"):
                yield http, log


def api(port, path, method=None):
    """Reads from the REST API, or calls a method of it. Returns None after an error."""
    with contextlib.closing(HTTPConnection("127.0.0.1", port, timeout=WAIT)) as connection:
        if method:
            call = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": {}})
            connection.request("POST", f"/api/v2/{path}", call, {"Content-Type": "application/json"})
        else:
            connection.request("GET", f"/api/v2/{path}")
        response = connection.getresponse()
        return json.load(response) if response.status == 200 else None


def force(port):
    """Requests a build, and returns the number of its buildset."""
    return api(port, "forceschedulers/force", "force")["result"][0]


def succeeds(port, buildset):
    return bool(eventually(lambda: api(port, f"buildsets/{buildset}")["buildsets"][0]["results"] == 0))


@contextlib.contextmanager
def end_connection_at_steps(database):
    """Holds the query of the table steps that the body causes, and ends the connection of that query."""
    with contextlib.closing(psycopg2.connect(host=database, user="postgres")) as connection:
        cursor = connection.cursor()
        cursor.execute("LOCK TABLE steps")
        yield

        def terminate():
            cursor.execute("SELECT pg_terminate_backend(pid, 5000) FROM pg_locks WHERE relation = 'steps'::regclass AND NOT granted")
            return cursor.fetchall()

        if eventually(terminate) != [(True,)]:
            raise RuntimeError("no connection, or more than one, has been ended")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("control", nargs="?", choices=["control"])
    control = parser.parse_args().control
    print(", ".join(f"{name} {version(name)}" for name in ["buildbot", "Twisted", "SQLAlchemy"]), flush=True)

    with postgres() as database, buildbot(database) as (port, log):
        if not succeeds(port, force(port)):
            print("ERROR: the build before the fault has not succeeded")
            return 2
        with contextlib.closing(HTTPConnection("127.0.0.1", port)) as reader, end_connection_at_steps(database):
            if control:
                reader.request("GET", "/api/v2/builds/1/steps")
            else:
                force(port)
        if not eventually(lambda: "Got fatal OperationalError on DB" in log.read_text()):
            print("ERROR: the master has not noticed the fault")
            return 2
        built = succeeds(port, force(port))
        unfinished = len(api(port, "builds?complete=false")["builds"])
        connected = bool(api(port, "workers/worker")["workers"][0]["connected_to"])
        errors = log.read_text().count("from a running build; this is a serious error")

    print(f"next request built: {built}; worker connected: {connected}; unfinished builds: {unfinished}; serious errors: {errors}")
    if control and built and not unfinished:
        print("PASS: the worker has run the next build")
        return 0
    if not control and not built and connected and unfinished and errors:
        print(f"DEFECT: the master uses the database again, but has given its idle worker no build in {WAIT} s")
        return 1
    print("ERROR:", "the control has failed" if control else "not reproduced with these versions")
    return 2


if __name__ == "__main__":
    sys.exit(main())
