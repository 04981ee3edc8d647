# expect: Progressing Waiting for the operator to reconcile the resource
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: lake, namespace: data, generation: 2}
status:
  conditions:
  - {type: Ready, status: "True", reason: AsSpecified, message: "at https://weir.example.com", observedGeneration: 1, lastTransitionTime: "2026-11-22T06:00:00Z"}
