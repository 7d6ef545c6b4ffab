"""The HTTP interface between the workloads and a Python program. ../README.md lists the calls."""

import json
import threading
import time
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def serve(**calls):
    """Answers calls with the functions of their names, each in a thread of its own."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            name, *args = self.path.split("/")[1:]
            try:
                status, body = 200, json.dumps(calls[name](*args), default=str).encode()
            except Exception as error:
                status, body = 500, repr(error).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *args):
            pass

    ThreadingHTTPServer(("", 80), Handler).serve_forever()


def work(job):
    """Does a job. After an exception the queue must deliver it again."""
    time.sleep(0.1)
    ledger = HTTPConnection("ledger", timeout=10)
    try:
        ledger.request("POST", "/done/" + job)
        ledger.getresponse().read()
    finally:
        ledger.close()


def serve_lock(try_lock):
    """Serves a lock. try_lock() returns a function that unlocks it, or None if it is busy."""
    mutex = threading.Lock()
    unlocks = {}
    released = set()

    def acquire(attempt):
        unlock = try_lock()
        if unlock is None:
            return False
        with mutex:
            abandoned = attempt in released
            if not abandoned:
                unlocks[attempt] = unlock
        if abandoned:
            unlock()
        return not abandoned

    def release(attempt):
        with mutex:
            released.add(attempt)
            unlock = unlocks.pop(attempt, None)
        if unlock is not None:
            unlock()

    serve(acquire=acquire, release=release)
