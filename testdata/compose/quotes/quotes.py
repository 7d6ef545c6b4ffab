"""A web server that asks a worker for the price of an item, through a queue in Redis."""
import sys
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis

queue = redis.Redis(host="redis", socket_timeout=10, socket_connect_timeout=2)


class Web(BaseHTTPRequestHandler):
    def do_GET(self):
        ticket = str(uuid.uuid4())
        try:
            queue.lpush("requests", ticket)
            answered = queue.brpop(ticket, timeout=2)
        except redis.RedisError:
            answered = None
        self.send_response(200 if answered else 503)
        self.end_headers()


def work():
    while True:
        if request := queue.brpop("requests", timeout=5):
            queue.lpush(request[1], 42)


if sys.argv[1] == "web":
    ThreadingHTTPServer(("", 8000), Web).serve_forever(3600)
else:
    work_thread = threading.Thread(target=work)
    work_thread.start()
    while True:
        time.sleep(3600)
