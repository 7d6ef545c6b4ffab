# Three servers and eight workers. Push the image of the Dockerfile, put its name below, then:
#   kubectl apply -f docs/fleet/kubernetes.yaml
#   kubectl port-forward nats-0 4222 &
#   ./simfleet hunt raft --for 1h --nats nats://127.0.0.1
apiVersion: v1
kind: Service
metadata: {name: nats}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # the servers must find each other to become ready
  selector: {app: simfleet, role: nats}
  ports: [{name: client, port: 4222}, {name: cluster, port: 6222}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nats}
spec:
  serviceName: nats
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: simfleet, role: nats}}
  template:
    metadata: {labels: {app: simfleet, role: nats}}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: simfleet, role: nats}}
      containers:
        - name: nats
          image: nats:2
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          args:
            - --jetstream
            - --store_dir=/data
            - --http_port=8222
            - --server_name=$(POD)
            - --cluster_name=simfleet
            - --cluster=nats://0.0.0.0:6222
            - --routes=nats://nats-0.nats:6222,nats://nats-1.nats:6222,nats://nats-2.nats:6222
            - --no_advertise
          readinessProbe: {httpGet: {path: /healthz, port: 8222}}
          volumeMounts: [{name: hunts, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: hunts}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: simfleet-worker}
spec:
  replicas: 8
  selector: {matchLabels: {app: simfleet, role: worker}}
  template:
    metadata: {labels: {app: simfleet, role: worker}}
    spec:
      automountServiceAccountToken: false
      containers:
        - name: worker
          image: registry.example.com/simfleet:REVISION
          args: [worker, "--nats=nats://nats-0.nats,nats://nats-1.nats,nats://nats-2.nats", --jobs=2]
          resources: {requests: {cpu: "2", memory: 1Gi}, limits: {memory: 2Gi}}
          securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
---
# The servers ask for no password, so only the fleet may reach them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: simfleet}
spec:
  podSelector: {matchLabels: {app: simfleet}}
  ingress: [{from: [{podSelector: {matchLabels: {app: simfleet}}}]}]
