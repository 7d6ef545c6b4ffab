"""Reads and writes rows with a pool of Psycopg."""

from psycopg_pool import ConnectionPool

import contract

pool = ConnectionPool("postgres://postgres@db/postgres")


def get(key):
    with pool.connection() as connection:
        row = connection.execute("select value from kv where key = %s", [key]).fetchone()
    return row[0] if row else None


def put(key, value):
    with pool.connection() as connection:  # commits at its end
        connection.execute("insert into kv values (%s, %s) on conflict (key) do update set value = excluded.value", [key, value])


contract.serve(get=get, put=put)
