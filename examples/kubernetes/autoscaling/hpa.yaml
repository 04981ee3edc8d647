# Scales the ComputeCluster by the CPU utilization of its nodes. Requires metrics-server.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: by-hpa
  namespace: default
spec:
  scaleTargetRef:
    apiVersion: weir.dev/v1alpha1
    kind: ComputeCluster
    name: by-hpa
  minReplicas: 1
  maxReplicas: 8
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 300 # removing a node discards its cache
