"""A Dramatiq application. As a program it enqueues jobs."""

import dramatiq
from dramatiq.brokers.redis import RedisBroker

import contract

# By default one command in a thousand looks for the jobs of lost workers, which takes many minutes on a quiet queue.
# Without a timeout, a worker waits forever for a reply of a Redis that has lost power.
dramatiq.set_broker(RedisBroker(host="db", maintenance_chance=100_000, socket_timeout=3))


@dramatiq.actor
def job(name):
    contract.work(name)


if __name__ == "__main__":
    contract.serve(enqueue=job.send)
