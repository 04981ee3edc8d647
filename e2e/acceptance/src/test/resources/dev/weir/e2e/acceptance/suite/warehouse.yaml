apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: { name: shop, namespace: default }
spec:
  profile: Development
  defaultComputeClusterRef: { name: default }
  redis: { managed: { size: 1Gi } }
  cache: { backend: Redis }
  worker: { replicasMin: 1, replicasMax: 1 }
---
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: { name: default, namespace: default }
spec:
  warehouseRef: { name: shop }
  replicas: 1
  cache: { size: 2Gi }
  node: { resources: { requests: { cpu: 200m, memory: 2Gi }, limits: { memory: 2Gi } } }
