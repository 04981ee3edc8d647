# A warehouse that two teams share. Each team's resources run with the role of its entry.
apiVersion: weir.dev/v1alpha1
kind: Warehouse
metadata: { name: lake, namespace: platform }
spec:
  profile: Development
  teams:
    - { namespace: finance, role: finance }
    - { namespace: marketing, role: marketing, kinds: [Table, Dashboard, Notebook, Report] }
---
apiVersion: weir.dev/v1alpha1
kind: ComputeCluster
metadata: { name: default, namespace: platform }
spec:
  warehouseRef: { name: lake }
  replicas: 1
  cache: { size: 10Gi }
