services:
  probe:
    image: localhost/python
    command: python /probe.py
    volumes: [./probe.py:/probe.py:ro]
    depends_on: {register: {condition: service_completed_successfully}}
    x-sim: {role: probe}
x-sim: {version: 1, images: [buildah], accept: [silent-connection]} # its calls to the database have no timeout
