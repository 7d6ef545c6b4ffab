"""A Celery application. As a program it enqueues jobs."""

from celery import Celery

import contract

app = Celery("tasks", broker="redis://db")

# By default a task is lost with its worker. With late acknowledgments it is delivered again, by default after an hour.
app.conf.task_acks_late = True
app.conf.task_reject_on_worker_lost = True
app.conf.broker_transport_options = {"visibility_timeout": 30}


@app.task(name="job", autoretry_for=(Exception,), max_retries=None, default_retry_delay=1)
def job(name):
    contract.work(name)


if __name__ == "__main__":
    contract.serve(enqueue=job.delay)
