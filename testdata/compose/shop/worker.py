"""Ships the orders in the queue."""
import os
import time

import psycopg2
import redis

queue = redis.from_url(os.environ["REDIS_URL"], decode_responses=True)


def ship(order):
    time.sleep(0.5)  # packing
    with psycopg2.connect(os.environ["DATABASE_URL"]) as db, db.cursor() as sql:
        sql.execute("INSERT INTO shipments VALUES (%s) ON CONFLICT DO NOTHING", [order])
    print("shipped", order)


while True:
    try:
        job = queue.brpop("orders", timeout=5)
        if job:
            ship(job[1])
    except (psycopg2.OperationalError, redis.RedisError) as error:
        print("error:", error)
        time.sleep(1)
