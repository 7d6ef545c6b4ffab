"""Reads and writes rows with a pool of Psycopg."""

from psycopg_pool import ConnectionPool

import contract

# By default a call waits for 30 s, and the pool reconnects for five minutes. Without keep-alive probes, a query waits
# for two hours if PostgreSQL has lost power.
pool = ConnectionPool("postgres://postgres@db/postgres?keepalives_idle=10", timeout=3, reconnect_timeout=3)


def get(key):
    with pool.connection() as connection:
        row = connection.execute("select value from kv where key = %s", [key]).fetchone()
    return row[0] if row else None


def put(key, value):
    with pool.connection() as connection:  # commits at its end
        connection.execute("insert into kv values (%s, %s) on conflict (key) do update set value = excluded.value", [key, value])


contract.serve(get=get, put=put)
