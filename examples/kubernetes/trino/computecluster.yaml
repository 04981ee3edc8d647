# A Trino cluster for queries that are too large for one node, beside the quickstart's native cluster. It runs no pod while it
# is idle. Choose it with: USE CLUSTER big
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: big
  namespace: default
spec:
  warehouseRef: { name: lake }
  engine: Trino
  # Four workers for the first query, and one per query above four queries.
  autoscaling: { min: 0, activeMin: 4, max: 8, targetConcurrentQueries: 1, suspendAfter: 30m }
  node:
    resources:
      requests: { cpu: "4", memory: 16Gi }
  trino:
    coordinatorResources:
      requests: { cpu: "1", memory: 4Gi }
  cache: { size: 100Gi }
  limits: { statementTimeout: 1h }
  trinoProperties:
    exchange.compression-codec: LZ4
