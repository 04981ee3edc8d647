apiVersion: weir.dev/v1alpha1
kind: Table
metadata: { name: orders, namespace: default }
spec:
  warehouseRef: { name: shop }
  columns:
    - { name: id, type: BIGINT, nullable: false }
    - { name: city, type: VARCHAR }
    - { name: amount, type: BIGINT }
  primaryKey: [id]
