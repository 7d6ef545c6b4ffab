services:
  probe:
    image: localhost/gitea
    command: sh /probe.sh
    volumes: ["./probe.sh:/probe.sh:ro"]
    depends_on:
      server: {condition: service_healthy}
    x-sim: {role: probe}
x-sim:
  version: 1
  accept: [silent-connection] # its calls to the database have no timeout
  images: [buildah]
