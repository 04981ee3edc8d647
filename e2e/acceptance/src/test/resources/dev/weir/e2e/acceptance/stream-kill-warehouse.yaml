apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: weir}
spec:
  meta: {replicas: 3}
  gateway: {replicas: 2}
  podTemplate:
    spec:
      # A container's first process cannot be sent SIGKILL from inside the container.
      shareProcessNamespace: true
      containers:
        - name: main
          # The JVMs are killed before their optimizing compiler has repaid its CPU time.
          env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}]
---
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: {name: default}
spec:
  warehouseRef: {name: weir}
  cache: {size: 2Gi}
  node: {resources: {requests: {cpu: 200m, memory: 2Gi}, limits: {memory: 2Gi}}}
  replicas: 1
---
apiVersion: weir.dev/v1alpha1
kind: Connection
metadata: {name: bank}
spec:
  warehouseRef: {name: weir}
  type: PostgreSQL
  host: postgres.SOURCE_NAMESPACE.svc
  database: bank
  secretRef: {name: bank}
  requireTls: false
