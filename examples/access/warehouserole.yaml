# Two roles. The grants of a user's roles are additive; administrators see everything regardless of their roles.
apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata:
  name: chicago-station
  namespace: default
spec:
  warehouseRef: { name: local }
  description: The Chicago team reads its own departures, with the flight ID masked.
  members: [ada, grace]
  grants:
    - object: default.flights
      privileges: [Select]
      rowFilter: origin = 'ORD'
      columnMasks:
        id: "NULL"
---
apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata:
  name: engineers
  namespace: default
spec:
  warehouseRef: { name: local }
  members: [linus, etl]
  grants:
    - object: "*"
      privileges: [Select]
    - object: staging
      privileges: [Select, Insert, Update, Delete, Create, Alter, Drop]
