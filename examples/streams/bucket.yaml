# Loads each new CSV file under incoming/deliveries/ in the warehouse's object store once.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata:
  name: deliveries
  namespace: default
spec:
  warehouseRef: { name: local }
  columns:
    - { name: id, type: BIGINT, nullable: false }
    - { name: city, type: VARCHAR }
    - { name: kg, type: DOUBLE }
  primaryKey: [id]
---
apiVersion: weir.dev/v1alpha1
kind: Stream
metadata:
  name: deliveries
  namespace: default
spec:
  warehouseRef: { name: local }
  bucket:
    prefix: incoming/deliveries/
    glob: "**/*.csv"
    pollIntervalSeconds: 5
    table: default.deliveries
