"""Runs a flow on the worker, and awaits what the background services record and schedule."""
import json
import time
from urllib.request import Request, urlopen
from uuid import uuid4

API = "http://api:4200/api"


def call(method, route, **body):
    request = Request(API + route, json.dumps(body).encode(), {"Content-Type": "application/json"}, method=method)
    return json.loads(urlopen(request).read() or "null")


def wait_for(what, route, **query):
    for _ in range(24):
        if call("POST", route, **query):
            return
        time.sleep(5)
    raise SystemExit(f"no {what}")


def deploy(name, **options):
    flow = call("POST", "/flows/", name="greet")
    code = {"path": "/flows", "entrypoint": "greet.py:greet"}
    return call("POST", "/deployments/", name=name, flow_id=flow["id"], work_pool_name="local-pool", **code, **options)["id"]


name = uuid4().hex
completed = {"state": {"type": {"any_": ["COMPLETED"]}}}

on_demand = deploy("on-demand")
run = call("POST", f"/deployments/{on_demand}/create_flow_run", parameters={"name": name})["id"]
this_run = {"id": {"any_": [run]}}
wait_for("completed flow run", "/flow_runs/count", flow_runs={**this_run, **completed})
wait_for("completed task run", "/task_runs/count", flow_runs=this_run, task_runs=completed)

event = {"event": {"name": ["prefect.flow-run.Completed"]}, "resource": {"id": [f"prefect.flow-run.{run}"]}}
wait_for("event of the flow run", "/events/count-by/event", filter=event)

daily = deploy(name, parameters={"name": name}, schedules=[{"schedule": {"interval": 86400}}])
wait_for("scheduled run", "/flow_runs/count", deployments={"id": {"any_": [daily]}})
call("DELETE", f"/deployments/{daily}")
