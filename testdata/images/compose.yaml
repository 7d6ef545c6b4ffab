# Each profile is one server with a probe. .ci/images runs them.
x-sim: {images: [buildah], faults: [crash, terminate]}
x-probe: &probe
  image: localhost/checks
  x-sim: {role: probe}
services:
  postgres: {image: localhost/postgres, profiles: [postgres], environment: {POSTGRES_USER: app, POSTGRES_PASSWORD: secret}}
  redis: {image: localhost/redis, profiles: [redis], command: --appendonly yes --appendfsync always}
  mariadb:
    image: localhost/mariadb
    profiles: [mariadb]
    environment: {MARIADB_DATABASE: app, MARIADB_USER: app, MARIADB_PASSWORD: secret}
  mongo: {image: localhost/mongo, profiles: [mongo]}
  rabbitmq:
    image: localhost/rabbitmq
    profiles: [rabbitmq]
    environment: {RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +S 1 +sbwt none +sbwtdcpu none +sbwtdio none} # it spins otherwise
  nginx:
    image: localhost/nginx
    profiles: [nginx]
    environment: {UPSTREAM: "musl:8000"}
    volumes: [./proxy.conf.template:/etc/nginx/templates/proxy.conf.template:ro]
    depends_on: {musl: {condition: service_healthy}}
  node: {image: localhost/node, profiles: [node]}
  java: {image: localhost/java, profiles: [java]}
  musl: {image: localhost/musl, profiles: [musl, nginx]}

  postgres-probe: {<<: *probe, profiles: [postgres], command: postgres}
  redis-probe: {<<: *probe, profiles: [redis], command: redis}
  mariadb-probe: {<<: *probe, profiles: [mariadb], command: mariadb}
  mongo-probe: {<<: *probe, profiles: [mongo], command: mongo}
  rabbitmq-probe: {<<: *probe, profiles: [rabbitmq], command: rabbitmq}
  nginx-probe: {<<: *probe, profiles: [nginx], command: "http://nginx/"}
  node-probe: {<<: *probe, profiles: [node], command: "http://node:8000/", depends_on: {node: {condition: service_healthy}}}
  java-probe: {<<: *probe, profiles: [java], command: "http://java:8000/"}
  musl-probe: {<<: *probe, profiles: [musl], command: "http://musl:8000/"}
