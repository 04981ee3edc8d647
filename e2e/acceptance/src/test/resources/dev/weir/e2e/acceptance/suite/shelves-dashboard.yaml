apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: shelves, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Shelves
  charts:
    - { name: widths, type: Table, sql: SELECT width FROM shelves }
