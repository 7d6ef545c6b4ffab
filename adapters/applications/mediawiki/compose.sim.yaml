services:
  probe:
    image: localhost/python
    command: python /probe.py
    volumes: [./probe.py:/probe.py:ro]
    x-sim: {role: probe}
x-sim:
  version: 1
  accept: [silent-connection] # its calls to the database have no timeout
  images: [buildah]
