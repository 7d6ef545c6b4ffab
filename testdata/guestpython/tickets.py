#!/usr/bin/python3
"""The Python service that docs/programs/guests.md tests. It sends each connection a new ticket number, and has a bug."""
import socketserver
import sqlite3

db = sqlite3.connect("tickets.db", isolation_level=None)
db.execute("PRAGMA journal_mode = WAL")
db.execute("PRAGMA synchronous = NORMAL")
db.execute("CREATE TABLE IF NOT EXISTS tickets (number INTEGER PRIMARY KEY)")


class Tickets(socketserver.BaseRequestHandler):
    def handle(self):
        number = db.execute("INSERT INTO tickets DEFAULT VALUES").lastrowid
        print("issued ticket", number, flush=True)
        self.request.sendall(b"%d\n" % number)


socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer(("", 7000), Tickets).serve_forever()
