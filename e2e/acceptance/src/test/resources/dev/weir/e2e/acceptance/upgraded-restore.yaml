# PreviousReleaseE2E replaces the upper-case placeholder.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: weir}
spec:
  restore: {source: {s3: {endpoint: "S3_URL", bucket: example-backups, secretRef: {name: lake-s3}}}}
  redis: {managed: {}}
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
