version: 1
scenario: compose
params: {format: 3, files: compose.yaml, env.GIVE_UP: 1, secret.TOKEN: sha256-1dc8, latency: "300µs", timeout: 1s, fault_phase: 7s, recovery_phase: 1m10s, long_fault: 1m0s, episodes: 300ms, boots: "n1=7 n2=15"}
seed: 1
semantics: 8
date: 2026-06-01T00:00:00Z
file_system: ext4
start: 11ms
calm: true
faults:
  - reset_connection: {type: "tcp:6379", from: [n2], to: [n1], request: "BLMOVE todo"}
    at: 300ms
    for: 1.7s
workload: drawn
expect: {verdict: stalled, properties: {recovers: stalled}, causes: ["recovers: the probe fails: error: the job was not done"], near: {broken: 20, of: 20, distinct: true}, tested: ["operation run"], original: compose-1.yaml, hash: 7c5b343d357fdcca, build: sha256-b8d58e6d8101c6090ec1064d225dea58+guests-fb7c33a77c085936-native, plan: ed311f5b62c4bc74, files: {
  "/etc/ld.so.cache": 19ab4ce26a0f2162,
  "/opt/guest/probe.sh": 0254c70779b9349e,
  "/opt/guest/worker.sh": 6abb5392c8154752,
  "/usr/bin/bash": c4a040fbb925b97d,
  "/usr/bin/redis-check-rdb": 8bf9a9bd62c265a1,
  "/usr/bin/sleep": 63274c6aab8c357b,
  "/usr/lib/ssl/openssl-groups.cnf": c15ea19ae2db9cd6,
  "/usr/lib/ssl/openssl-settings.cnf": 3e323ff880f9bf0e,
  "/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2": bf184e4fb9fe0e23,
  "/usr/lib/x86_64-linux-gnu/libatomic.so.1.2.0": 73621d673101c8ae,
  "/usr/lib/x86_64-linux-gnu/libc.so.6": e245368c6105cdd4,
  "/usr/lib/x86_64-linux-gnu/libcap.so.2.66": 77df6a839682ff52,
  "/usr/lib/x86_64-linux-gnu/libcrypto.so.3": 45501c692c1a1dbc,
  "/usr/lib/x86_64-linux-gnu/libdl.so.2": 6aa0a2f465fc5f02,
  "/usr/lib/x86_64-linux-gnu/libgcc_s.so.1": a37360931b01efd6,
  "/usr/lib/x86_64-linux-gnu/libgcrypt.so.20.4.1": 22fe2061f4362444,
  "/usr/lib/x86_64-linux-gnu/libgpg-error.so.0.33.1": 9c131bfddbf52016,
  "/usr/lib/x86_64-linux-gnu/libjemalloc.so.2": 1debf9cda280b3a8,
  "/usr/lib/x86_64-linux-gnu/liblz4.so.1.9.4": 8d79034ede190ecb,
  "/usr/lib/x86_64-linux-gnu/liblzf.so.1.5": b4291a58130dc7c6,
  "/usr/lib/x86_64-linux-gnu/liblzma.so.5.4.1": 3f256bb8c39d44cc,
  "/usr/lib/x86_64-linux-gnu/libm.so.6": afe399f836ed9f20,
  "/usr/lib/x86_64-linux-gnu/libssl.so.3": 418a7a2368299ba2,
  "/usr/lib/x86_64-linux-gnu/libstdc++.so.6.0.36": 07a47f705f12899d,
  "/usr/lib/x86_64-linux-gnu/libsystemd.so.0.35.0": 0a22006eee13ae5a,
  "/usr/lib/x86_64-linux-gnu/libtinfo.so.6.4": 1fcbed8f507d0694,
  "/usr/lib/x86_64-linux-gnu/libzstd.so.1.5.4": 0b7b8f55e74bc826,
  "the Compose files": ddc2ecac97f616fb,
  "the image of queue": 855fbccab7d48d52,
  "the processor": "AMD EPYC, family 26, model 2, features f3f42cc5, with a fixed cpuid"}}
