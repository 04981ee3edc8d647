apiVersion: weir.dev/v1alpha1
kind: Model
metadata: { name: rentals, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Rentals
  table: rentals
  joins:
    - { name: depot, table: depots, keys: [{ field: depot_id, column: id }] }
  measures:
    - { name: hours, aggregate: Sum, field: hours }
    - { name: rentals, aggregate: Count }
    - { name: hours_per_rental, ratio: { numerator: hours, denominator: rentals } }
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: { name: rentals, namespace: default }
spec:
  warehouseRef: { name: shop }
  title: Rentals
  filters:
    - { name: town, type: Values, targets: [{ table: depots, column: town }] }
  charts:
    - name: towns
      type: Table
      structuredQuery:
        model: rentals
        dimensions: [{ field: depot.town }]
        measures: [{ measure: hours_per_rental }]
        totals: {}
