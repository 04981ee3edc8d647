# Two clusters over the same tables, so that a heavy query cannot slow the dashboards down.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: dashboards
  namespace: analytics
spec:
  warehouseRef: { name: lake }
  node:
    resources:
      requests: { cpu: "4", memory: 16Gi }
      limits: { memory: 16Gi }
    nodeSelector:
      node.kubernetes.io/instance-type: m7gd.xlarge
  cache:
    size: 200Gi
    strategy: LoadIndexes
  autoscaling:
    min: 1
    max: 6
    targetConcurrentQueries: 4
  limits:
    statementTimeout: 1m
    resultRowsMax: 1000000
---
# Suspends while idle. The next query resumes it and waits for a node.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: analysts
  namespace: analytics
spec:
  warehouseRef: { name: lake }
  node:
    resources:
      requests: { cpu: "8", memory: 64Gi }
      limits: { memory: 64Gi }
    tolerations:
      - { key: spot, operator: Exists, effect: NoSchedule }
  cache:
    size: 500Gi
  autoscaling:
    min: 0
    max: 4
    targetConcurrentQueries: 2
    suspendAfter: 15m
  limits:
    statementTimeout: 30m
    memory: 32Gi
