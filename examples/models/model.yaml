# A model with a calculated column and a ratio, and a dashboard without SQL. Requires examples/flights.
apiVersion: weir.dev/v1alpha1
kind: Model
metadata:
  name: punctuality
  namespace: default
spec:
  warehouseRef: { name: local }
  title: Punctuality
  table: flights
  columns:
    - { name: haul, expression: "CASE WHEN distance < 700 THEN 'Short' ELSE 'Long' END" }
  measures:
    - { name: flights, aggregate: Count }
    - name: late
      aggregate: Count
      filters: [{ field: delay, operator: Range, min: "15" }]
    - name: late_share
      title: Share of late flights
      ratio: { numerator: late, denominator: flights }
      format: { kind: Percent }
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata:
  name: punctuality
  namespace: default
spec:
  warehouseRef: { name: local }
  title: Punctuality
  filters:
    - { name: haul, title: Haul, type: Values, targets: [{ model: punctuality, column: haul }] }
  charts:
    - name: airports
      title: Late flights at the ten busiest airports
      type: PivotTable
      encoding: { x: haul, "y": [origin], value: late_share, values: [flights] }
      structuredQuery:
        model: punctuality
        dimensions:
          - { field: origin, top: { count: 10, by: flights } }
          - { field: haul }
        measures: [{ measure: late_share }, { measure: flights }]
        totals: { columns: [haul] }
