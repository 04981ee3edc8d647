apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: weir}
spec:
  # On a machine that no test takes the power from.
  storage: {managed: {pod: {nodeSelector: {kubernetes.io/hostname: node1}}}}
  database: {managed: {pod: {nodeSelector: {kubernetes.io/hostname: node1}}}}
---
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: {name: default}
spec:
  warehouseRef: {name: weir}
  cache: {size: 2Gi}
  # Four of them find room beside everything else on three small machines.
  node: {resources: {requests: {cpu: 200m, memory: 2Gi}, limits: {memory: 2Gi}}}
  replicas: 1
