# The cluster that runs the queries. Scale it with `kubectl scale computecluster default --replicas=4`.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: default
  namespace: default
spec:
  warehouseRef: { name: lake }
  replicas: 1
  node:
    resources:
      requests: { cpu: "1", memory: 4Gi }
      limits: { memory: 4Gi }
  cache: { size: 10Gi }
