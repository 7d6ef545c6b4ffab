"""Tasks share one Redis client, and each command has a deadline, as in a web server."""
import asyncio
import random

from redis.asyncio import Redis
from redis.exceptions import BusyLoadingError

from history import Failed, op, unique

TASKS, OPERATIONS, DEADLINE = 3, 12, 1
SPECIAL = "\r\n+OK"  # a parser that has lost its place takes this for a reply


async def put(db, key, value):
    try:
        await asyncio.wait_for(db.set(key, value), DEADLINE)
    except BusyLoadingError as error:  # it claims that Redis has not run the command
        raise Failed(error)


async def work(db, task):
    for _ in range(OPERATIONS):
        await asyncio.sleep(random.uniform(0, 0.5))
        key = random.choice(["x", "y"])
        if random.choice([True, False]):
            with op(task, "put", unique() + SPECIAL, key=key) as o:
                await put(db, key, o.value)
        else:
            with op(task, "get", key=key) as o:
                o.value = await asyncio.wait_for(db.get(key), DEADLINE)


async def main():
    db = Redis(host="redis", decode_responses=True)
    await asyncio.gather(*(work(db, task) for task in range(TASKS)))


asyncio.run(main())
