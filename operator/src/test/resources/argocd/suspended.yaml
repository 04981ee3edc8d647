# expect: Healthy SuspendedByUser: spec.suspend is set
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: {name: lake, namespace: data, generation: 2}
status:
  conditions:
  - {type: Ready, status: "True", reason: SuspendedByUser, message: spec.suspend is set, observedGeneration: 2, lastTransitionTime: "2026-11-22T06:00:00Z"}
  - {type: Suspended, status: "True", reason: SuspendedByUser, message: spec.suspend is set, observedGeneration: 2, lastTransitionTime: "2026-11-22T06:00:00Z"}
