apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata: { name: oslo-office, namespace: default }
spec:
  warehouseRef: { name: shop }
  members: [ingrid]
  grants:
    - object: default.orders
      privileges: [Select]
      rowFilter: city = 'Oslo'
