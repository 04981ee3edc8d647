# Resources that release 0.2.0 accepts. UpgradedStack replaces the upper-case placeholders.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: weir}
spec:
  storage: {s3: {endpoint: "S3_URL", bucket: example-lake, secretRef: {name: lake-s3}}}
  database: {external: {url: "POSTGRES_URL", secretRef: {name: lake-postgres}}}
  redis: {external: {url: "REDIS_URL", secretRef: {name: lake-redis}}}
  meta: {replicas: 3}
  worker: {replicasMin: 1, replicasMax: 1}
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
kind: Dashboard
metadata: {name: sales}
spec:
  warehouseRef: {name: weir}
  title: Sales
  charts:
    - {name: total, type: BigNumber, sql: SELECT sum(amount) AS n FROM orders, encoding: {value: n}}
