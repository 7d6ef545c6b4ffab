"""The HTTP interface between the workloads and a Python program. ../README.md lists the calls."""

import json
import time
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def serve(**calls):
    """Answers calls with the functions of their names, each in a thread of its own."""
    unfinished = {}  # the path of each handler, even if its caller has given up
    calls["unfinished"] = lambda: [path for path in list(unfinished.values()) if path != "/unfinished"]

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            name, *args = self.path.split("/")[1:]
            unfinished[self] = self.path
            try:
                status, body = 200, json.dumps(calls[name](*args), default=str).encode()
            except Exception as error:
                status, body = 500, repr(error).encode()
            del unfinished[self]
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
