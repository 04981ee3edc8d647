# expect: Progressing Waiting for the operator to reconcile the resource
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: {name: sales, namespace: data, generation: 1}
spec:
  warehouseRef: {name: lake}
  title: Sales
  charts:
    - {name: one, type: BigNumber, sql: SELECT 1 AS n, encoding: {value: n}}
status: {observedGeneration: -1}
