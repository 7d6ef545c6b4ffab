# One server and four workers. Build ./simfleet as the Dockerfile says, then:
#   docker compose -f docs/fleet/compose.yaml up --build --detach
#   ./simfleet hunt raft --for 10m --nats nats://127.0.0.1
services:
  nats:
    image: nats:2
    command: [--jetstream, --store_dir, /data]
    ports: ["127.0.0.1:4222:4222"] # it asks for no password
    volumes: ["hunts:/data"]
    restart: unless-stopped
  worker:
    build: {context: ../.., dockerfile: docs/fleet/Dockerfile}
    command: [worker, --nats, "nats://nats", -j, "1"]
    depends_on: [nats]
    deploy: {replicas: 4}
    restart: unless-stopped
volumes:
  hunts:
