services:
  probe:
    command: python probe.py
    x-sim: {role: probe}
x-sim:
  version: 1
