# Each role has the SQL namespace of its team, and no other table.
apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata: { name: finance, namespace: platform }
spec:
  warehouseRef: { name: lake }
  grants:
    - object: finance
      privileges: [Select, Insert, Update, Delete, Create, Alter, Drop]
---
apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata: { name: marketing, namespace: platform }
spec:
  warehouseRef: { name: lake }
  grants:
    - object: marketing
      privileges: [Select, Insert, Update, Delete, Create, Alter, Drop]
