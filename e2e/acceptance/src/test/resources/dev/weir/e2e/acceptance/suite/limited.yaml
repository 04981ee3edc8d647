apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: { name: limited, namespace: default }
spec:
  warehouseRef: { name: shop }
  replicas: 1
  cache: { size: 96Mi }
  node: { resources: { requests: { cpu: 100m, memory: 1Gi }, limits: { memory: 1Gi } } }
  limits: { resultRowsMax: 10 }
