# Scales by the query demand that the gateways report: one node per four queries, and zero nodes while idle.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: by-keda
  namespace: default
spec:
  scaleTargetRef:
    apiVersion: weir.dev/v1alpha1
    kind: ComputeCluster
    name: by-keda
  minReplicaCount: 0
  maxReplicaCount: 8
  pollingInterval: 5
  cooldownPeriod: 600
  triggers:
    - type: external-push
      metadata:
        scalerAddress: lake-gateway.default:7460
        cluster: by-keda
        targetConcurrentQueries: "4"
