# Managed content and policies that release 0.2.0 accepts, in addition to upgraded.yaml.
apiVersion: weir.dev/v1alpha1
kind: Table
metadata: {name: staff}
spec:
  warehouseRef: {name: weir}
  columns:
    - {name: id, type: BIGINT, nullable: false}
    - {name: city, type: VARCHAR}
    - {name: salary, type: BIGINT}
  primaryKey: [id]
---
apiVersion: weir.dev/v1alpha1
kind: WarehouseRole
metadata: {name: oslo}
spec:
  warehouseRef: {name: weir}
  members: [ingrid]
  grants:
    - object: default.staff
      privileges: [Select, Insert]
      rowFilter: city = 'Oslo'
      columnMasks: {salary: "0"}
    - {object: default.staff_view, privileges: [Select]}
---
apiVersion: weir.dev/v1alpha1
kind: Model
metadata: {name: staff}
spec:
  warehouseRef: {name: weir}
  title: Staff
  table: staff
  measures:
    - {name: people, aggregate: Count}
    - {name: payroll, aggregate: Sum, field: salary}
---
apiVersion: weir.dev/v1alpha1
kind: Dashboard
metadata: {name: staff}
spec:
  warehouseRef: {name: weir}
  title: Staff
  visibility: Private
  grants: [{role: oslo, privileges: [Select]}]
  charts:
    - name: payroll
      type: Table
      structuredQuery: {model: staff, measures: [{measure: people}, {measure: payroll}]}
---
apiVersion: weir.dev/v1alpha1
kind: Notebook
metadata: {name: payroll}
spec:
  warehouseRef: {name: weir}
  title: Payroll
  schedule: {cron: "@every 1m"}
  cells: [{name: total, type: Query, sql: SELECT sum(salary) AS payroll FROM staff}]
---
apiVersion: weir.dev/v1alpha1
kind: Report
metadata: {name: payroll}
spec:
  warehouseRef: {name: weir}
  title: Payroll
  schedule: {cron: "@yearly"}
  content: {dashboardRef: {name: staff}}
  format: Excel
  recipients: [{bucket: {prefix: reports/payroll}}]
