# The cluster that runs the queries. In standalone mode, its only node is the server process.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: default
  namespace: default
spec:
  warehouseRef:
    name: local
  engine: Native
  replicas: 1
  cache:
    size: 10Gi
    strategy: LoadOnDemand
  limits:
    statementTimeout: 2m
