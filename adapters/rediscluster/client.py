"""The clients of the test: python3 client.py add | operate | audit"""
import contextlib
import random
import socket
import sys
import time

from history import Failed, op, unique
from resp import Connection, Rejected

NODES = [f"redis{n}" for n in range(1, 7)]
SLOTS = {"b": 3300, "c": 7365, "a": 15495}  # of one key in each shard


def add():
    """Adds items to the sets. As in a cluster client, a key keeps its node until that fails or redirects."""
    connections = {}
    for key in 20 * list(SLOTS):
        time.sleep(random.uniform(0, 0.3))
        with op(0, "add", unique(), key=key) as o:
            connections[key] = send(connections.pop(key, None), "SADD", key, o.value)


def send(connection, *command):
    """Follows redirections, and returns the connection on which the command has succeeded."""
    host = random.choice(NODES)
    for _ in NODES:
        try:
            connection = connection or Connection(host)
        except OSError as e:
            raise Failed(f"cannot connect: {e}")
        try:
            connection.call(*command)
            return connection
        except Rejected as e:
            if not str(e).startswith("MOVED"):
                raise Failed(e)
            connection, host = None, str(e).split()[2].split(":")[0]
    raise Failed("too many redirections")


def operate():
    """Looks at the shards, as a dashboard does, and now and then asks a node to take over."""
    for _ in range(20):
        time.sleep(random.uniform(0, 1))
        with contextlib.suppress(OSError, Rejected):
            node = Connection(random.choice(NODES))
            for _, slots, *_ in node.call("CLUSTER", "SHARDS"):
                firsts = slots[::2]
                assert len(set(firsts)) == len(firsts), f"CLUSTER SHARDS repeats slots: {slots}"
            if random.random() < 0.3:
                node.call("CLUSTER", "FAILOVER")


def audit():
    """Reads each set. A read fails, and so is repeated, until the cluster has recovered."""
    nodes = shards = None
    for key in SLOTS:
        with op(0, "read", key=key) as o:
            nodes = nodes or {name: connect(name) for name in NODES}
            shards = shards or shards_of(nodes)
            o.value = items_of(nodes, key, *shards[key])


def connect(name):
    """Connects to a node. The audit ends if that has left the cluster, since it will never rejoin."""
    node = Connection(name)
    if "cluster_known_nodes:1\r" in node.call("CLUSTER", "INFO"):
        sys.exit(f"error: {name} has forgotten the other nodes")
    return node


def shards_of(nodes):
    """Returns the shard of each key, if every node is in one. CLUSTER SLOTS omits a replica that has failed or never synced."""
    shards = {key: shard(nodes, slot) for key, slot in SLOTS.items()}
    serving = {name for primary, replicas in shards.values() for name in [primary, *replicas]}
    idle = [name for name in nodes if name not in serving]
    if idle:
        raise Failed(f"no shard has {', '.join(idle)}")
    return shards


def shard(nodes, slot):
    """Returns the primary of a slot and its replicas, if all nodes are healthy and agree on them."""
    names = {socket.gethostbyname(name.encode()): name for name in nodes}
    views = {}
    for name, node in nodes.items():
        if "cluster_state:ok" not in node.call("CLUSTER", "INFO"):
            raise Failed(f"{name} says that the cluster is down")
        for first, last, primary, *replicas in node.call("CLUSTER", "SLOTS"):
            if first <= slot <= last:
                views[name] = names.get(primary[0], name), [names.get(replica[0], name) for replica in replicas]
    primaries = {name: primary for name, (primary, _) in views.items()}
    if len(set(primaries.values())) != 1:
        raise Failed(f"the nodes name different primaries of slot {slot}: {primaries}")
    primary = primaries[NODES[0]]
    return primary, sorted({replica for _, replicas in views.values() for replica in replicas})


def items_of(nodes, key, primary, replicas):
    """Returns a set, if the replicas have the same items as the primary."""
    copies = {}
    for replica in replicas:
        nodes[replica].call("READONLY")
        copies[replica] = sorted(nodes[replica].call("SMEMBERS", key))
    items = sorted(nodes[primary].call("SMEMBERS", key))
    for replica, copy in copies.items():
        if copy != items:
            raise Failed(f"the replica {replica} has other items than its primary {primary}")
    return items


{"add": add, "operate": operate, "audit": audit}[sys.argv[1]]()
