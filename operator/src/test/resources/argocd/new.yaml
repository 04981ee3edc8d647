# expect: Progressing Waiting for the operator to reconcile the resource
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: {name: lake, namespace: data, generation: 1}
