# redis-py 4.5.1 gives the reply of a cancelled command to the next one: https://github.com/redis/redis-py/issues/2665
x-sim:
  check: kv
services:
  redis:
    image: redis
    command: redis-server --appendonly yes --appendfsync always
  client:
    command: python client.py
    x-sim: {role: client}
