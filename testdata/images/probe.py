"""Writes to the server that the argument names, and reads that back. Earlier writes must still be there."""
import os, sys, time, urllib.request, uuid

token = uuid.uuid4().hex
MARK = "/tmp/acknowledged"
earlier = open(MARK).read().split() if os.path.exists(MARK) else []


def in_sql(connection):
    cursor = connection.cursor()
    cursor.execute("CREATE TABLE IF NOT EXISTS tokens (token char(32))")
    cursor.execute("INSERT INTO tokens VALUES (%s)", (token,))
    connection.commit()
    cursor.execute("SELECT token FROM tokens")
    return [row[0] for row in cursor.fetchall()]


def postgres():
    import psycopg2
    return in_sql(psycopg2.connect("host=postgres user=app password=secret connect_timeout=3 tcp_user_timeout=5000"))


def mariadb():
    import pymysql
    return in_sql(pymysql.connect(host="mariadb", user="app", password="secret", database="app", read_timeout=5))


def redis():
    from redis import Redis
    server = Redis("redis", socket_timeout=3, decode_responses=True)
    server.sadd("tokens", token)
    return server.smembers("tokens")


def mongo():
    import pymongo
    tokens = pymongo.MongoClient("mongo", timeoutMS=5000, journal=True).app.tokens
    tokens.insert_one({"_id": token})
    return [document["_id"] for document in tokens.find()]


def rabbitmq():
    import pika
    channel = pika.BlockingConnection(pika.ConnectionParameters("rabbitmq", heartbeat=5)).channel()
    channel.confirm_delivery()
    channel.queue_declare("tokens", durable=True)
    if not earlier:  # RabbitMQ 3.10 may answer before it has logged that it commits the declaration; that follows within 2 s
        time.sleep(3)
    channel.basic_publish("", "tokens", token, pika.BasicProperties(delivery_mode=2))
    found = []
    while body := channel.basic_get("tokens")[2]:  # without acknowledgments, they return to the queue
        found.append(body.decode())
    channel.connection.close()
    return found


if sys.argv[1].startswith("http://"):
    assert int(urllib.request.urlopen(sys.argv[1], timeout=3).read()) > 0
else:
    missing = {token, *earlier} - set(globals()[sys.argv[1]]())
    assert not missing, f"the server has lost {missing}"
    with open(MARK, "a") as mark:
        print(token, file=mark)
