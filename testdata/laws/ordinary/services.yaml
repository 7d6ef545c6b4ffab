# The services of this folder, for cmd/simctl/internal/laws. Each server is its name, followed by its arguments.
- name: jobs
  servers: ["db kv", "jobs jobs", "traffic traffic 20s POST jobs/submit/"]
  bug: {name: worker-exits, cause: "recovers: the probe fails: … not found", volatile: true}
- name: carts
  servers: ["db kv", "carts carts", "traffic traffic 3s POST carts/save/"]
  bug: {name: pool-leak, cause: "recovers: the probe fails: … Service Unavailable", volatile: true}
- name: shipping
  servers: ["carrier carrier", "shipping shipping", "traffic traffic 10s GET shipping/quote/"]
  bug: {name: renewal-not-rearmed, cause: "keeps-working: GET token is no longer sent", volatile: true}
- name: prices
  servers: ["feed feed", "prices prices"]
  bug: {name: no-resubscribe, cause: "keeps-working: streamed data is no longer sent", volatile: true}
- name: billing
  servers: ["payments payments", "billing billing", "traffic traffic 10s POST billing/invoice/"]
  bug: {name: double-charge, hidden_by: without a checker}
- name: audit
  servers: ["archive archive", "audit audit", "traffic traffic 5s POST audit/record/"]
  bug: {name: oversized-batch, cause: "recovers: the probe fails: … not found"}
- name: greeter
  servers: ["registry registry", "greeter greeter"]
  bug: {name: no-reregister, cause: "recovers: the probe fails: … not found", volatile: true}
- name: tenants
  servers: ["buckets buckets", "tenants tenants", "traffic traffic 30s POST tenants/signup/"]
  bug: {name: already-exists, hidden_by: "idle servers have `POST /create"}
- name: profiles
  servers: ["users users", "profiles profiles", "traffic traffic 2s GET profiles/profile/"]
  bug: {name: reply-desync, cause: "recovers: the probe fails: …/profile/alice: got …, want …", volatile: true}
- name: recommend
  servers: ["model content", "recommend recommend", "traffic traffic 2s GET recommend/for/"]
  bug: {name: breaker-stuck, cause: "keeps-working: GET page is no longer sent", volatile: true}
- name: notes
  servers: ["db kv", "notes notes", "traffic traffic 10s POST notes/save/"]
  bug: {name: memory-fallback, cause: "keeps-working: POST put milk is no longer sent", volatile: true}
- name: agent
  servers: ["fleet fleet", "agent agent"]
  bug: {name: reporter-leak, hidden_by: "idle servers have `POST /usage", volatile: true}
- name: pastes
  servers: ["pastes pastes", "traffic traffic 30s POST pastes/save/"]
  bug: {name: stale-lock-file, cause: "starts: ordinary: open ….lock: file exists"}
- name: balancer
  servers: ["web1 content", "web2 content", "balancer balancer", "traffic traffic 2s GET balancer/page/"]
  bug: {name: ejected-for-ever, cause: "recovers: the probe fails: …/page/home: … Service Unavailable", volatile: true}
- name: mailboxes
  servers: ["staff staff", "mailboxes mailboxes", "traffic traffic 30s POST mailboxes/deliver/alice/"]
  bug: {name: error-as-empty, hidden_by: without a checker}
