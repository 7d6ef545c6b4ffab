#!/usr/bin/env -S python3 -S
"""Keeps each id once, in a journal. With the argument "buffered" it saves them only when it gets SIGINT."""
import json, os, signal, sys, time
from rpc import has, listen, mark_damage

FOLDER = os.environ.get("DATA", ".")
JOURNAL = FOLDER + "/journal"


def recover():
    """Writes the whole records to a new journal, since a failed sync may have left some only in the cache."""
    ids = []
    if os.path.exists(JOURNAL):
        with open(JOURNAL, errors="replace") as old:
            ids = [line[1:-2] for line in old if line[0] == "<" and line.endswith(">\n") and "\0" not in line]
    new = open(JOURNAL + ".new", "w")
    save(new, ids)
    os.rename(new.name, JOURNAL)
    os.fsync(os.open(FOLDER, os.O_RDONLY))
    return new, ids


def save(file, ids, sync=True):
    file.write("".join(f"<{id}>\n" for id in ids))
    file.flush()
    if sync:
        os.fsync(file.fileno())


def drain(*_):
    time.sleep(15)
    if not has("drops-buffer"):
        save(journal, buffer)
    os._exit(0)


def handle(verb, id=""):
    if verb == "list":
        return ids
    if id not in ids or has("no-dedup"):
        ids.append(id)
        if buffered:
            buffer.append(id)
        else:
            save(journal, [id], sync=not has("no-sync"))
        if ids.count(id) > 1:
            mark_damage()
    return []


buffered, buffer = "buffered" in sys.argv, []
if buffered:
    signal.signal(signal.SIGINT, drain)
journal, ids = recover()
if has("no-sync") or has("drops-buffer"):
    print("recovered", json.dumps(ids), flush=True)  # the laws know which ids were acknowledged
listen(handle)
