"""A Buildbot master loses one connection to PostgreSQL while a worker attaches."""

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
def master(database):
    """Yields the HTTP port, the port for workers and the log of a new master."""
    with socket.create_server(("127.0.0.1", 0)) as first, socket.create_server(("127.0.0.1", 0)) as second:
        http, pb = first.getsockname()[1], second.getsockname()[1]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "master.cfg").write_text(CONFIG.format(database=database, http=http, pb=pb))
        run(*program("buildbot"), "create-master", folder)
        run(*program("buildbot"), "upgrade-master", folder)
        with started("buildbot", folder, "BuildMaster is running") as log:
            yield http, pb, log


@contextlib.contextmanager
def worker(port):
    """Yields the log of a new worker as soon as it has connected, which is before the master writes to the database."""
    with tempfile.TemporaryDirectory() as folder:
        run(*program("buildbot_worker"), "create-worker", folder, f"127.0.0.1:{port}", "worker", "password")
        with started("buildbot_worker", folder, "message from master: attached") as log:
            yield log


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
def end_connection_at(database, table, mode):
    """Holds the query of the table that the body causes, and ends the connection of that query."""
    with contextlib.closing(psycopg2.connect(host=database, user="postgres")) as connection:
        cursor = connection.cursor()
        cursor.execute(f"LOCK TABLE {table} IN {mode} MODE")
        yield

        def terminate():
            cursor.execute("SELECT pg_terminate_backend(pid, 5000) FROM pg_locks WHERE relation = %s::regclass AND NOT granted", [table])
            return cursor.fetchall()

        if eventually(terminate) != [(True,)]:
            raise RuntimeError("no connection, or more than one, has been ended")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("control", nargs="?", choices=["control"])
    control = parser.parse_args().control
    print(", ".join(f"{name} {version(name)}" for name in ["buildbot", "Twisted", "SQLAlchemy"]), flush=True)

    with postgres() as database, master(database) as (port, pb, log), contextlib.ExitStack() as stack:
        if control:
            with contextlib.closing(HTTPConnection("127.0.0.1", port)) as reader, end_connection_at(database, "changes", "ACCESS EXCLUSIVE"):
                reader.request("GET", "/api/v2/changes")
            worker_log = stack.enter_context(worker(pb))
        else:
            with end_connection_at(database, "workers", "SHARE"):  # holds only writes
                worker_log = stack.enter_context(worker(pb))
        if not eventually(lambda: "Got fatal OperationalError on DB" in log.read_text()):
            print("ERROR: the master has not noticed the fault")
            return 2
        built = succeeds(port, force(port))
        started_builds = api(port, "builds")["builds"]
        ready = "Connected to buildmaster; worker is ready" in worker_log.read_text()
        connected = bool(api(port, "workers/worker")["workers"][0]["connected_to"])
        errors = log.read_text().count("worker worker cannot attach")

    print(f"request built: {built}; worker says ready: {ready}; master says connected: {connected}; failures to attach: {errors}")
    if control and built and not errors:
        print("PASS: the worker has run the build")
        return 0
    if not control and not started_builds and ready and connected and errors:
        print(f"DEFECT: the master uses the database again, but has given its connected worker no build in {WAIT} s")
        return 1
    print("ERROR:", "the control has failed" if control else "not reproduced with these versions")
    return 2


if __name__ == "__main__":
    sys.exit(main())
