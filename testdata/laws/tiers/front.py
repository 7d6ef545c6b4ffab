import os
from rpc import call, has, listen, mark_damage

served = False


def forward(*request):
    global served
    for _ in range(2):
        try:
            reply = call("store", *request)
            served = True
            return reply
        except OSError:
            if served and has("quits"):
                mark_damage()
                os._exit(0)


listen(forward)
