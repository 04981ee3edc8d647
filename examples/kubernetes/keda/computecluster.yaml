# KEDA sets the node count; see scaledobject.yaml.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: by-keda
  namespace: default
spec:
  warehouseRef: { name: lake }
  node:
    resources:
      requests: { cpu: "2", memory: 8Gi }
      limits: { memory: 8Gi }
  cache: { size: 50Gi }
