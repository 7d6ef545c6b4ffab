import os
from rpc import call, has, listen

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
                os._exit(0)


listen(forward)
