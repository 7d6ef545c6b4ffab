"""The protocol of the Go services: a connection has one request and one reply, each a line with a list of strings."""
import json, os, socket

PORT = 9100


def has(bug):
    return bug in os.environ.get("BUGS", "").split()


def mark_damage():
    """Tells the laws that a bug has done lasting damage."""
    print("damage done", flush=True)


def read(connection):
    line = connection.makefile().readline()
    if not line.endswith("\n"):
        raise OSError("the connection has ended")
    return json.loads(line)


def write(connection, words):
    connection.sendall(json.dumps(words).encode() + b"\n")


def listen(handle):
    """Answers one request at a time. A request for which handle returns None gets no reply."""
    listener = socket.create_server(("", PORT))
    while True:
        with listener.accept()[0] as connection:
            connection.settimeout(1)
            try:
                request = read(connection)
            except OSError:
                continue
            reply = handle(*request)
            try:
                if reply is not None:
                    write(connection, reply)
            except OSError:
                pass


def call(host, *request):
    with socket.create_connection((host, PORT), 1) as connection:
        write(connection, request)
        return read(connection)
