# The operator scales this cluster with the query load, to standby after one idle minute, and to zero after ten.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: elastic
  namespace: default
spec:
  warehouseRef: { name: lake }
  node:
    resources:
      requests: { cpu: "2", memory: 8Gi }
      limits: { memory: 8Gi }
  cache: { size: 50Gi }
  autoscaling:
    min: 0
    max: 8
    targetConcurrentQueries: 4
    standby: { after: 1m }
    suspendAfter: 10m
---
# Without replicas and autoscaling, the cluster starts with one node and an external autoscaler sets the count: here the
# HorizontalPodAutoscaler in hpa.yaml.
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata:
  name: by-hpa
  namespace: default
spec:
  warehouseRef: { name: lake }
  node:
    resources:
      requests: { cpu: "2", memory: 8Gi }
      limits: { memory: 8Gi }
  cache: { size: 50Gi }
