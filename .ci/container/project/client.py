"""Writes and reads one key in PostgreSQL and one in Redis, with the standard library alone."""
import json, os, socket, struct, time


def postgres(query):
    with socket.create_connection(("db", 5432), timeout=2) as s, s.makefile("rb") as replies:
        login = struct.pack("!i", 3 << 16) + b"user\0app\0\0"
        s.sendall(struct.pack("!i", len(login) + 4) + login)
        s.sendall(b"Q" + struct.pack("!i", len(query) + 5) + query.encode() + b"\0")
        value, ready = None, 0
        while ready < 2:
            kind, size = struct.unpack("!ci", replies.read(5))
            body = replies.read(size - 4)
            if kind == b"E":
                raise OSError(body)
            if kind == b"D":
                value = body[6:].decode()
            ready += kind == b"Z"
        return value


def redis(command):
    with socket.create_connection(("cache", 6379), timeout=2) as s, s.makefile() as replies:
        s.sendall(command.encode() + b"\r\n")
        first = replies.readline().strip()
        if first[:1] not in ("+", "$"):
            raise OSError(first)
        return None if first in ("+OK", "$-1") else replies.readline().strip()


def record(**line):
    with open(os.environ["SIM_HISTORY"], "a") as history:
        history.write(json.dumps({"process": 0, **line}) + "\n")


def operation(f, key, value, store, request):
    record(type="invoke", f=f, key=key, value=value)
    try:
        got = store(request)
    except (OSError, struct.error) as e:
        record(type="info", f=f, error=str(e))
    else:
        record(type="ok", f=f, key=key, value=value or got)


TABLE = "CREATE TABLE IF NOT EXISTS kv (v text);"
for i in range(3):
    value = f"v{i}"
    operation("put", "db", value, postgres, f"{TABLE} DELETE FROM kv; INSERT INTO kv VALUES ('{value}')")
    operation("put", "cache", value, redis, f"SET k {value}")
    operation("get", "db", None, postgres, f"{TABLE} SELECT v FROM kv")
    operation("get", "cache", None, redis, "GET k")
    time.sleep(1)
