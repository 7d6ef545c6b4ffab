# The services of this folder, for cmd/simctl/internal/laws. Each server is its name, followed by its arguments.
- name: jobs
  servers: ["db kv", "jobs jobs", "traffic traffic 20s POST jobs/submit/"]
  bug: {name: worker-exits, volatile: true}
- name: carts
  servers: ["db kv", "carts carts", "traffic traffic 3s POST carts/save/"]
  bug: {name: pool-leak, volatile: true}
- name: shipping
  servers: ["carrier carrier", "shipping shipping", "traffic traffic 10s GET shipping/quote/"]
  bug: {name: renewal-not-rearmed, volatile: true}
- name: prices
  servers: ["feed feed", "prices prices"]
  bug: {name: no-resubscribe, volatile: true}
- name: billing
  servers: ["payments payments", "billing billing", "traffic traffic 10s POST billing/invoice/"]
  bug: {name: double-charge}
- name: audit
  servers: ["archive archive", "audit audit", "traffic traffic 5s POST audit/record/"]
  bug: {name: oversized-batch}
- name: greeter
  servers: ["registry registry", "greeter greeter"]
  bug: {name: no-reregister, volatile: true}
- name: tenants
  servers: ["buckets buckets", "tenants tenants", "traffic traffic 30s POST tenants/signup/"]
  bug: {name: already-exists}
- name: profiles
  servers: ["users users", "profiles profiles", "traffic traffic 2s GET profiles/profile/"]
  bug: {name: reply-desync, volatile: true}
- name: recommend
  servers: ["model content", "recommend recommend", "traffic traffic 2s GET recommend/for/"]
  bug: {name: breaker-stuck, volatile: true}
- name: notes
  servers: ["db kv", "notes notes", "traffic traffic 10s POST notes/save/"]
  bug: {name: memory-fallback, volatile: true}
- name: agent
  servers: ["fleet fleet", "agent agent"]
  bug: {name: reporter-leak, volatile: true}
- name: pastes
  servers: ["pastes pastes", "traffic traffic 30s POST pastes/save/"]
  bug: {name: stale-lock-file}
- name: balancer
  servers: ["web1 content", "web2 content", "balancer balancer", "traffic traffic 2s GET balancer/page/"]
  bug: {name: ejected-for-ever, volatile: true}
- name: mailboxes
  servers: ["staff staff", "mailboxes mailboxes", "traffic traffic 30s POST mailboxes/deliver/alice/"]
  bug: {name: error-as-empty}
