services:
  migrate:
    entrypoint: ./kratos
  kratos:
    entrypoint: ./kratos
  courier:
    entrypoint: ./kratos
  probe:
    command: python3 probe.py
    x-sim: {role: probe}
x-sim:
  version: 1
  accept: [silent-connection] # its calls to the database have no timeout
