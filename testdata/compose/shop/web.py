"""Takes orders, and queues them for the worker."""
import os

import flask
import psycopg2
import redis

app = flask.Flask(__name__)
queue = redis.from_url(os.environ["REDIS_URL"])


def connect():
    return psycopg2.connect(os.environ["DATABASE_URL"])


@app.put("/orders/<order>")
def take(order):
    with connect() as db, db.cursor() as sql:
        sql.execute("INSERT INTO orders VALUES (%s) ON CONFLICT DO NOTHING", [order])
    queue.lpush("orders", order)
    return "", 202


@app.get("/shipments")
def shipments():
    with connect() as db, db.cursor() as sql:
        sql.execute("SELECT order_id FROM shipments")
        return [order for (order,) in sql]
